import CourseFile
import Foundation
import GradePolicy
import Grading

/// Finds what the instructor has written to change grades, but what no grade follows.
struct UnusedInputs {
    let folder: GradesFolder
    let options: ClassOptions
    /// All assignments that give grades.
    let assignments: [Assignment]

    /// A line for each file that looks like the adjustments file, but is not read.
    func adjustmentFiles(besides used: [String]) -> [Notice] {
        let files: FileManager = .default
        func paths(in directory: String?, where isWanted: (String) -> Bool) -> [String] {
            guard let directory, let names = try? files.contentsOfDirectory(atPath: directory) else { return [] }
            return names.sorted().filter { isWanted($0.lowercased()) }.map { "\(directory)/\($0)" }
        }
        let candidates: [String] =
            paths(in: folder.path) { $0.hasPrefix("adjustment") && !$0.hasSuffix("~") }
            + paths(in: options.courseFolder) { $0 == Adjustments.fileName }
        var seen: Set = Set(used.map { Disk.resolved(Array($0.utf8)) })
        return candidates.filter { seen.insert(Disk.resolved(Array($0.utf8))).inserted }.map { path in
            if let twin = used.first(where: { files.contentsEqual(atPath: $0, andPath: path) }) {
                return Notice(.event, "\(path) is not read, but has the same rows as \(twin)")
            }
            // A workbook from which the file is saved changes with every new row.
            let rows: Data? = path.lowercased().hasSuffix(".csv") ? files.contents(atPath: path) : nil
            return Notice(
                .check,
                "\(path) is not read. To apply it, move its rows into the adjustments that are read, or pass it with "
                    + "--adjustments.", holding: .export,
                confirmable: "unread \(URL(fileURLWithPath: path).lastPathComponent) \(crc32(rows ?? Data()))")
        }
    }

    /// The line about the folder's own matching file, if an assignment reads another one.
    /// - Throws: `Problem` if that other file has a mistake.
    static func matching(_ own: String, besides used: String, of assignment: Assignment, in folder: GradesFolder)
        throws -> Notice
    {
        let text: String = "\(own), because \(assignment.title) uses \(used)"
        let applied: Set<String> = try MatchingFile(used, data: folder.contents(of: used)).corrections(of: assignment)
        let data: Data? = folder.contents(of: own)
        do {
            let unread: Set<String> = try MatchingFile(own, data: data).corrections(of: assignment).subtracting(applied)
            guard !unread.isEmpty else { return Notice(.unused, text) }
            return Notice(
                .unused, "\(text). Move its \(counted(unread.count, "correction")) there.", holding: .export,
                confirmable: "\(unread.sorted())")
        } catch let problem as Problem {
            return Notice(
                .unused, "\(text). It may hold corrections, but it cannot be read: \(problem)", holding: .export,
                confirmable: "unreadable matching \(crc32(data ?? Data()))")
        }
    }

    /// A line for each entry below `[hidden points]` that may be meant for this assignment, but fits none of the tests,
    /// or several.
    /// - Parameter isPending: whether its tests have yet to run, so that its stored ones say nothing.
    func hiddenPoints(for grades: AssignmentGrades, isPending: Bool) -> [Notice] {
        let own: Assignment = grades.assignment
        guard !options.course.absentTests.isEmpty, own.parts != [TestName.puzzlePart] else { return [] }
        let graded: [Assignment] = assignments.filter { !isPending || $0.key != own.key }
        let tests: [TestName] = graded.flatMap { folder.records(of: $0).testNames }
        // A folder of hidden tests may also hold those of parts that are not graded yet.
        let seen: [String] = assignments.flatMap { folder.facts[$0.key]?.selection?.namedInCourse ?? [] }
        return options.course.absentTests.compactMap { line in
            let several: Set<String> = isPending ? [] : line.keys(among: grades.records.testNames)
            if several.count > 1 {
                return Notice(
                    .unused,
                    "several parts have a hidden test \(line.name). Write "
                        + "\(several.sorted().joined(separator: " or ")) in \(Course.fileName).", holding: .export,
                    confirmable: nil)
            }
            guard line.keys(among: tests).isEmpty, line.folder(among: tests) == nil, !seen.contains(where: line.means),
                line.mayBelong(to: own.parts)
            else { return nil }
            let names: [String] = tests.map { line.name.contains("/") ? $0.key : String($0.method) }
            return Notice(
                .unused,
                "\(Course.fileName) names the hidden test \(line.name), which \(grades.name) lacks."
                    + "\(names.suggestion(for: line.name)) Grade with the --hidden folder that has it. If it belongs "
                    + "to another part, write its name as PART/TEST.", holding: .export,
                confirmable: "\(own.key) lacks \(line.name)")
        }
    }

