import CourseFile
import Foundation
import GradePolicy

/// The course's assigned puzzles and the correct code that they modify. These files are released separately from the
/// allow-list.
struct ReleasedPuzzles {
    private let source: ReleaseSource
    private var puzzles: [Puzzle] = []
    /// The numbers of the puzzles that are assigned but not yet released, by the reason.
    private var heldBack: [String: [Int]] = [:]
    /// The tracked folder with each lab's code, by the lab's name.
    private let code: [String: String]

    /// - Parameter earlier: the files of earlier releases. A released puzzle stays if students already have all of its
    ///   code.
    init(_ course: Course, from source: ReleaseSource, earlier: [String], at now: Date) throws {
        let kit = source.git.folder
        let set = course.puzzles.isEmpty ? [] : try Puzzle.all(in: kit).filter { course.puzzles[$0.number] != nil }
        if let untracked = set.first(where: { source.blobs[$0.file] == nil }) {
            throw CommandError(
                "git does not track \(untracked.file). Commit it, or correct the course file.", status: 2)
        }
        self.source = source
        let scope: ReleaseScope = source.scope
        for puzzle in set {
            let solved: [String] = try puzzle.solved(of: scope.taughtParts + scope.laterParts, in: scope.catalogue)
            let objection: String? =
                solved.last(where: scope.laterParts.contains).map { "\($0), which is not released." }
                ?? course.objection(toRevealing: solved, at: now)
            if !scope.labs.contains(where: { $0.name == scope.catalogue.folders[puzzle.part] }) {
                heldBack["\(puzzle.part) is not released.", default: []].append(puzzle.number)
            } else if let objection, try !Set(Self.copies(for: [puzzle], from: source).map(\.to)).isSubset(of: earlier)
            {
                heldBack["the code solves \(objection)", default: []].append(puzzle.number)
            } else {
                puzzles.append(puzzle)
            }
        }
        code = try Self.code(of: puzzles)
    }

    var numbers: [Int] { puzzles.map(\.number) }

    /// Messages about withheld puzzles, and about the solution code that released puzzles reveal.
    var notes: [String] {
        heldBack.sorted { $0.value[0] < $1.value[0] }.map { reason, numbers in
            let list: String = numbers.map(String.init).joined(separator: ", ")
            let subject: String = numbers.count == 1 ? "puzzle \(list) is" : "puzzles \(list) are"
            return "note: \(subject) held back, because \(reason)"
        } + warnings
    }

    private var warnings: [String] {
        code.sorted { $0.key < $1.key }.map { lab, folder in
            let additions = folder.contains("/\(lab)/") ? "" : ", including what later labs add to it"
            return "warning: the puzzles reveal a complete solution of \(lab), with all its parts\(additions). "
                + "Students get \(folder) as \(Puzzle.releasedCode)/\(lab)."
        }
    }

    func write(to release: ReleaseFolder) throws {
        for (file, copy) in try Self.copies(for: puzzles, from: source) {
            let target = URL(fileURLWithPath: "\(release.path)/\(copy)")
            try FileManager.default.createDirectory(
                at: target.deletingLastPathComponent(), withIntermediateDirectories: true)
            try source.contents(of: file).write(to: target)
        }
    }

    private static func code(of puzzles: [Puzzle]) throws -> [String: String] {
        try (puzzles.isEmpty ? [:] : Puzzle.code(of: puzzles)).mapValues { folder in
            folder.split(separator: "/").suffix(3).joined(separator: "/")
        }
    }

    /// The files that these puzzles bring into a release.
    private static func copies(for puzzles: [Puzzle], from source: ReleaseSource) throws -> [(from: String, to: String)]
    {
        var copies: [(from: String, to: String)] = puzzles.map { ($0.file, $0.file) }
        for (lab, folder) in try code(of: puzzles) {
            copies += source.blobs.keys.filter { $0.hasPrefix("\(folder)/") && $0.hasSuffix(".swift") }
                .map { ($0, "\(Puzzle.releasedCode)/\(lab)\($0.dropFirst(folder.count))") }
        }
        return copies
    }
}
