import CourseFile
import Foundation
import GradePolicy

/// The course's assigned puzzles and the correct code that they modify. These files are released separately from the
/// allow-list.
struct ReleasedPuzzles {
    private let source: ReleaseSource
    private var puzzles: [Puzzle] = []
    /// A message for each puzzle that is assigned but not yet released.
    private var heldBack: [String] = []
    /// The tracked folder with each lab's code, by the lab's name.
    private let code: [String: String]

    /// - Parameter earlier: the files of earlier releases. A released puzzle stays, because students already have its
    ///   code.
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

    /// Messages about withheld puzzles, and about the solution code that released puzzles reveal.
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
