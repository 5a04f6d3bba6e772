import GradePolicy
import Grading

/// Determines submission times and due dates from the download, the stored receipts and the roster.
struct SubmissionTimes {
    /// The stored receipts and the new ones from the roster, by submission name.
    private(set) var receipts: [String: [Facts.Receipt]]

    private var checks: DeadlineChecks
    private let match: RosterMatch
    /// The roster or the download that gives the times. Its rows have their own repositories, not those of the teams.
    private let source: Roster
    private let rules: CourseRules
    private let students: Set<String>
    private let timeColumn, statusColumn, dueColumn: Int?
    /// Whether the roster gives some students another due date than the rest.
    private let hasOverrides: Bool
    private let dates: DateOrder
    /// The adjustments that give each submission a time, through any student for whom it counts.
    private(set) var givenTimes: [String: [Adjustments.Row]] = [:]
    private var lines: [Notice] = []
    private var withoutTime: Set<Int> = []

    init(_ match: RosterMatch, facts: Facts, rules: CourseRules, adjustments: Adjustments.Selection) throws {
        self.match = match
        receipts = facts.times ?? [:]
        self.rules = rules
        checks = DeadlineChecks(match, rules: rules, allRows: adjustments.allRows)
        let roster = match.roster
        students = Set(roster.students.map(\.shown))
        let table: CSVTable? = roster.timeColumn == nil ? facts.download : roster.listsRepositories ? roster.table : nil
        source = try table.map(Roster.init) ?? roster
        timeColumn = source.timeColumn
        statusColumn = roster.system == .moodle ? roster.index(of: "status") : nil
        dueColumn = roster.system == .moodle ? roster.index(of: "duedate") : nil
        hasOverrides = dueColumn.map { column in Set(roster.students.map { $0.cells[column] }).count > 1 } ?? false
        dates = DateOrder(of: source.table, columns: [timeColumn, dueColumn].compactMap(\.self))
        lines = [dates.note].compactMap(\.self)
        // The time belongs to the submission, so it outlasts the member whose row gives it.
        givenTimes = match.departures.members.mapValues { former in
            adjustments.absentRows.filter { !former.candidates(for: $0.student).isEmpty && $0.change.isTime }
        }
        for (student, rows) in adjustments.rows.sorted(by: { $0.key < $1.key }) {
            for submission in match.submissions[student] ?? [] {
                givenTimes[submission.name, default: []] += rows.filter(\.change.isTime)
            }
        }
    }

    /// Warnings for the instructor.
    var report: [Notice] { (lines + checks.report).distinct + (withoutTime.isEmpty ? [] : [missingTimes]) }

    /// A missing time needs attention only where times are usually given.
    private var missingTimes: Notice {
        let remedy: String = "in \(Adjustments.fileName), with the kind submitted"
        guard timeColumn != nil || match.submissions.values.joined().contains(where: { $0.author.time != nil }) else {
            return Notice(
                .note,
                "the download does not say when \(counted(withoutTime.count, "student")) submitted, so their "
                    + "work counts as on time. Give the time of late work \(remedy).")
        }
        return Notice(
            .noTime,
            "the deadline is not applied until you give a time \(remedy), for "
                + match.roster.shown(withoutTime.sorted()))
    }