    /// A line for the deadlines of other sections that overlap this assignment.
    func deadlines(besides rules: CourseRules, of assignment: Assignment) -> [Notice] {
        let others: [String] = options.course.latePolicies
            .filter { assignment.overlaps($0.key) && $0.value.deadline != nil && !assignment.sections.contains($0.key) }
            .keys.sorted()
        guard !others.isEmpty else { return [] }
        let (names, title): (String, String) = (others.joined(separator: " and "), assignment.title)
        guard rules.policy.deadline == nil else {
            return [Notice(.note, "\(Course.fileName) has a deadline for \(names), but that of \(title) applies")]
        }
        let notice = Notice(
            .noDeadline,
            "\(Course.fileName) has one for \(names), but not for \(title). Add one below [\(title)], or grade the "
                + "parts separately.", holding: .export, confirmable: "\(assignment.key) \(names)")
        let areCheckpoints: Bool = others.allSatisfy { name in assignments.contains { $0.isCalled(name) } }
        let sections: [LatePolicy] = options.course.latePolicies.filter { assignment.overlaps($0.key) }.map(\.value)
        let policies: [LatePolicy] = sections + [options.course.latePolicy]
        let costsPoints: Bool = policies.contains { $0.penalty != nil || $0.limit != nil }
        return [areCheckpoints || !costsPoints ? notice.asNote : notice]
    }

    /// A line for each earlier deadline whose late hours this folder does not know.
    func lateHours(before grades: AssignmentGrades) -> [Notice] {
        guard !folder.path.isEmpty, grades.rules.lateHours != nil, let own = grades.rules.policy.deadline else {
            return []
        }
        let late: Set<Int> = grades.times.lateStudents
        return options.course.latePolicies.sorted { $0.key < $1.key }.compactMap { name, policy in
            guard let deadline = policy.deadline, deadline != own, !grades.rules.isDue(before: deadline),
                !assignments.contains(where: { $0.overlaps(name) })
            else { return nil }
            let notice = Notice(
                .check,
                "\(name) is due before \(grades.name), but \(folder.path) has no grades of it, so its late hours are "
                    + "not counted for late work. Grade or merge it into this folder.",
                holding: .grades(of: late, in: grades.match.roster), confirmable: "no late hours of \(name)")
            return late.isEmpty ? notice.asNote : notice
        }
    }

    /// A line for each adjustment that names this assignment, but is only in a file that other assignments read.
    /// - Parameter own: the file that this assignment reads.
    func misplacedRows(for grades: AssignmentGrades, among files: [Adjustments], besides own: Adjustments?) -> [Notice]
    {
        // The results of an earlier version follow no file.
        guard grades.facts.earlier == nil else { return [] }
        func rows(in file: Adjustments) -> [Adjustments.Row] {
            file.rows.filter { $0.assignment.map(grades.assignment.isCalled) == true }
        }
        let applied: [Adjustments.Row] = own.map(rows(in:)) ?? []
        let roster: Roster = grades.match.roster
        var lines: [Notice] = []
        for file in files {
            for row in rows(in: file) {
                if applied.contains(where: { $0.student == row.student && $0.change == row.change }) { continue }
                let students: [Int] = roster.candidates(for: row.student)
                if students.isEmpty { continue }
                let text: String =
                    "\(file.path):\(row.line): \(grades.name) does not read this file. Move the row, or run "
                    + "labs merge with --adjustments and --assignment \(grades.assignment.key)."
                let subject: String = "\(grades.assignment.key) ignores \(row.student) \(row.change)"
                lines.add(.unused, text, holding: .grades(of: students, in: roster), confirmable: subject)
            }
        }
        return lines
    }

    /// A line for each adjustment or correction that may be meant for this assignment, but names it differently.
    func rows(for grades: AssignmentGrades, in adjustments: Adjustments?, and matching: MatchingFile?) -> [Notice] {
        func isMisnamed(_ name: String) -> Bool {
            guard !name.isEmpty, !assignments.contains(where: { $0.isCalled(name) }) else { return false }
            return name.split(separator: "+").map(String.init).contains {
                grades.assignment.overlaps($0) || LabName($0) == nil && $0 != TestName.puzzlePart
            }
        }
        let roster: Roster = grades.match.roster
        let adjusted: [Notice] = (adjustments?.rows ?? []).compactMap { row in
            guard let name = row.assignment, isMisnamed(name), case let students = roster.candidates(for: row.student),
                !students.isEmpty
            else { return nil }
            return Notice(
                .unused, "\(adjustments?.path ?? ""):\(row.line): it is for \(name), but \(grades.name) is graded",
                holding: .grades(of: students, in: roster), confirmable: "rows of \(name) in \(grades.assignment.key)")
        }
        return adjusted + (matching?.corrections(where: isMisnamed) ?? [])
    }
}
