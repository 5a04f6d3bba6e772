import CourseFile
import Foundation
import GradePolicy
import Grading

/// The grades of all assignments in a folder, and their changes since the last stored grade lists. All commands compute
/// grades through this type, so they always agree. It writes no files.
package struct ClassGrades {
    let folder: GradesFolder
    let options: ClassOptions
    /// The assignments that the command applies to.
    let chosen: [Assignment]
    private(set) var all: [AssignmentGrades] = []
    /// The changed grades, by assignment key. An assignment that was never listed has no entry.
    private(set) var changes: [String: [GradeList.Change]] = [:]
    /// The current grade lists, by assignment key.
    private(set) var lists: [String: GradeList] = [:]
    /// The matching files by path, updated with the proposed matches of the chosen assignments.
    private(set) var matchings: [String: MatchingFile] = [:]
    private(set) var lateHours: LateHoursLedger = LateHoursLedger()
    /// The submissions that an unfinished shard has yet to grade again, by assignment key.
    private var behind: [String: Set<String>] = [:]
    /// The lines about all assignments. Those that need action have passed through `hold`.
    private(set) var notes: [Notice] = []
    let confirmed: Confirmations
    /// Names each student's new rows that can change the late hours which are left for later assignments.
    private var newTimes: [String: String] = [:]

    /// Computes the grades from the folder's facts. Call `GradesFolder.adopt` first to apply `options` to them.
    /// - Parameter download: the submissions of the one chosen assignment, if its tests have not run yet.
    /// - Throws: `Problem` if one of the instructor's files has a mistake.
    package init(
        _ folder: GradesFolder, about chosen: [Assignment], options: ClassOptions, download: [Submitted]? = nil
    ) throws {
        self.folder = folder
        self.options = options
        self.chosen = chosen
        confirmed = folder.confirmations(with: options)
        let assignments = (folder.assignments.filter { !isChosen($0) } + chosen).sorted { $0.key < $1.key }
        let unused = UnusedInputs(folder: folder, options: options, assignments: assignments)
        let files: [String: Files] = try assignments.reduce(into: [:]) { $0[$1.key] = try self.files(of: $1) }
        let read: [String] = assignments.compactMap { files[$0.key]?.adjustments }
        let unread: [Notice] = options.isWholeClass ? unused.adjustmentFiles(besides: read) : []
        var adjustments: [String: Adjustments] = [:]
        for path in read where adjustments[path] == nil {
            adjustments[path] = try readAdjustments(path, of: assignments)
        }
        let allAdjustments: [Adjustments] = adjustments.values.sorted { $0.path < $1.path }
        var users: [String: [Assignment]] = [:]
        var unmatchedRows: [String: [[Int: String]]] = [:]
        let known: KnownStudents = KnownStudents(
            folder.facts.sorted { $0.key < $1.key }.flatMap(\.value.allRosters), latest: folder.state.roster)
        for input in inSpendingOrder(assignments, download: download) {
            let (assignment, submissions): (Assignment, [Submitted]) = (input.assignment, input.submissions)
            let facts = folder.facts(of: assignment)
            let paths: Files = files[assignment.key] ?? Files()
            if let path = paths.matching, matchings[path] == nil {
                matchings[path] = try MatchingFile(path, data: folder.contents(of: path))
            }
            if let path = paths.adjustments { users[path, default: []].append(assignment) }
            let matching: MatchingFile? = paths.matching.flatMap { matchings[$0] }
            let rows: Adjustments? = paths.adjustments.flatMap { adjustments[$0] }
            var grades = try AssignmentGrades(
                assignment, name: folder.name(of: assignment), facts: facts,
                roster: facts.students(passed: options.roster), submissions: submissions, rules: input.rules,
                known: known, matching: matching, adjustments: rows, lateHours: lateHours)
            let isPending: Bool = download != nil && isChosen(assignment)
            var lines: [Notice] = input.notices + paths.notices + unread + folder.notices
            lines += unused.hiddenPoints(for: grades, isPending: isPending)
            lines += unused.deadlines(besides: input.rules, of: assignment)
            lines += notices(aboutResultsOf: grades, isPending: isPending)
            // A shard lacks most students, and the other assignments.
            if options.isWholeClass {
                lines += unused.lateHours(before: grades) + unused.rows(for: grades, in: rows, and: matching)
                lines += unused.misplacedRows(for: grades, among: allAdjustments, besides: rows)
                lines += grades.doubts.map {
                    assignments.count > 1 && !$0.text.contains(grades.name) ? $0.tagged(grades.name) : $0
                }
            }
            hold(lines, in: &grades)
            compare(&grades, adjustedBy: paths.adjustments, isPending: isPending)
            all.append(grades)
            lateHours = grades.lateHours
            if let path = paths.adjustments { unmatchedRows[path, default: []].append(grades.unmatchedRows) }
            let namesakes: [Assignment] = assignments.filter { $0.title == assignment.title }
            if let path = paths.matching, namesakes.contains(where: isChosen) {
                matchings[path]?.update(
                    assignment, sharesTitle: namesakes.count > 1, with: grades.match, of: submissions)
            }
        }
        all.sort { $0.assignment.key < $1.assignment.key }
        notes += folder.retirementNotices + overlaps + (download == nil ? folder.shardsWithoutRecords : [])
        for (path, users) in users.sorted(by: { $0.key < $1.key }) {
            notes += adjustments[path]?.notices(for: users, among: assignments) ?? []
            try check(unmatchedRows[path] ?? [], of: users)
        }
    }

    /// Reports lines about an assignment, and holds back what each of them doubts.
    private mutating func hold(_ lines: [Notice], in grades: inout AssignmentGrades) {
        notes += lines.filter { $0.doubt == nil } + grades.hold(confirmed.unsettled(lines))
    }

    /// Opens the grades that lack a fact, or whose adjustments are in doubt.
    /// - Returns: the premises of the adjustments, and the students for whom one of them no longer holds.
    private mutating func settle(_ grades: inout AssignmentGrades, adjustedBy path: String?, last: GradeList?)
        -> (premises: Premises, outdated: Set<String>)
    {
        var premises: Premises = last?.premises ?? Premises()
        let outdated: [String: String] = path.map { premises.check(grades, from: $0, last: last) } ?? [:]
        // A shard has no adjustments, so only the merge can tell.
        guard options.isWholeClass else { return (premises, []) }
        let settlement = Settlement(
            grades, behind: behind[grades.assignment.key] ?? [], outdated: outdated,
            punctual: grades.classRow.map { premises.students(coveredBy: $0, in: grades.listed, last: last) } ?? [],
            merge: "\(folder.mergeCommand) --assignment \(grades.assignment.key.shellQuoted)")
        hold((path.map(grades.slips) ?? []) + settlement.notices, in: &grades)
        grades.leaveLateHoursOpen(of: settlement.mayBeLate(among: grades.open))
        return (premises, Set(outdated.keys))
    }

    /// Settles an assignment's grades, and compares them with its last stored grade list.
    private mutating func compare(_ grades: inout AssignmentGrades, adjustedBy path: String?, isPending: Bool) {
        var last: GradeList? = folder.state.lists[grades.assignment.key]
        last?.apply(Renaming(to: grades.match.roster, from: folder.earlierRosters))
        let seeds: [Notice] = folder.seedWarnings(about: grades, isPending: isPending)
        hold(seeds, in: &grades)
        let (premises, outdated): (Premises, Set<String>) = settle(&grades, adjustedBy: path, last: last)
        let isRestored: Bool = last?.wasSuperseded == true
        var accepted: GradeList? = last
        if isRestored { accepted?.grades = [] }
        var list: GradeList = GradeList(grades)
        list.remember(last, besides: outdated)
        let (surprises, lines): ([Surprise], [Notice]) = Surprise.report(
            self.surprises(in: grades, as: list, since: accepted), in: grades,
            besides: folder.confirmations(of: options))
        if !lines.isEmpty {
            notes += grades.hold(lines)
            list = GradeList(grades)
            list.remember(last, besides: outdated)
        }
        list.premises = premises
        list.isPartial = options.isWholeClass ? nil : true
        list.losses = surprises.isEmpty ? nil : surprises
        list.doubtsSeeds = confirmed.unsettled(seeds).isEmpty ? nil : true
        lists[grades.assignment.key] = list
        changes[grades.assignment.key] = accepted.map {
            list.changes(since: $0, cause: isRestored ? "the assignment is no longer superseded" : nil)
        }
        let fallen: Int = changes[grades.assignment.key]?.count(where: \.falls) ?? 0
        guard fallen > 0, let tests = (last?.rules).map(grades.rules.testsSwitchedOff), !tests.isEmpty else { return }
        notes.add(
            .event,
            "\(counted(fallen, "grade")) of \(grades.name) fell because \(tests.joined(separator: " and ")) "
                + "no longer \(tests.count == 1 ? "earns" : "earn") points. "
                + "To lower nobody, make up each loss in \(Adjustments.fileName), with the kind points. Or keep "
                + "the test, and give its points to those who failed it.")
    }

    private mutating func surprises(in grades: AssignmentGrades, as list: GradeList, since last: GradeList?)
        -> [Surprise]
    {
        // A shard loses submissions to the others.
        guard let last, options.isWholeClass else { return [] }
        var all: [Surprise] = Surprise.all(in: grades, as: list, since: last)
        let hours: String = ScoreAdjuster.hoursInput
        for (index, own) in all.enumerated()
        where own.grade.inputs[hours] != list.grades.first(where: own.isOf)?.inputs[hours] {
            all[index].cause += newTimes[own.grade.student] ?? ""
        }
        for grade in list.grades where grades.rules.lateHours != nil && !grade.values.rows.isEmpty {
            for row in grade.rows(addedTo: last.grades.first { $0.student == grade.student })
            where row.kind != .points {
                newTimes[grade.student, default: ""] += ", after line \(row.line) of the adjustments for \(grades.name)"
            }
        }
        return all
    }

    var chosenGrades: [AssignmentGrades] { all.filter { isChosen($0.assignment) } }

    func isChosen(_ assignment: Assignment) -> Bool { chosen.contains { $0.key == assignment.key } }

    /// A line for each changed grade.
    func changeNotices(_ kind: Notice.Kind) -> [Notice] {
        all.flatMap { grades -> [Notice] in
            let own: [GradeList.Change] = changes[grades.assignment.key] ?? []
            let settled: Int = own.count(where: \.isOnlySettled)
            return own.filter { !$0.isOnlySettled }.map { Notice(kind, "\(grades.name) of \($0.student): \($0.text)") }
                + (settled == 0 ? [] : [Notice(.settled, "\(counted(settled, "open grade")) of \(grades.name)")])
        }
    }

    /// The folder's notices and `notes`, without duplicates.
    var generalNotices: [Notice] { (folder.notices.filter { $0.doubt == nil } + notes).distinct }

    // MARK: - Inputs

    private struct Input {
        let assignment: Assignment
        let submissions: [Submitted]
        let rules: CourseRules
        /// The lines about the rules.
        let notices: [Notice]
    }

    /// The instructor's files that apply to an assignment.
    private struct Files {
        var matching, adjustments: String?
        var notices: [Notice] = []
    }

    /// The assignments with their submissions and rules. Late hours are spent in the order of the deadlines.
    private mutating func inSpendingOrder(_ assignments: [Assignment], download: [Submitted]?) -> [Input] {
        let inputs: [Input] = assignments.map {
            let submissions: [Submitted] = submissions(of: $0, in: isChosen($0) ? download : nil)
            let (rules, notices): (CourseRules, [Notice]) = rules(of: $0, submissions)
            return Input(assignment: $0, submissions: submissions, rules: rules, notices: notices)
        }
        guard inputs.contains(where: { $0.rules.lateHours != nil }) else { return inputs }
        // Of two that overlap and are due together, the larger one comes first, and its hours cover the other.
        return inputs.map { input in
            (input, inputs.count { Set($0.assignment.parts).isStrictSuperset(of: input.assignment.parts) })
        }.sorted { $0.1 < $1.1 }.map(\.0).sorted { $0.rules.isDue(before: $1.rules.policy.deadline) }
    }

    /// The stored submissions, and those that a shard has yet to grade.
    private mutating func storedSubmissions(of assignment: Assignment) -> [Submitted] {
        let stored: [Submitted] = folder.records(of: assignment).map(Submitted.init)
        // A shard's own folder is not expected to hold the rest of the class.
        guard options.isWholeClass || folder.facts(of: assignment).hasRoster else { return stored }
        let (waiting, stale, warnings): ([Submitted], Set<String>, [Notice]) = folder.backlog(of: assignment)
        notes += warnings
        behind[assignment.key] = stale
        let names: Set<String> = Set(waiting.map(\.name))
        return (stored.filter { !names.contains($0.name) } + waiting).sorted { $0.name < $1.name }
    }

    private mutating func submissions(of assignment: Assignment, in download: [Submitted]?) -> [Submitted] {
        guard let download else { return storedSubmissions(of: assignment) }
        return download.map { submission in
            var submission = submission
            let record = folder.record(of: submission.name, in: assignment)
            if record?.basis?.submission == submission.source { submission.record = record }
            return submission
        }
    }

    private func files(of assignment: Assignment) throws -> Files {
        let facts: Facts = folder.facts(of: assignment)
        var files: Files = Files()
        guard facts.earlier == nil else { return files }
        func loss(of named: StoredPath?, _ name: String, copy: String) -> String {
            let original: String = named.flatMap { GradesFolder.isCopy($0.absolute) ? nil : $0.absolute } ?? name
            return "\(original) is gone, so its copy \(copy) applies"
        }
        if facts.roster != nil {
            let own: String? = folder.locate(own: MatchingFile.name)
            let new: String? = folder.path.isEmpty ? nil : "\(folder.path)/\(MatchingFile.name)"
            files.matching = try facts.matching.map(folder.locate) ?? own ?? new
            if let path = files.matching, GradesFolder.isCopy(path) {
                files.notices.add(.missing, loss(of: facts.matching, MatchingFile.name, copy: path))
            } else if let path = files.matching, let own = folder.ownFile(MatchingFile.name), isChosen(assignment),
                Disk.resolved(Array(own.utf8)) != Disk.resolved(Array(path.utf8))
            {
                files.notices.append(try UnusedInputs.matching(own, besides: path, of: assignment, in: folder))
            }
        }
        guard options.isWholeClass || !isChosen(assignment) else { return files }
        files.adjustments = try facts.adjustments.map(folder.locate) ?? folder.locate(own: Adjustments.fileName)
        guard let path = files.adjustments, GradesFolder.isCopy(path) else { return files }
        let text: String =
            "\(loss(of: facts.adjustments, Adjustments.fileName, copy: path)). Restore the file, or name it with "
            + "--adjustments. To drop its rows, leave only its header."
        // A folder that has moved away from the file keeps its grades, but new work may need newer rows.
        if facts.adjustments != nil, options.testOptions == nil || !isChosen(assignment) {
            files.notices.add(.missing, text)
        } else {
            let subject: String = "copy \(crc32(folder.contents(of: path) ?? Data()))"
            files.notices.add(.missing, text, holding: .export, confirmable: subject)
        }
        return files
    }

    private func readAdjustments(_ path: String, of assignments: [Assignment]) throws -> Adjustments {
        let names = options.names.filter { name in
            options.course.labs?.contains { LabName.part($0, isIn: name) || LabName.part(name, isIn: $0) } ?? true
                || name == TestName.puzzlePart || assignments.contains { $0.overlaps(name) }
        }
        let keys: [String] = (assignments + folder.retiredAssignments).map(\.key)
        return try Adjustments(path, data: folder.contents(of: path), names: names + keys, others: options.names)
    }

    /// The rules from the course file. If that file is missing or lacks the assignment, the stored rules apply until
    /// the assignment is graded again.
    private func rules(of assignment: Assignment, _ submissions: [Submitted]) -> (CourseRules, [Notice]) {
        let course = options.course
        let last = folder.state.lists[assignment.key]?.rules
        let cap = folder.facts(of: assignment).options[ClassOptions.capOption]?.first.flatMap { Int($0) }
        let rules = CourseRules(
            course, for: assignment, records: submissions.compactMap(\.record), cap: cap, last: last)
        let isInCourse = course.format != nil && assignment.parts.allSatisfy(course.includes)
        if let last, last != rules, !isInCourse, options.testOptions == nil || !isChosen(assignment) {
            let text: String = "no course file here has \(assignment.title), so it keeps its points and its deadline"
            return (last, [Notice(.note, text)])
        }
        var lines: [Notice] = rules.policy.warnings(for: assignment.title, lateHours: rules.lateHours, zone: rules.zone)
            .map { Notice(.check, $0, holding: .export, confirmable: $0) }
        if course.format == nil, last?.policy.deadline != nil {
            lines.add(
                .missing,
                "there is no course file here, so \(assignment.title) loses its deadline and late penalties. "
                    + "To keep them, restore \(Course.fileName).", holding: .export,
                confirmable: "no deadline for \(assignment.key)")
        }
        return (rules, lines)
    }

    // MARK: - Unused inputs

    /// Rejects a course-wide adjustment whose student is on no roster. Absence from only some rosters yields a notice,
    /// because students join and leave.
    /// - Parameter unmatchedRows: for each of `users`, the rows whose student is not on its roster.
    private mutating func check(_ unmatchedRows: [[Int: String]], of users: [Assignment]) throws {
        let unknown = (unmatchedRows.first ?? [:]).filter { row in unmatchedRows.allSatisfy { $0[row.key] != nil } }
        if all.allSatisfy({ $0.facts.earlier == nil }) {
            try Problem.check(unknown.sorted { $0.key < $1.key }.map(\.value))
        }
        for (assignment, rows) in zip(users, unmatchedRows) where isChosen(assignment) {
            notes += rows.sorted { $0.key < $1.key }.map { Notice(.unused, $0.value, in: assignment.title) }
        }
    }

    /// A note for each two assignments that grade the same part. One may be a checkpoint, or only a trial.
    private var overlaps: [Notice] {
        all.indices.flatMap { index in
            all[(index + 1)...].compactMap { second -> Notice? in
                let first: AssignmentGrades = all[index]
                let pair: [Assignment] = [first.assignment, second.assignment]
                let shared: [String] = pair[0].parts(sharedWith: pair[1])
                guard !shared.isEmpty else { return nil }
                let names: [String] = pair.map { pair[0].title == pair[1].title ? $0.key : $0.title }
                var effect: String = "each gives a grade"
                if [first, second].allSatisfy({ $0.rules.lateHours != nil && $0.rules.policy.deadline != nil }) {
                    effect +=
                        first.rules.isDue(with: second.rules)
                        ? ". They have one deadline, so late hours are spent once" : " and spends late hours"
                }
                return Notice(
                    .note,
                    "\(names[0]) and \(names[1]) both include \(shared.joined(separator: " and ")), and "
                        + "\(effect). If one was only a trial, set isWithdrawn to true in "
                        + "\(pair.map { folder.factsPath($0.key) }.joined(separator: " or ")), and run labs merge.")
            }
        }
    }

    /// The lines about stored results that do not follow today's course file, or differ from each other.
    private func notices(aboutResultsOf grades: AssignmentGrades, isPending: Bool) -> [Notice] {
        let (title, key): (String, String) = (grades.name, grades.assignment.key)
        let records = grades.records
        let start = "\(title) is from an earlier version, which did not store"
        var lines: [Notice] = []
        if let earlier = grades.facts.earlier {
            lines.add(
                .stale,
                "\(start) its \(earlier.needsRoster ? "roster" : "deadline"), so its results stay as they are. To "
                    + "apply changes, run labs merge with --assignment \(key) and the "
                    + "\(earlier.needsRoster ? "--roster" : "course file") of that time.")
        }
        guard !isPending else { return lines + options.skippedTests.map(Notice.init(aboutHiddenTests:)) }
        lines += grades.unrepeatedMoves
        if grades.maxima == [0], records.contains(where: { $0.usualPoints?.values.contains { $0 > 0 } == true }) {
            lines.add(
                .check, "\(Course.fileName) leaves \(title) no test with points, so every grade would be 0",
                holding: .export, confirmable: "no points in \(key)")
        }
        lines += TestSelection.warnings(about: grades, among: folder.assignments, options: options)
        if records.contains(where: { $0.usualPoints == nil }) {
            lines.add(
                .stale,
                "\(start) the tests' usual points, so a change of points applies only when you grade it again")
        } else if let sheet = records.first?.sheet, case let missing = grades.rules.testsMissing(from: sheet),
            !missing.isEmpty
        {
            lines.add(
                .stale, "\(title) lacks \(counted(missing.count, "test")) of the course, so grade it again",
                holding: .export, confirmable: "\(key) lacks \(missing.sorted())")
        }
        // The grades that an interrupted command has not reached are open anyway.
        let mixed: String = records.filter { behind[key]?.contains($0.sheet.name) != true && $0.sheet.isComplete }
            .mixedInputs.joined(separator: " and ")
        if !mixed.isEmpty {
            lines.add(
                .mixed, "the submissions of \(title) were not graded alike; they differ in \(mixed). Grade them again.",
                holding: .export, confirmable: "\(key) \(mixed)")
        }
        return lines
    }
}
