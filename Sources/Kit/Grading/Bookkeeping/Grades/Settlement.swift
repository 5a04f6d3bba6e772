import GradePolicy
import Grading

/// Finds the grades of an assignment that lack a fact: a final score, a time, or an adjustment that is up to date.
struct Settlement {
    private let grades: AssignmentGrades
    /// The submissions that an interrupted command has yet to grade again.
    private let behind: Set<String>
    /// What `Premises` has found: the outdated rows by the student, and whom a row for the class covers.
    private let outdated: [String: String]
    private let punctual: Set<String>
    private let faults: [HiddenTestFault]
    /// The start of the command that confirms a hidden test.
    private let merge: String

    /// The number of students that a line names.
    private static let shownCount: Int = 10

    private var roster: Roster { grades.match.roster }

    init(
        _ grades: AssignmentGrades, behind: Set<String>, outdated: [String: String], punctual: Set<String>,
        merge: String
    ) {
        (self.grades, self.behind, self.outdated, self.punctual) = (grades, behind, outdated, punctual)
        self.merge = merge
        faults = HiddenTestFault.all(in: grades.records.map(\.sheet)).filter {
            grades.facts.confirmed?.contains($0.key) != true
        }
    }

    /// Why each open grade is open and what settles it, by the student's index.
    private var reasons: [Int: String] {
        let listed: [String: ListedGrade] = Dictionary(grades.listed.map { ($0.student, $0) }) { first, _ in first }
        return roster.students.indices.reduce(into: [:]) { reasons, student in
            guard let grade = listed[roster.students[student].shown], student != roster.testStudent else { return }
            reasons[student] = reason(for: grade, of: student)
        }
    }

    /// The students whose work may yet turn out to be late.
    func mayBeLate(among open: some Sequence<Int>) -> [Int] {
        open.filter { timeReason(of: $0) != nil || outdated[roster.students[$0].shown] != nil }
    }

    /// A line for each reason.
    var notices: [Notice] {
        let reasons: [Int: String] = self.reasons
        let groups: [String: [Int]] = Dictionary(grouping: reasons.keys.sorted()) { reasons[$0] ?? "" }
        return groups.sorted { $0.value[0] < $1.value[0] }.map { reason, all in
            let names: [String] = all.prefix(Self.shownCount).map { roster.students[$0].shown }
            let rest: String = all.count > names.count ? "; and of \(all.count - names.count) more" : ""
            let name: String = all.count == 1 ? Self.name(of: roster.students[all[0]]) : "STUDENT"
            return Notice(
                .open,
                "\(grades.name) of \(names.joined(separator: "; of "))\(rest): "
                    + reason.replacing(Self.anyStudent, with: name),
                holding: .grades(of: all, in: roster), confirmable: nil)
        }
    }

    private func reason(for grade: ListedGrade, of student: Int) -> String? {
        let rows: [Adjustments.Change] = grades.adjustments[grade.student]?.map(\.change) ?? []
        let own: [Submitted] = grades.match.submissions[student] ?? []
        if rows.contains(.excused) { return nil }
        let isScored: Bool = rows.contains(where: \.replacesScore)
        if !isScored, let reason = own.compactMap({ missingRuns(of: $0, for: student) }).first {
            // The instructor must see all work that a row for the class would cover.
            return reason + (timeReason(of: student).map { " Also, \($0)" } ?? "")
        }
        guard grade.value != nil || grade.isPending else { return nil }
        if let reason = outdated[grade.student] { return reason }
        if isScored { return obstacleInMoodle(to: grade, of: student) }
        return timeReason(of: student) ?? hiddenTestReason(for: own) ?? lateHoursReason(of: student)
            ?? (rows.contains(where: \.isTime) ? nil : draftReason(for: own))
            ?? obstacleInMoodle(to: grade, of: student)
    }

    // MARK: - The tests

