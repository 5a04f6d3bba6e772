import CourseFile
import GradePolicy
import Grading

/// The grades of one assignment, as a pure function of its facts, its test results, the course's rules and the
/// instructor's corrections and adjustments. A submission need not have results yet, so a dry run uses it too.
struct AssignmentGrades {
    let assignment: Assignment
    /// What the outputs call the assignment.
    let name: String
    let facts: Facts
    let rules: CourseRules
    let submissions: [Submitted]
    let match: RosterMatch
    /// Keyed by the student's roster index. A student who has no result and is not excused has no entry.
    private(set) var outcomes: [Int: Outcome] = [:]
    /// The grade of each student who has a submission or an adjustment, with its inputs.
    private(set) var listed: [ListedGrade] = []
    private(set) var times: SubmissionTimes
    /// The adjustments that apply, by the student's name.
    private(set) var adjustments: [String: [Adjustments.Row]] = [:]
    /// Error messages, keyed by line number, for course-wide adjustments that name a student who is not on this roster.
    private(set) var unmatchedRows: [Int: String] = [:]
    /// The late hours spent on this assignment and on those with earlier deadlines.
    private(set) var lateHours: LateHoursLedger
    /// The lines that need no action.
    private(set) var report: [Notice] = []
    /// The lines that need action unless they are confirmed. Pass those to `hold`.
    private(set) var doubts: [Notice] = []
    /// The doubts that hold back the whole class.
    private(set) var obstacles: [Notice] = []
    /// The sheets by submission name, with the current points and each student's adjusted result.
    private var sheets: [String: ScoreSheet] = [:]
    /// The students whose submissions give different grades.
    private var disputed: Set<Int> = []
    /// The students whose grades are not exported.
    private(set) var open: Set<Int> = []
    /// The adjustment that calls the class punctual.
    private(set) var classRow: Adjustments.Row?
    /// The students that the instructor named for submissions.
    private var corrections: [String: [Int]] = [:]

    /// Each team's name and a digest of its members, by its name.
    private var teams: [String: String] = [:]

    /// - Parameters:
    ///   - roster: the result of `facts.students`.
    ///   - lateHours: the hours that were spent on assignments with earlier deadlines.
    /// - Throws: `Problem` if one of the instructor's files has a mistake.
    init(
        _ assignment: Assignment, name: String? = nil, facts: Facts, roster: Roster?, submissions: [Submitted],
        rules: CourseRules, known: KnownStudents = KnownStudents(),
        matching: MatchingFile? = nil, adjustments: Adjustments? = nil, lateHours: LateHoursLedger = LateHoursLedger()
    ) throws {
        self.assignment = assignment
        self.name = name ?? assignment.title
        self.facts = facts
        self.rules = rules
        self.submissions = submissions
        self.lateHours = lateHours
        if let earlier = facts.earlier {
            match = RosterMatch(keeping: earlier.outcomes, submissions)
        } else if let listed = roster {
            let joined: Roster = facts.admittingJoiners(to: listed, of: assignment, submissions, adjustments)
            let roster: Roster = known.addingNames(to: joined)
            let corrections = try matching?.corrections(of: assignment, among: submissions, in: roster, known: known)
            match = RosterMatch(
                roster, submissions, title: assignment.title, corrections: corrections?.students ?? [:],
                sharesWithTeams: facts.sharesWithTeams == true,
                dropped: facts.dropped(from: roster), acceptsNames: adjustments?.acceptsNames(in: assignment) == true)
            report = roster.report + (corrections?.report ?? [])
            self.corrections = corrections?.students ?? [:]
        } else {
            match = RosterMatch(withoutRoster: submissions)
        }
        let found: Adjustments.Selection =
            try adjustments?.rows(of: assignment, in: match.roster, known: known) ?? .init()
        times = try SubmissionTimes(match, facts: facts, rules: rules, adjustments: found)
        for submission in submissions {
            sheets[submission.name] = submission.record.map(rules.sheet)
            sheets[submission.name]?.outcomes = nil
            if let reason = match.exclusions[submission.name] { sheets[submission.name]?.exclusion = reason }
        }
        (unmatchedRows, classRow) = (found.unmatchedRows, found.classRow)
        let maximum = maxima.last ?? 0
        for case (let name?, let members) in Dictionary(grouping: match.roster.students, by: \.team) {
            let ids: [String] = members.map { $0.lastingIDs.map(\.text).min() ?? $0.shown }.sorted()
            teams[name] = "\(name):\(crc32(ids.joined(separator: "\n").utf8))"
        }
        var results: [Notice] = []
        self.lateHours.begin(assignment, roster: match.roster, rules: rules, rows: found.rows)
        for student in match.roster.students.indices {
            results += try grade(student, adjustedBy: found, maximum: maximum)
        }
        report +=
            found.report + times.report + match.report
            + match.duplicates(of: Set(match.attempts.keys).subtracting(disputed))
        report += match.absences(besides: outcomes.keys) + results + match.disputes(of: disputed)
        report += match.departures.questions(about: match, sharesWithTeams: facts.sharesWithTeams == true)
        doubts = report.filter { $0.doubt != nil }.map { $0.limited(to: assignment) }
        report.removeAll { $0.doubt != nil }
    }

