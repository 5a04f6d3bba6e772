import Foundation
import GradePolicy

/// The puzzles that a course sets, with the correct code that they change. No allow-list admits these files.
struct ReleasedPuzzles {
    private let source: ReleaseSource
    private var puzzles: [Puzzle] = []
    /// A line for each puzzle that is set, but held back.
    private var heldBack: [String] = []
    /// The tracked folder with each lab's code, by the lab's name.
    private let code: [String: String]

    /// - Parameter earlier: the files of earlier releases. Withdrawing a puzzle would not take its code back.
    init(_ course: Course, from source: ReleaseSource, earlier: [String]) throws {
        let kit = source.git.folder
        let set = course.puzzles.isEmpty ? [] : try Puzzle.all(in: kit).filter { course.puzzles[$0.number] != nil }
        if let untracked = set.first(where: { source.blobs[$0.file] == nil }) {
            throw CommandError(
                "git does not track \(untracked.file). Commit it, or correct the course file.", status: 2)
        }
        self.source = source
        let scope: ReleaseScope = source.scope
        for puzzle in set {
            let start: String = "note: puzzle \(puzzle.number) is held back, because"
            if !scope.labs.contains(where: { $0.name == scope.catalogue.folders[puzzle.part] }) {
                heldBack.append("\(start) \(puzzle.part) is not released.")
            } else if !earlier.contains(puzzle.file),
                let part = try puzzle.lastSolved(of: scope.laterParts, in: scope.catalogue)
            {
                heldBack.append("\(start) its code solves \(part), which is not released.")
            } else {
                puzzles.append(puzzle)
            }
        }
        code = try (puzzles.isEmpty ? [:] : Puzzle.code(of: puzzles)).mapValues { folder in
            folder.split(separator: "/").suffix(3).joined(separator: "/")
        }
    }

    var numbers: [Int] { puzzles.map(\.number) }

    /// What is held back, and what students can read.
    var notes: [String] { heldBack + warnings }

    private var warnings: [String] {
        code.sorted { $0.key < $1.key }.map { lab, folder in
            let additions = folder.contains("/\(lab)/") ? "" : ", including what later labs add to it"
            return "warning: the puzzles reveal a complete solution of \(lab), with all its parts\(additions). "
                + "Students get \(folder) as \(Puzzle.releasedCode)/\(lab)."
        }
    }

    func write(to release: ReleaseFolder) throws {
        var copies = puzzles.map { (from: $0.file, to: $0.file) }
        for (lab, folder) in code {
            copies += source.blobs.keys.filter { $0.hasPrefix("\(folder)/") && $0.hasSuffix(".swift") }
                .map { ($0, "\(Puzzle.releasedCode)/\(lab)\($0.dropFirst(folder.count))") }
        }
        for (file, copy) in copies {
            let target = URL(fileURLWithPath: "\(release.path)/\(copy)")
            try FileManager.default.createDirectory(
                at: target.deletingLastPathComponent(), withIntermediateDirectories: true)
            try source.contents(of: file).write(to: target)
        }
    }
}