    /// - Parameter rows: the student's adjustments, which win over the roster.
    /// - Throws: `Problem` if a grade depends on a time that cannot be read.
    mutating func adjuster(
        of index: Int, for submission: Submitted?, rows: [Adjustments.Row], lateHours: LateHoursLedger.Balance?
    ) throws -> ScoreAdjuster {
        let student = match.roster.students[index]
        let status = statusColumn.map { student.cells[$0] } ?? ""
        var rows = rows
        if !rows.contains(where: \.change.isTime), let submission,
            let time = earliest(givenTimes[submission.name]?.compactMap(\.change.time) ?? [])
        {
            // The teammate's own reason may be private.
            rows.append(
                .init(line: 0, student: "", assignment: nil, change: .submitted(time), reason: "the team's time"))
        }
        let time = try submission.flatMap { try self.time(of: $0, isGiven: rows.contains(where: \.change.isTime)) }
        if !rows.contains(where: \.change.isExtension) {
            rows += try granted(to: student, status: status, time: time)
        } else if rules.policy.deadline == nil {
            lines.add(.unused, "\(student.shown) has an extension, but \(Course.fileName) sets no deadline")
        }
        let isMarkedLate = submission?.author.isLate == true || status.split(separator: " ").contains("late")
        let adjuster = try ScoreAdjuster(
            student.shown, rows: rows, time: time, isMarkedLate: isMarkedLate, policy: rules.policy, zone: rules.zone,
            lateHours: lateHours)
        guard index != match.roster.testStudent else { return adjuster }
        if let submission { try checks.add(submission, of: index, rows: rows, adjuster: adjuster) }
        // Work that is marked late gets a line of its own.
        if let submission, adjuster.lacksTime, !isMarkedLate {
            // A name that was matched by its words fits Canvas's pattern only by chance.
            let isFromCanvas: Bool =
                submission.author.system == .canvas && match.matches[submission.name]?.first?.status != .byWords
            if isFromCanvas {
                lines.add(
                    .note,
                    "work that Canvas did not mark LATE counts as on time, so check that the due date in Canvas "
                        + "matches \(Course.fileName)")
            } else {
                withoutTime.insert(index)
            }
        }
        if let line = adjuster.lateLine, match.roster.table != nil || rules.policy.deadline != nil {
            lines.append(line)
        }
        lines += adjuster.doubts
        return adjuster
    }

    /// The submission time: the download's, or else the earliest that any roster reported for these sources. A roster
    /// shows only a student's last activity, which may be work on a later lab. Passing an earlier roster again discards
    /// the times recorded after it.
    private mutating func time(of submission: Submitted, isGiven: Bool) throws -> Timestamp? {
        let isNeeded: Bool = rules.policy.deadline != nil && !isGiven
        if let time = submission.author.time { return isNeeded ? Timestamp(time) : nil }
        let authors = (match.authors[submission.name] ?? []).map { match.roster.students[$0] }
            .sorted { $0.shown < $1.shown }
        let listed: [Roster.Student] = rows(of: submission, by: authors)
        let graded: [Roster.Student] = listed.filter { row in
            source.commit(of: row).map { submission.author.commit?.hasPrefix($0) == true } == true
        }
        let rows: [Roster.Student] = graded.isEmpty ? listed : graded
        let author: String = authors.first?.shown ?? submission.name
        // Ignore times recorded for a different student who is still on the roster. A corrected match leaves those.
        let valid: [Facts.Receipt] = (receipts[submission.name] ?? []).filter { receipt in
            authors.map(\.shown).contains(where: receipt.authors.contains) || students.isDisjoint(with: receipt.authors)
        }
        var known: [Facts.Receipt] = valid.filter { $0.source == submission.source }
        let times: [Timestamp] = try rows.compactMap { row in
            try timestamp(timeColumn.map { row.cells[$0] } ?? "", of: row, isNeeded: isNeeded && known.isEmpty)
        }
        let shown: Timestamp? = earliest(times)
        // The time of other code must not be stored, or it would outlast the right one.
        guard !graded.isEmpty || mayBeAtCommit(submission, of: rows, isNeeded: isNeeded) else {
            return earliest(known.map(\.time)) ?? shown
        }
        if let index = known.firstIndex(where: { $0.time == shown }) {
            receipts[submission.name]?.removeAll(where: known[(index + 1)...].contains)
            known.removeSubrange((index + 1)...)
        } else if let shown, known.isEmpty, let first = earliest(valid.map(\.time)),
            isAfter(first, shown) || valid.map(\.time).contains(shown)
        {
            // This time predates the change to the sources, so do not store it for the new version.
            let advice = "pass a newer --roster, or give its time in \(Adjustments.fileName), with the kind submitted"
            if isNeeded {
                lines.add(.oldTime, "the work of \(author) has changed since \(shown); \(advice)")
            }
        } else if let shown {
            receipts[submission.name, default: []].append(
                Facts.Receipt(source: submission.source, authors: authors.map(\.shown), time: shown))
        }
        guard let time = earliest(times + known.map(\.time)) else { return nil }
        if isNeeded, time != shown, !rows.isEmpty, timeColumn != nil {
            lines.add(
                .check,
                "the exports disagree about unchanged work, so the earlier time counts. If an earlier export was "
                    + "wrong, repeat this command with --reset-times. If the work was only handed in again, do "
                    + "nothing, or settle its time in \(Adjustments.fileName), with the kind submitted.")
            lines.add(
                .unchangedWork,
                "the work of \(author) has not changed since \(time), although the roster shows "
                    + (shown?.description ?? "no time"))
        }
        return time
    }