    private func missingRuns(of submission: Submitted, for student: Int) -> String? {
        // A test that the course has since switched off no longer counts.
        let sheet: ScoreSheet? = submission.record.map(grades.rules.sheet)
        if sheet?.status == .incomplete || behind.contains(submission.name) {
            return
                "grading has not finished. Repeat the labs grade that includes this work, and raise any --real-seconds."
        }
        let isLate: Bool = grades.times.lateStudents.contains(student)
        let score: String =
            "\(row("score", "POINTS")), with points out of \(sheet?.maximum ?? 0)"
            + (isLate ? ". The work is late, and that row replaces the penalty" : "")
        if let reason = sheet?.whyNoScore {
            return
                "\(reason). The score sheet has the cause and the remedy. Apply that and grade again, or add \(score)."
        }
        return sheet?.lossToEarlierKit.map { "an earlier kit \($0). Grade with --regrade, or add \(score)." }
    }

    private func hiddenTestReason(for own: [Submitted]) -> String? {
        let all: [HiddenTestFault] = faults.filter { $0.submissions?.isDisjoint(with: own.map(\.name)) != true }
        guard let fault = all.first else { return nil }
        let others: String = all.count > 1 ? ", and \(counted(all.count - 1, "other test")) also in doubt" : ""
        return
            "the hidden test \(fault.headline)\(others). \(fault.remedy) "
            + "If the test is right, run \(merge) --confirm \(fault.name)"
    }

    // MARK: - Lateness

    private func timeReason(of student: Int) -> String? {
        guard let doubt = grades.times.doubts[student] else { return nil }
        if doubt.mayBePunctual, punctual.contains(roster.students[student].shown) { return nil }
        let start: String =
            "\(doubt.cause). \(doubt.remedy.map { "\($0), or add" } ?? "Add") \(row("submitted", "TIME"))"
        guard doubt.cause == SubmissionTimes.unknownTime else { return start }
        if let line = grades.classRow?.line {
            return "\(start). Or edit the reason in line \(line) of that file, so that it also covers this work."
        }
        return "\(start) for late work. For all other work, add \(row("submitted", "on time", for: "all"))"
    }

    private func lateHoursReason(of student: Int) -> String? {
        guard grades.times.lateStudents.contains(student), let earlier = grades.lateHours.openAssignment(of: student)
        else { return nil }
        return "the late hours that are left depend on \(earlier). Settle that grade first."
    }

    // MARK: - Moodle

    private func cell(_ title: String, of student: Int) -> String {
        let cells: [String] = roster.students[student].cells
        return roster.system == .moodle ? roster.index(of: title).map { cells[$0] } ?? "" : ""
    }

    private func draftReason(for own: [Submitted]) -> String? {
        let states: [String] = own.flatMap { grades.match.authors[$0.name] ?? [] }.map { cell("status", of: $0) }
        guard let state = states.first?.split(separator: " - ").first,
            states.allSatisfy({ ["draft", "nosubmission", "reopened"].contains(where: $0.letters.hasPrefix) })
        else { return nil }
        return "Moodle's status is \(state.debugDescription). Pass a newer --roster, or accept the work with "
            + row("submitted", "TIME")
    }

    private func obstacleInMoodle(to grade: ListedGrade, of student: Int) -> String? {
        guard roster.system == .moodle else { return nil }
        if let result = grade.values.result, result > grade.maximum ?? result {
            return "Moodle skips a grade above the maximum. Lower it in \(Adjustments.fileName)."
        }
        guard cell("gradecanbechanged", of: student).letters == "no",
            let column = try? GradeColumn(in: roster, for: grades),
            column.cell(of: roster.students[student]).text != grade.cell(worth: column.worth)
        else { return nil }
        return "Moodle has locked the grade. Unlock it, and pass a new export with --roster."
    }

    // MARK: - Rows

    /// Stands for the student in a reason, so that students with equal reasons share a line.
    private static let anyStudent: String = "\u{0}"

    private static func name(of student: Roster.Student) -> String {
        CSV.text(of: [[student.id.flatMap { $0.isEmpty ? nil : $0 } ?? student.shown]]).trimmed
    }

    private func row(_ kind: String, _ value: String, for student: String = anyStudent) -> String {
        "the \(Adjustments.fileName) row `\(student),\(grades.name),\(kind),\(value),REASON`"
    }
}
