import CourseFile
import GradePolicy

extension Course {
    /// The labs and parts whose graders must be built; empty for all.
    /// - Parameters:
    ///   - named: the labs and parts on the command line.
    ///   - hasOtherHiddenTests: whether there are hidden tests outside the kit.
    /// - Throws: `CommandError` if a named lab or part is not in the course.
    func labsToGrade(named: [String], hasOtherHiddenTests: Bool) throws -> [String] {
        if named.contains(TestName.puzzlePart) {
            guard named.count == 1, !puzzles.isEmpty else {
                throw CommandError(
                    puzzles.isEmpty
                        ? "this course sets no puzzles. Give them points below [puzzles] in \(Self.fileName)."
                        : "the puzzles are an assignment of their own. Grade them and the labs with separate commands.",
                    status: 2)
            }
            return named
        }
        guard let labs else { return named }
        if let other = named.first(where: { name in !labs.contains { $0.hasPrefix(name) || name.hasPrefix($0) } }) {
            let remedy: String =
                namesake(of: other).map { "Write \($0), or add \(other)" } ?? "Add it"
            throw CommandError(
                "\(other) is not in this course, which has \(labs.joined(separator: ", ")). \(remedy) to "
                    + "\(Self.fileName).", status: 2)
        }
        guard named.isEmpty else { return named }
        // A hidden test that belongs to no lab is built only when all labs are built.
        if hasOtherHiddenTests || !Self.hiddenTargetsOfNoLab(besides: []).isEmpty { return [] }
        let all = try CourseLab.all()
        let graded = labs.filter { name in all.contains { name.hasPrefix($0.number) && grades($0) } }
        return graded.isEmpty ? labs : graded
    }

    /// The course's lab or part with the same number on the other track, such as `MIT3A` for `Lab3A`.
    private func namesake(of name: String) -> String? {
        TestCatalogue(kit: Kit.root).names.first { own in
            LabName(own)?.folder == LabName(name)?.folder
                && labs?.contains { $0.hasPrefix(own) || own.hasPrefix($0) } == true
        }
    }

    /// The labs to list in `LAB_ONLY`. An empty list omits the 6.5840 track and the elective labs.
    /// - Parameters:
    ///   - graded: the result of `labsToGrade`.
    ///   - hidden: folders of hidden tests outside the kit.
    func labsToBuild(for graded: [String], hidden: [String]) -> [String] {
        guard graded.isEmpty, hasTrack || hasElective else { return graded }
        return (labs ?? []) + Self.hiddenTargetsOfNoLab(besides: hidden)
    }

    private static func hiddenTargetsOfNoLab(besides hidden: [String]) -> [String] {
        TestCatalogue(kit: Kit.root, hidden: hidden).tests().map(\.part).filter { LabName.lab(of: $0) == nil }
            .map(TestName.target)
    }
}