    /// Opens the grades that these lines doubt, without changing their values. A doubt about the class opens them all.
    /// - Returns: the lines, without those that only doubt students who are excused.
    mutating func hold(_ lines: [Notice]) -> [Notice] {
        guard !lines.isEmpty else { return [] }
        let roster: Roster = match.roster
        let excused: Set<Int> = Set(outcomes.filter(\.value.isExcused).keys)
        var held: [Notice] = []
        for line in lines {
            var students: Set<Int> = []
            if case .grades(let names) = line.doubt?.hold {
                students = Set(roster.students.indices.filter { names.contains(roster.students[$0].shown) })
            }
            if students.isEmpty {
                let names: Set<String> = Set(listed.map(\.student))
                students = Set(roster.students.indices.filter { names.contains(roster.students[$0].shown) })
                obstacles.append(line)
            } else {
                // If a grade rose to an excuse, the excuse itself is in doubt.
                if line.doubt?.kind != .rose { students.subtract(excused) }
                if students.isEmpty { continue }
            }
            open.formUnion(students)
            held.append(line)
        }
        leaveLateHoursOpen(of: open.intersection(times.lateStudents).sorted())
        let names: Set<String> = Set(open.map { roster.students[$0].shown })
        for index in listed.indices where names.contains(listed[index].student) { listed[index].state = .open }
        for name in open.flatMap({ match.submissions[$0] ?? [] }).map(\.name) {
            for (index, outcome) in (sheets[name]?.outcomes ?? []).enumerated() where names.contains(outcome.student) {
                sheets[name]?.outcomes?[index].isOpen = true
            }
        }
        return held
    }

    mutating func leaveLateHoursOpen(of students: [Int]) { lateHours.leaveOpen(students) }

    /// Digests of what decides whose a submission is, by the name that explains a changed grade.
    var matchInputs: [String: Int] {
        let roster: Roster = match.roster
        let teams: [String] = roster.students.compactMap { own in
            (own.team ?? own.value(.repository)).map { own.shown + $0 }
        }
        let texts: [String: [String]] = [
            "the roster": roster.students.map(\.shown), "the teams": teams + ["\(facts.sharesWithTeams == true)"],
            MatchingFile.name: corrections.map { $0 + roster.shown($1) },
        ]
        return texts.mapValues { crc32($0.sorted().joined().utf8) }
    }

    /// The records as reports show them.
    var records: [GradeRecord] {
        submissions.compactMap { submission in
            guard var record = submission.record, let sheet = sheets[submission.name] else { return nil }
            record.sheet = sheet
            record.title = name
            return record
        }
    }

    /// `records` for the class's figures, in which a student's duplicates count once at most, as in the gradebook.
    var distinctRecords: [GradeRecord] {
        let used: Set<String> = Set(
            match.submissions.filter { $0.value.count == 1 || outcomes[$0.key] != nil }.map { $0.value[0].name })
        return records.map { record in
            var record: GradeRecord = record
            if record.sheet.status == .graded, record.sheet.outcomes != nil, !used.contains(record.sheet.name) {
                record.sheet.exclusion = "its author has several submissions"
            }
            return record
        }
    }

    /// The distinct maximum scores, in ascending order. There are several only if the tests or versions differ.
    var maxima: [Int] { Set(sheets.values.map(\.maximum)).sorted() }

