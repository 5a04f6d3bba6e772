import Foundation
import GradePolicy
import Weaving

/// The executable that contains the correct code and the change of every puzzle.
package struct PuzzleProgram {
    /// Relative to the kit, because SwiftPM requires a solution to be inside the package.
    static let home: String = ".build/puzzles"

    /// A hash of all sources that decide what a move does.
    package let fingerprint: String
    let path: String

    /// Builds the program, unless it was built from the same sources before.
    /// - Parameter edition: one of `PuzzleEditions`; nil for the kit's own code.
    /// - Throws: `CommandError`, with status 3 if it does not build.
    package init(_ puzzles: [Puzzle], in edition: String? = nil) throws {
        let code = try Puzzle.code(of: puzzles, in: edition).sorted { $0.key < $1.key }
        var sources = Fingerprint()
        sources.add(try Data(contentsOf: URL(fileURLWithPath: Kit.path("Package.swift"))))
        let labs = try Puzzle.labs(of: puzzles).map(\.folder)
        let folders = labs.flatMap { lab in ["Contract", "Rules", "Grading", "Play"].map { "\(lab)/\($0)" } }
        let kit = ["Sources/Kit", "Sources/Tools/Weaving"].map(Kit.path)
        for folder in kit + folders + code.map(\.value) where FileManager.default.fileExists(atPath: folder) {
            try sources.add(folder: folder)
        }
        for puzzle in puzzles { sources.add(Data("\(puzzle.number) \(puzzle.change)".utf8)) }
        fingerprint = sources.description
        // Each edition gets its own folder, because a build empties the folder and grading needs several editions.
        let folder: String = edition.map { "editions/\(URL(fileURLWithPath: $0).lastPathComponent)" } ?? "programs"
        path = "\(Kit.root)/\(Self.home)/\(folder)/\(fingerprint)"
        guard !FileManager.default.isExecutableFile(atPath: path) else { return }
        var correct = SourceTree()
        for (lab, folder) in code { try correct.replace(lab, with: folder) }
        try Self.weave(puzzles, into: correct).write(to: Kit.path("\(Self.home)/solution"))
        try build()
    }

    private static func weave(_ puzzles: [Puzzle], into correct: SourceTree) throws -> SourceTree {
        let interfaces =
            try [Kit.path("Sources/Kit/Interface/LabKit")] + CourseLab.all().map { "\($0.folder)/Contract" }
        let base = WeavingBase(commonTo: [correct.texts], interfaces: interfaces.flatMap(Kit.swiftSources))
        let bugs = try puzzles.map { puzzle in
            var changed = correct
            do {
                try changed.apply(Edit.all(in: puzzle.change))
                return try WovenBug(number: puzzle.number, texts: changed.texts, base: base)
            } catch let obstacle as WovenBug.Obstacle {
                throw CommandError(
                    "\(puzzle.file) cannot share a build, because \(obstacle.reason). Change only bodies of functions.",
                    status: 2)
            } catch let error as CommandError {
                throw CommandError("\(puzzle.file), counting from its first '@@': \(error.message)", status: 2)
            }
        }
        return SourceTree(texts: WovenSolution(bugs, in: base).texts)
    }

    private func build() throws {
        // Disable the manifest cache: the manifest scans the solution for labs, so a cached one would miss a new lab.
        let build = SwiftBuild(
            subject: "the puzzles", package: Kit.root,
            scratch: LaunchVariable.scratch.value ?? "\(Kit.root)/.build",
            options: ["--product", "PuzzleEngine", "--manifest-cache", "none"],
            environment: ["LAB_TOOL": "puzzles", "LAB_SOLUTION": "\(Self.home)/solution", "LAB_ONLY": ""])
        let outcome = try build.run()
        guard outcome.isBuilt else {
            throw CommandError("the puzzles do not build:\n\(outcome.errors.joined(separator: "\n"))", status: 3)
        }
        let files = FileManager.default
        let folder = URL(fileURLWithPath: path).deletingLastPathComponent()
        try? files.removeItem(at: folder)
        try files.createDirectory(at: folder, withIntermediateDirectories: true)
        // An interrupted copy must not be mistaken for the program.
        try files.copyItem(atPath: "\(build.products)/PuzzleEngine", toPath: "\(path).new")
        try files.moveItem(atPath: "\(path).new", toPath: path)
    }
}
