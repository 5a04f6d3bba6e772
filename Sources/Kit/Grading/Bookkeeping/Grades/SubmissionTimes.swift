import CourseFile
import GradePolicy
import Grading

/// Determines submission times and due dates from the download, the stored receipts and the roster.
struct SubmissionTimes {
    /// Why the time of some work is not settled.
    struct Uncertainty {
        let cause: String
        /// What settles it, besides a row with the time.
        var remedy: String?
        /// Whether no source says that it is late, so that the instructor can call the work punctual with the class.
        var mayBePunctual: Bool = true
    }

    /// What the rosters say about one submission.
    private struct Reading {
        var time, tagTime: Timestamp?
        var doubt: Uncertainty?
    }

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
    /// By the student's index.
    private(set) var doubts: [Int: Uncertainty] = [:]
    private(set) var lateStudents: Set<Int> = []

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

    /// The lines for the instructor.
    var report: [Notice] {
        var seen: Set<Notice> = []
        return (lines + checks.report).filter { seen.insert($0).inserted }
    }

    /// - Parameters:
    ///   - rows: the student's adjustments, which win over the roster.
    ///   - score: what the work has earned, as far as that is known.
    /// - Throws: `Problem` if a grade depends on a time that cannot be read.
    mutating func adjuster(
        of index: Int, for submission: Submitted?, rows: [Adjustments.Row], lateHours: LateHoursLedger.Balance?,
        score: (earned: Int, maximum: Int)
    ) throws -> ScoreAdjuster {
        let student = match.roster.students[index]
        let status = statusColumn.map { student.cells[$0] } ?? ""
        var rows = rows
        if !rows.contains(where: \.change.isTime), let given = submission.flatMap({ givenTimes[$0.name] }),
            !given.isEmpty
        {
            let times: [Timestamp] = given.compactMap(\.change.time)
            let change: Adjustments.Change? = times.count < given.count ? nil : earliest(times).map { .submitted($0) }
            // The teammate's own reason may be private.
            rows.append(
                .init(line: 0, student: "", assignment: nil, change: change ?? .punctual, reason: "the team's time"))
        }
        let isGiven: Bool = rows.contains(where: \.change.isTime)
        let reading: Reading = try submission.map { try read($0, isGiven: isGiven) } ?? Reading()
        let time: Timestamp? = reading.time
        if !rows.contains(where: \.change.isExtension) {
            rows += try granted(to: student, status: status, time: time)
        } else if rules.policy.deadline == nil {
            lines.add(.unused, "\(student.shown) has an extension, but \(Course.fileName) sets no deadline")
        }
        let isMarkedLate = submission?.author.isLate == true || status.split(separator: " ").contains("late")
        func adjuster(at time: Timestamp?) throws -> ScoreAdjuster {
            try ScoreAdjuster(
                student.shown, rows: rows, time: time, isMarkedLate: isMarkedLate, policy: rules.policy,
                zone: rules.zone, lateHours: lateHours)
        }
        let result: ScoreAdjuster = try adjuster(at: time)
        guard index != match.roster.testStudent else { return result }
        if let submission { try checks.add(submission, of: index, rows: rows, adjuster: result) }
        if result.needsTime, result.minutesLate != nil { lateStudents.insert(index) }
        if let submission, result.needsTime, !isGiven {
            var doubt: Uncertainty? = reading.doubt ?? (time == nil ? missingTime(of: submission, isMarkedLate) : nil)
            if result.minutesLate != nil { doubt?.mayBePunctual = false }
            if let time, let tag = reading.tagTime {
                let both: [Outcome] = [result, try adjuster(at: tag)].map {
                    $0.outcome(earned: score.earned, maximum: score.maximum)
                }
                if both[0].result != both[1].result || both[0].lateHours != both[1].lateHours {
                    doubt = Uncertainty(
                        cause: "the commit is dated \(time), but was tagged on \(tag)", mayBePunctual: false)
                }
            }
            doubts[index] = doubts[index] ?? doubt
        }
        if let column = source.index(of: "override"), !rows.contains(where: \.change.replacesScore),
            source.row(of: student).map({ source.students[$0].cells[column].letters }) == "true"
        {
            lines.add(
                .check,
                "\(source.path) has a score for \(student.shown) that was set by hand, but labs does not use that "
                    + "file's scores. To keep it, give a score in \(Adjustments.fileName).",
                holding: .grade(of: student.shown), confirmable: "override of \(student.shown)")
        }
        if let line = result.lateLine, doubts[index] == nil, match.roster.table != nil || rules.policy.deadline != nil {
            lines.append(line)
        }
        lines += result.needsTime && submission != nil ? result.notices : result.notices.map(\.asNote)
        return result
    }