    /// The rows that give a submission's time: those of its repository, wherever its authors are now.
    private func rows(of submission: Submitted, by authors: [Roster.Student]) -> [Roster.Student] {
        let own: [Roster.Student] = source.find(submission.name, as: [.repository]).map { source.students[$0] }
        let isRepository: Bool =
            source.listsRepositories && !match.roster.find(submission.name, as: [.repository]).isEmpty
        guard own.isEmpty, !isRepository else { return own }
        return source.table == match.roster.table ? authors : authors.compactMap(source.row).map { source.students[$0] }
    }

    /// For rows that do not name the graded commit: false if they name another.
    private mutating func mayBeAtCommit(_ submission: Submitted, of rows: [Roster.Student], isNeeded: Bool) -> Bool {
        guard let listed = rows.compactMap(source.commit).first else { return true }
        guard let graded = submission.author.commit else {
            if isNeeded {
                lines.add(.note, "the commit of some submissions is unknown, so their times may belong to other code")
            }
            return true
        }
        if isNeeded {
            lines.add(
                .commit,
                "\(submission.name.debugDescription) was graded at \(graded.prefix(7)), but its time belongs to "
                    + "\(listed.prefix(7)). Collect the scores, download into a new folder and grade that, or give "
                    + "the time in \(Adjustments.fileName), with the kind submitted.")
        }
        return false
    }

    private func earliest(_ times: [Timestamp]) -> Timestamp? { times.min { isAfter($1, $0) } }

    private func isAfter(_ first: Timestamp, _ second: Timestamp) -> Bool {
        first.minutes(after: second, in: rules.zone) ?? 0 > 0
    }

    /// The extension that a late student has in Moodle's worksheet, if any.
    private mutating func granted(to student: Roster.Student, status: String, time: Timestamp?) throws
        -> [Adjustments.Row]
    {
        guard statusColumn != nil || dueColumn != nil, let deadline = rules.policy.deadline, let time,
            isAfter(time, deadline)
        else { return [] }
        let stated = status.split(separator: "Extension granted until").count > 1 || status.hasPrefix("Extension")
        let until = status.split(separator: "until").last?.drop { $0 == ":" }.split(separator: " - ").first ?? ""
        let cell = stated ? String(until) : dueColumn.map { student.cells[$0] } ?? ""
        guard let date = try timestamp(cell, of: student, isNeeded: true), isAfter(date, deadline) else { return [] }
        guard stated || hasOverrides else {
            lines.add(.unused, "the roster's due date is \(date), but the deadline in \(Course.fileName) applies")
            return []
        }
        return [.init(line: 0, student: "", assignment: nil, change: .extendedTo(date), reason: "granted in Moodle")]
    }

    private func timestamp(_ cell: String, of student: Roster.Student, isNeeded: Bool) throws -> Timestamp? {
        guard cell.contains(where: \.isNumber) else { return nil }
        let time = dates.timestamp(cell)
        guard time == nil, isNeeded else { return time }
        throw Problem(
            "\(source.path): the time \(cell.debugDescription) of \(student.shown) is ambiguous or "
                + "not a time. Export the roster again, or correct it. \(dates.advice(for: cell))")
    }
}
