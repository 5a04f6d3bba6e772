import Foundation
import GradePolicy

/// The puzzles that a course sets, with the correct code that they change. No allow-list admits these files.
struct ReleasedPuzzles {
    private let source: ReleaseSource
    private let puzzles: [Puzzle]
    /// The puzzles that are set, but whose labs are not released yet.
    private let later: [Puzzle]
    /// The tracked folder with each lab's code, by the lab's name.
    private let code: [String: String]

    init(_ course: Course, from source: ReleaseSource) throws {
        let kit = source.git.folder
        let set = course.puzzles.isEmpty ? [] : try Puzzle.all(in: kit).filter { course.puzzles[$0.number] != nil }
        if let untracked = set.first(where: { source.blobs[$0.file] == nil }) {
            throw CommandError(
                "git does not track \(untracked.file). Commit it, or correct the course file.", status: 2)
        }
        func isReleased(_ puzzle: Puzzle) -> Bool {
            source.scope.labs.contains { LabName.part(puzzle.part, isIn: $0.number) }
        }
        (self.source, puzzles, later) = (source, set.filter(isReleased), set.filter { !isReleased($0) })
        code = try (puzzles.isEmpty ? [:] : Puzzle.code(of: puzzles)).mapValues { folder in
            folder.split(separator: "/").suffix(3).joined(separator: "/")
        }
    }

    var numbers: [Int] { puzzles.map(\.number) }

    /// What students will be able to read.
    var warnings: [String] {
        code.sorted { $0.key < $1.key }.map { lab, folder in
            let additions = folder.contains("/\(lab)/") ? "" : ", including what later labs add to it"
            return "warning: the puzzles reveal a complete solution of \(lab), with all its parts\(additions). "
                + "Students get \(folder) as \(Puzzle.releasedCode)/\(lab)."
        }
    }

    /// The warnings, and what is held back.
    var notes: [String] {
        warnings + later.map { "note: puzzle \($0.number) is left out, because \($0.part) is not released." }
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
