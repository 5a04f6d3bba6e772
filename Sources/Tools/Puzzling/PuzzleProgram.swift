import Foundation
import GradePolicy
import PlayProtocol
import Weaving

/// One program that plays all puzzles, and the correct code.
package struct PuzzleProgram {
    /// Relative to the kit, because SwiftPM wants a solution there.
    private static let home: String = ".build/puzzles"
    /// Moves that were handed in must keep their meaning, whatever profile a course has.
    private static let profile: Profile = Profile("standard 3") ?? .standard

    /// Covers everything that decides what a move does.
    package let fingerprint: String
    private let path: String

    /// Builds it, unless it was built from the same sources before.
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
        // A build empties its folder, and grading needs several editions at once.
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
        // The manifest finds the labs in the woven solution, and SwiftPM would not notice a new one there.
        let build = SwiftBuild(
            subject: "the puzzles", package: Kit.root,
            scratch: LaunchVariable.scratch.value ?? "\(Kit.root)/.build/native",
            options: ["--product", "PuzzleEngine", "--manifest-cache", "none"],
            environment: ["LAB_TOOL": "puzzles", "LAB_SOLUTION": "\(Self.home)/solution", "LAB_ONLY": ""])
        let outcome = try build.run()
        guard outcome.isBuilt else {
            throw CommandError("the puzzles do not build:\n\(outcome.errors.joined(separator: "\n"))", status: 3)
        }
        let (files, folder) = (FileManager.default, URL(fileURLWithPath: path).deletingLastPathComponent())
        try? files.removeItem(at: folder)
        try files.createDirectory(at: folder, withIntermediateDirectories: true)
        // An interrupted copy must not pass for the program.
        try files.copyItem(atPath: "\(build.products)/PuzzleEngine", toPath: "\(path).new")
        try files.moveItem(atPath: "\(path).new", toPath: path)
    }

    /// - Parameter isCorrect: whether to play the puzzle's cluster without its change.
    package func engine(for puzzle: Puzzle, isCorrect: Bool = false, moves: [String] = []) -> PlayEngine {
        let start = PlayStart(lab: puzzle.part, servers: puzzle.servers, seed: 1, profile: Self.profile)
        return PlayEngine(
            MovesFile(start: start, moves: moves), program: path,
            variables: [WovenSolution.variable: "\(isCorrect ? 0 : puzzle.number)"])
    }

    /// Why some moves do not solve a puzzle; nil if they do. Any harm counts, not only the one that the goal names.
    package func objection(to moves: [String], in puzzle: Puzzle) throws -> String? {
        let engine = engine(for: puzzle)
        defer { engine.end() }
        let reply = try engine.play(moves, wantsRecord: false)
        // A broken machine must not pass for a wrong answer.
        guard !reply.startDigest.isEmpty else {
            throw CommandError(
                "the puzzles' program does not start. Delete \(Kit.path(Self.home)), and try again.\n"
                    + (reply.failure?.report ?? ""), status: 2)
        }
        if let failure = reply.failure {
            return failure.isHarm ? nil : "The run ends with \(failure.kind), which is not a violation of safety."
        }
        guard let misfit = reply.misfit else { return "The moves cause no harm." }
        return "Move \(reply.steps.count + 1) cannot be made: \(misfit)"
    }
}