    /// Computes one student's grade. Only a fully graded submission counts, so a refused one never gets an automatic
    /// zero.
    /// - Returns: the lines that report the result.
    private mutating func grade(_ index: Int, adjustedBy file: Adjustments.Selection, maximum: Int) throws -> [Notice] {
        let rows: [Adjustments.Row] = file.rows[index] ?? []
        let student = match.roster.students[index].shown
        let own = match.submissions[index] ?? []
        guard !own.isEmpty || !rows.isEmpty || facts.earlier != nil else { return [] }
        adjustments[student] = rows
        let hours: LateHoursLedger.Balance? = rules.lateHours == nil ? nil : lateHours.balance(of: index)
        var all: [Outcome] = []
        var inputs: [String: String] = [:]
        for submission in own.isEmpty ? [nil] : own.map(Optional.some) {
            let sheet = submission.flatMap { sheets[$0.name] }
            let total = sheet?.totals.total
            let earned = sheet?.status == .graded ? total?.earned : nil
            var found = ListedGrade.inputs(of: submission?.record, sheet: sheet, isEarlier: facts.earlier != nil)
            found[GradeRecord.Basis.submissionInput] = submission?.source
            if let earlier = facts.earlier {
                let kept = earlier.outcomes[submission?.name ?? ""]?.first {
                    $0.student == student && !$0.steps.isEmpty
                }
                all.append(kept ?? Outcome(student: student, result: earned.map(Double.init)))
            } else {
                // A dry run may know neither the score nor the maximum.
                let worth: Int = total?.worth ?? (maximum > 0 ? maximum : 100)
                let adjuster = try times.adjuster(
                    of: index, for: submission, rows: rows, lateHours: hours, score: (earned ?? worth, worth))
                all.append(adjuster.outcome(earned: earned, maximum: total?.worth ?? maximum))
                found.merge(adjuster.inputs, uniquingKeysWith: +)
                // The download's time has not changed when an adjustment stops replacing it.
                let time: String = ScoreAdjuster.timeInput
                found[time] = found[time] ?? submission?.author.time.flatMap { Timestamp($0) }?.description
            }
            inputs.merge(found, uniquingKeysWith: +)
        }
        inputs[ListedGrade.teamInput] = match.roster.students[index].team.flatMap { teams[$0] } ?? ""
        let ungraded = all.firstIndex { $0.result == nil && !$0.isExcused }
        let agree = all.allSatisfy { $0.result == all[0].result }
        if ungraded == nil, agree { outcomes[index] = all[0] }
        let isPending = own.contains { $0.record == nil }
        // Only work that has a grade spends late hours. A dry run expects that new work will get one.
        let spent: Int = outcomes[index] != nil || isPending ? all[0].lateHours?.used ?? 0 : 0
        var lines: [Notice] = all[0].lateHours == nil ? [] : lateHours.spend(spent, of: index)
        for position in all.indices { all[position].lateHours?.used = spent }
        for (submission, outcome) in zip(own, all) {
            let others: [Outcome] = sheets[submission.name]?.outcomes ?? []
            sheets[submission.name]?.outcomes = others + [outcome]
        }
        let sheet = own.isEmpty ? nil : sheets[own[ungraded ?? 0].name]
        let named: [Adjustments.Row] = file.allRows[index] ?? []
        let teammates: [Adjustments.Row] = own.flatMap { times.givenTimes[$0.name] ?? [] }
            .filter { !named.map(\.line).contains($0.line) }
        listed.append(
            ListedGrade(
                match.roster.students[index], outcome: outcomes[index], of: own,
                sheet: agree || ungraded != nil ? sheet : nil,
                maximum: maximum, inputs: inputs,
                rows: named.map { .init($0, isOfTeam: !$0.isPersonal(in: match.roster)) }
                    + teammates.map { .init($0, isOfTeam: true) }))
        let isFinished: Bool = !isPending && !own.contains { sheets[$0.name]?.hasScore == false }
        if !agree, isFinished, match.roster.table != nil {
            disputed.insert(index)
        } else if facts.hasRoster, outcomes[index] == nil, isFinished, index != match.roster.testStudent, let sheet {
            lines.add(.noGrade, "\(student): \(sheet.status.rawValue)")
        }
        guard !all[0].steps.isEmpty else { return lines }
        let steps = all[0].steps.map { $0.line() }.joined(separator: "; ")
        let left: String = all[0].lateHours.map { "; \(counted($0.left, "late hour")) left" } ?? ""
        let isUnapplied: Bool = all[0].result == nil && !all[0].isExcused && rows.contains { $0.change.kind == .points }
        let result: String = "\(student): \(steps); result: \(all[0].resultText)\(left)"
        if !isPending { return lines + [Notice(isUnapplied ? .unapplied : .adjusted, result)] }
        let reasons: String = all[0].steps.compactMap(\.reason).joined(separator: "; ")
        return lines + [Notice(.adjusted, "\(student): \(reasons)\(left)")]
    }
}