    /// Nil for work that Canvas did not mark as late.
    private mutating func missingTime(of submission: Submitted, _ isMarkedLate: Bool) -> Uncertainty? {
        if isMarkedLate {
            return Uncertainty(
                cause: "the course system marks the work as late, but gives no time", mayBePunctual: false)
        }
        // A name that was matched by its words fits Canvas's pattern only by chance.
        guard submission.author.system == .canvas, match.matches[submission.name]?.first?.status != .byWords else {
            return Uncertainty(cause: Self.unknownTime)
        }
        lines.add(
            .note,
            "work that Canvas did not mark LATE counts as on time, so check that the due date in Canvas matches "
                + Course.fileName)
        return nil
    }

    static let unknownTime: String = "the time of the work is unknown"

    /// The submission time: the download's, or else the earliest that any roster reported for these sources. A roster
    /// shows only a student's last activity, which may be work on a later lab. Passing an earlier roster again discards
    /// the times recorded after it.
    private mutating func read(_ submission: Submitted, isGiven: Bool) throws -> Reading {
        let isNeeded: Bool = rules.policy.deadline != nil && !isGiven
        if let time = submission.author.time { return Reading(time: isNeeded ? Timestamp(time) : nil) }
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
        let tag: Timestamp? = earliest(rows.compactMap(source.tagTime))
        var doubt: Uncertainty?
        // The time of other code must not be stored, or it would outlast the right one.
        if graded.isEmpty, let listed = rows.compactMap(source.commit).first {
            let first: Facts.Receipt? = known.min { isAfter($1.time, $0.time) }
            if first == nil || submission.author.commit == nil { doubt = Self.doubt(about: submission, listed: listed) }
            return Reading(time: first?.time ?? shown, tagTime: first == nil ? tag : first?.tagTime, doubt: doubt)
        }
        if let index = known.firstIndex(where: { $0.time == shown }) {
            receipts[submission.name]?.removeAll(where: known[(index + 1)...].contains)
            known.removeSubrange((index + 1)...)
        } else if let shown, known.isEmpty, let first = earliest(valid.map(\.time)),
            isAfter(first, shown) || valid.map(\.time).contains(shown)
        {
            // This time predates the change to the sources, so do not store it for the new version.
            doubt = Uncertainty(
                cause: "the work has changed since \(shown), the roster's time",
                remedy: "Pass a newer --roster, or --reset-times if an earlier download was the wrong one")
        } else if let shown {
            receipts[submission.name, default: []].append(
                Facts.Receipt(source: submission.source, authors: authors.map(\.shown), time: shown, tagTime: tag))
        }
        guard let time = earliest(times + known.map(\.time)) else { return Reading() }
        if isNeeded, time != shown, !rows.isEmpty, timeColumn != nil {
            lines.add(
                .event,
                "the exports disagree about unchanged work, so the earlier time counts. If an earlier export was "
                    + "wrong, repeat this command with --reset-times.")
            lines.add(
                .event,
                "the work of \(author) has not changed since \(time), although the roster shows "
                    + (shown?.description ?? "no time"))
        }
        let tags: [Timestamp?] = known.filter { $0.time == time }.map(\.tagTime) + [time == shown ? tag : nil]
        return Reading(time: time, tagTime: earliest(tags.compactMap(\.self)), doubt: doubt)
    }

    /// The rows that give a submission's time: those of its repository, wherever its authors are now.
    private func rows(of submission: Submitted, by authors: [Roster.Student]) -> [Roster.Student] {
        let own: [Roster.Student] = source.find(submission.name, as: [.repository]).map { source.students[$0] }
        let isRepository: Bool =
            source.listsRepositories && !match.roster.find(submission.name, as: [.repository]).isEmpty
        guard own.isEmpty, !isRepository else { return own }
        return source.table == match.roster.table ? authors : authors.compactMap(source.row).map { source.students[$0] }
    }

    /// - Parameter listed: the commit to which the roster's time belongs.
    private static func doubt(about submission: Submitted, listed: Substring) -> Uncertainty {
        guard let graded = submission.author.commit else {
            return Uncertainty(
                cause: "the commit of the work cannot be read, so the listed time may belong to other code",
                remedy: "Grade clones that were made with git's --ref-format=files")
        }
        return Uncertainty(
            cause: "\(submission.name.debugDescription) is at \(graded.prefix(7)), but its time belongs to "
                + listed.prefix(7), remedy: "Collect the scores and grade a download into a new folder")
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
            let doubt = Notice(
                .unused,
                "the roster's due date is \(date), but the deadline in \(Course.fileName) applies to late work",
                holding: .grade(of: student.shown), confirmable: "due date \(date), not \(deadline)")
            lines.append(rules.policy.penalty == nil && rules.policy.limit == nil ? doubt.asNote : doubt)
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
