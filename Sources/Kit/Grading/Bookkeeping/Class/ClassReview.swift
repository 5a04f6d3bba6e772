import Foundation
import GradePolicy
import Grading

/// What turns the scores of submissions into the grades of students.
package struct ClassOptions {
    package var course: Course
    /// The labs and parts that the kit has.
    package var names: [String]
    package var roster: Roster?
    /// The title of the gradebook's column; nil for the default.
    package var column: String?
    /// The paths of these files, if they are not the folder's own.
    package var matching, adjustments: String?
    /// Whether a student's submission counts for the whole team.
    package var sharesWithTeams: Bool = false
    /// Whether numbers that somebody else entered in the gradebook are replaced.
    package var overwrites: Bool = false
    package var writesFeedbackArchive: Bool = false
    /// False for a shard, which lacks most of the students that the adjustments name.
    package var isWholeClass: Bool = true

    package init(course: Course, names: [String]) {
        (self.course, self.names) = (course, names)
    }
}

/// Who submitted what for an assignment, who was late, and which adjustments apply. It needs no scores, so a dry run
/// shows it, and mistakes in the instructor's files show before anything is built.
package struct ClassReview {
    /// The grades of a class.
    struct Grades {
        /// By the index on the roster. A student with neither a result nor an excuse has none.
        var students: [Int: Outcome] = [:]
        var submissions: [String: [Outcome]] = [:]
        /// The outcomes of students who have an adjustment, but no submission.
        var absent: [Outcome] = []
        var report: [String] = []
    }

    let assignment: Assignment
    let match: RosterMatch
    /// Nil without a roster, and in a dry run that names no file.
    private var matchingFile: MatchingFile?
    /// A line for each thing that the instructor should check.
    private(set) var report: [String] = []
    /// For each student, one for each submission that counts, or a single one without a submission.
    private var standings: [Int: [(submission: String?, standing: Standing)]] = [:]
    private let authors: [Author]
    private let hasRoster: Bool

    /// - Parameter folder: where the grades go; nil in a dry run without one.
    /// - Throws: `ClassProblem` if one of the instructor's files has a mistake.
    package init(_ assignment: Assignment, of all: [Submitted], options: ClassOptions, folder: GradesFolder?) throws {
        (self.assignment, authors, hasRoster) = (assignment, all.map(\.author), options.roster != nil)
        if let roster = options.roster {
            let path = options.matching ?? folder?.matchingPath
            matchingFile = try path.map(MatchingFile.init)
            let corrections = try matchingFile?.corrections(of: assignment, among: all, in: roster)
            if options.sharesWithTeams, !roster.kinds.contains(.team) {
                throw ClassProblem(sentence: "--teams needs a column Team in \(roster.path): add one.")
            }
            match = RosterMatch(
                roster, all, title: assignment.title, corrections: corrections?.students ?? [:],
                sharesWithTeams: options.sharesWithTeams)
            matchingFile?.update(assignment, with: match, of: all)
            report = corrections?.report ?? []
        } else {
            match = RosterMatch(withoutRoster: all)
        }
        let path = options.isWholeClass ? options.adjustments ?? folder?.adjustmentsPath : nil
        let adjustments = try path.map {
            try Adjustments($0, names: options.names).rows(of: assignment, in: match.roster)
        }
        report += adjustments?.report ?? []
        try addStandings(adjustments?.rows ?? [:], course: options.course)
        report += match.report
    }

    private mutating func addStandings(_ rows: [Int: [Adjustments.Row]], course: Course) throws {
        let (policy, roster) = (latePolicy(in: course), match.roster)
        // Moodle and GitHub Classroom put the time into the roster.
        let timeColumn = ["lastmodifiedsubmission", "submissiontimestamp"].compactMap(roster.index).first
        let statusColumn = roster.system == .moodle ? roster.index(of: "status") : nil
        var withoutTime = 0
        for (index, student) in roster.students.enumerated() {
            let own: [Submitted?] = match.submissions[index] ?? (rows[index] == nil ? [] : [nil])
            let needsTime = policy.deadline != nil || rows[index] != nil
            standings[index] = try own.map { submission in
                let time = submission.flatMap { $0.author.time ?? timeColumn.map { student.cells[$0] } }
                let status = statusColumn.map { student.cells[$0].split(separator: " ") } ?? []
                let standing = try Standing(
                    student.shown, rows: rows[index] ?? [], time: needsTime ? time.flatMap(Timestamp.init) : nil,
                    isMarkedLate: submission?.author.isLate == true || status.contains("late"), policy: policy,
                    zone: course.timeZone)
                if submission != nil, standing.lacksTime { withoutTime += 1 }
                if let line = standing.lateLine, hasRoster || needsTime, report.last != line { report.append(line) }
                return (submission?.name, standing)
            }
        }
        guard withoutTime > 0 else { return }
        report.append(
            "no time: the download does not say when \(counted(withoutTime, "student")) submitted, so the deadline is "
                + "not applied to them. Give the time of late work in \(Adjustments.fileName), with the kind submitted."
        )
    }

    /// The assignment's own policy, or else that of the lab which holds all of its parts.
    private mutating func latePolicy(in course: Course) -> LatePolicy {
        let labs = Set(assignment.parts.compactMap(LabName.lab))
        let names = [assignment.key, assignment.title] + (labs.count == 1 ? labs : [])
        let policy = (names.compactMap { course.latePolicies[$0] } + [course.latePolicy])
            .reduce(LatePolicy()) { $0.completed(by: $1) }
        let others = course.latePolicies.filter { assignment.overlaps($0.key) && $0.value.deadline != nil }.keys
        if policy.deadline == nil, !others.isEmpty {
            report.append(
                "no deadline: \(Course.fileName) has one for \(others.sorted().joined(separator: " and ")), but not "
                    + "for \(assignment.title). Grade them separately to apply it.")
        }
        return policy
    }

    /// Checks what can be checked about the gradebook and the feedback before there are scores.
    /// - Returns: what a dry run shows.
    /// - Throws: `ClassProblem` if one of the two could not be written.
    @discardableResult
    package func preview(_ options: ClassOptions, folder: GradesFolder?) throws -> [String] {
        if options.writesFeedbackArchive { _ = try FeedbackArchive.system(of: authors, roster: options.roster) }
        var lines = report + standings.sorted { $0.key < $1.key }.compactMap { $0.value.first?.standing.adjustedLine }
        if let roster = options.roster {
            let name = options.column ?? folder?.state.columns[assignment.key]
            let column = try GradeColumn(in: roster, named: name, assignment: assignment)
            var log = folder?.state.exports ?? ExportLog()
            for index in match.submissions.keys.sorted() {
                let cell = column.cell(of: roster.students[index], log: &log)
                guard let text = cell.text, !cell.mayBeReplaced(overwriting: options.overwrites) else { continue }
                lines.append("kept: \(roster.shown([index])) has \(text) in the gradebook, which labs did not write")
            }
            lines.append(match.summary)
        }
        return lines.map(\.capped)
    }

    /// Writes the matching, if there is a roster.
    package func writeMatching() throws { try matchingFile?.write() }

    /// Only a submission that was graded to the end gives a grade, so that a refusal never becomes a zero by itself.
    func grades(from sheets: [ScoreSheet]) -> Grades {
        let byName = Dictionary(sheets.map { ($0.name, $0) }) { first, _ in first }
        let maximum = sheets.map(\.maximum).max() ?? 0
        var grades = Grades()
        for (student, own) in standings.sorted(by: { $0.key < $1.key }) {
            let sheets = own.map { $0.submission.flatMap { byName[$0] } }
            let outcomes = zip(own, sheets).map { own, sheet in
                own.standing.outcome(
                    earned: sheet?.status == .graded ? sheet?.points : nil, maximum: sheet?.maximum ?? maximum)
            }
            guard let outcome = outcomes.first else { continue }
            for (sheet, outcome) in zip(sheets, outcomes) {
                if let sheet { grades.submissions[sheet.name, default: []].append(outcome) }
            }
            let ungraded = zip(sheets, outcomes).first { $1.result == nil && !$1.isExcused }
            if let (sheet, _) = ungraded {
                if let sheet, hasRoster {
                    grades.report.append("no grade: \(outcome.student): \(sheet.status.rawValue)")
                }
            } else if outcomes.contains(where: { $0.result != outcome.result }) {
                guard hasRoster else { continue }
                grades.report.append(
                    "no grade: \(outcome.student): the duplicates have different scores, so remove all but one")
            } else {
                grades.students[student] = outcome
                if sheets[0] == nil { grades.absent.append(outcome) }
            }
            guard !outcome.steps.isEmpty else { continue }
            let steps = outcome.steps.map { $0.line() }.joined(separator: "; ")
            grades.report.append("adjusted: \(outcome.student): \(steps); result: \(outcome.resultText)")
        }
        return grades
    }
}
