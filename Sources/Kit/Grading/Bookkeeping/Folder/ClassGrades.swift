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
    /// A notice for each input that is unused or missing.
    private(set) var notes: [Notice] = []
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
        let assignments = (folder.assignments.filter { !isChosen($0) } + chosen).sorted { $0.key < $1.key }
        var adjustments: [String: Adjustments] = [:]
        var users: [String: [Assignment]] = [:]
        var unmatchedRows: [String: [[Int: String]]] = [:]
        let known: KnownStudents = KnownStudents(
            folder.facts.sorted { $0.key < $1.key }.flatMap(\.value.allRosters), latest: folder.state.roster)
        for (assignment, submissions, rules) in inSpendingOrder(assignments, download: download) {
            let facts = folder.facts(of: assignment)
            let paths = try paths(of: assignment, facts)
            if let path = paths.matching, matchings[path] == nil {
                matchings[path] = try MatchingFile(path, data: folder.contents(of: path))
            }
            if let path = paths.adjustments, adjustments[path] == nil {
                adjustments[path] = try readAdjustments(path, of: assignments)
            }
            for path in [paths.matching, paths.adjustments].compactMap(\.self) {
                users[path, default: []].append(assignment)
            }
            var grades = try AssignmentGrades(
                assignment, name: folder.name(of: assignment), facts: facts,
                roster: facts.students(passed: options.roster),
                submissions: submissions, rules: rules, known: known,
                matching: paths.matching.flatMap { matchings[$0] },
                adjustments: paths.adjustments.flatMap { adjustments[$0] }, lateHours: lateHours)
            compare(&grades, adjustedBy: paths.adjustments)
            all.append(grades)
            lateHours = grades.lateHours
            if let path = paths.adjustments { unmatchedRows[path, default: []].append(grades.unmatchedRows) }
            let namesakes: [Assignment] = assignments.filter { $0.title == assignment.title }
            if let path = paths.matching, namesakes.contains(where: isChosen) {
                matchings[path]?.update(
                    assignment, sharesTitle: namesakes.count > 1, with: grades.match, of: submissions)
            }
            noteWhatIsMissing(in: grades, isPending: download != nil && isChosen(assignment))
        }
        all.sort { $0.assignment.key < $1.assignment.key }
        notes += folder.retirementNotices + overlaps + (download == nil ? folder.shardsWithoutRecords : [])

        notes += lateHours.notes + uncountedLateHours + unusedHiddenPoints + unreadAdjustments(besides: users.keys)
        for (path, users) in users.sorted(by: { $0.key < $1.key }) {
            notes += adjustments[path]?.notices(for: users, among: assignments) ?? []
            notes += matchings[path]?.unused(by: assignments) ?? []
            try check(unmatchedRows[path] ?? [], of: users)
        }
    }

    /// Finds an assignment's open grades.
    /// - Returns: the premises of its adjustments.
    private mutating func settle(_ grades: inout AssignmentGrades, adjustedBy path: String?, last: GradeList?)
        -> Premises
    {
        var premises: Premises = last?.premises ?? Premises()
        let (warnings, outdated): ([Notice], [String: String]) =
            path.map { premises.check(grades, from: $0, last: last) } ?? ([], [:])
        notes += warnings + (path.map(grades.slips) ?? [])
        // A shard has no adjustments, so only the merge can tell.
        guard options.isWholeClass else { return premises }
        let settlement = Settlement(
            grades, behind: behind[grades.assignment.key] ?? [], outdated: outdated,
            punctual: grades.classRow.map { premises.students(coveredBy: $0, in: grades.listed, last: last) } ?? [],
            merge: "\(folder.mergeCommand) --assignment \(grades.assignment.key.shellQuoted)")
        notes += grades.apply(settlement)
        return premises
    }

    /// Compares an assignment's grades with its last stored grade list.
    private mutating func compare(_ grades: inout AssignmentGrades, adjustedBy path: String?) {
        var last: GradeList? = folder.state.lists[grades.assignment.key]
        last?.apply(Renaming(to: grades.match.roster, from: folder.earlierRosters))
        let premises: Premises = settle(&grades, adjustedBy: path, last: last)
        var list: GradeList = GradeList(grades)
        list.premises = premises
        list.remember(last)
        list.isPartial = options.isWholeClass ? nil : true
        let isRestored: Bool = last?.wasSuperseded == true
        if isRestored { last?.grades = [] }
        changes[grades.assignment.key] = last.map {
            list.changes(since: $0, cause: isRestored ? "the assignment is no longer superseded" : nil)
        }
        let surprises: [Surprise] = surprises(in: grades, as: list, since: last)
        list.losses = surprises.isEmpty || !list.hasRoster ? nil : surprises
        lists[grades.assignment.key] = list
        notes += grades.questions
        // A hand-made gradebook has every assignment's column.
        let isRelevant: Bool =
            isChosen(grades.assignment) || grades.match.roster.system == .plain
            || changes[grades.assignment.key]?.isEmpty == false
        if isRelevant, grades.questions.isEmpty { notes += Surprise.report(surprises, in: grades) }
        let fallen: Int = changes[grades.assignment.key]?.count(where: \.falls) ?? 0
        guard fallen > 0, let tests = (last?.rules).map(grades.rules.testsSwitchedOff), !tests.isEmpty else { return }
        notes.add(
            .check,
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
        var history: RosterHistory? = folder.state.exports.rosters
        let isFresh: Bool = last.losses != nil && options.roster.flatMap { history?.add($0) }?.isFresh == true
        var all: [Surprise] = Surprise.all(in: grades, as: list, since: last, gradebook: isFresh ? options.roster : nil)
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
    var generalNotices: [Notice] { (folder.notices + notes).distinct }

    // MARK: - Inputs

    /// The assignments with their submissions and rules. Late hours are spent in the order of the deadlines.
    private mutating func inSpendingOrder(_ assignments: [Assignment], download: [Submitted]?)
        -> [(assignment: Assignment, submissions: [Submitted], rules: CourseRules)]
    {
        let inputs: [(assignment: Assignment, submissions: [Submitted], rules: CourseRules)] = assignments.map {
            let submissions: [Submitted] = submissions(of: $0, in: isChosen($0) ? download : nil)
            return ($0, submissions, rules(of: $0, submissions))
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

    private mutating func paths(of assignment: Assignment, _ facts: Facts) throws
        -> (matching: String?, adjustments: String?)
    {
        guard facts.earlier == nil else { return (nil, nil) }
        func file(_ named: StoredPath?, _ name: String) throws -> String? {
            guard let path = try named.map(folder.locate) else { return folder.locate(own: name) }
            if let own = folder.ownFile(name), isChosen(assignment),
                Disk.resolved(Array(own.utf8)) != Disk.resolved(Array(path.utf8))
            {
                notes.add(.unused, "\(own), because \(assignment.title) uses \(path)")
            }
            return path
        }
        let new = folder.path.isEmpty ? nil : "\(folder.path)/\(MatchingFile.name)"
        return (
            facts.roster == nil ? nil : try file(facts.matching, MatchingFile.name) ?? new,
            !options.isWholeClass && isChosen(assignment) ? nil : try file(facts.adjustments, Adjustments.fileName)
        )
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
    private mutating func rules(of assignment: Assignment, _ submissions: [Submitted]) -> CourseRules {
        let course = options.course
        let last = folder.state.lists[assignment.key]?.rules
        let cap = folder.facts(of: assignment).options[ClassOptions.capOption]?.first.flatMap { Int($0) }
        let rules = CourseRules(
            course, for: assignment, records: submissions.compactMap(\.record), cap: cap, last: last)
        let isInCourse = course.format != nil && assignment.parts.allSatisfy(course.includes)
        if let last, last != rules, !isInCourse, options.testOptions == nil || !isChosen(assignment) {
            notes.add(.note, "no course file here has \(assignment.title), so it keeps its points and its deadline")
            return last
        }
        if course.format == nil, last?.policy.deadline != nil {
            notes.add(
                .missing,
                "there is no course file here, so \(assignment.title) loses its deadline and late penalties. "
                    + "To keep them, restore \(Course.fileName) and repeat this command.")
        }
        let others = course.latePolicies.filter { assignment.overlaps($0.key) && $0.value.deadline != nil }.keys
            .filter { !assignment.sections.contains($0) }.sorted().joined(separator: " and ")
        if !others.isEmpty, isChosen(assignment) {
            let (kind, problem): (Notice.Kind, String) =
                rules.policy.deadline == nil
                ? (.noDeadline, "one for \(others), but not for \(assignment.title)")
                : (.unused, "a deadline for \(others), but that of \(assignment.title) applies")
            notes.add(kind, "\(Course.fileName) has \(problem). Grade them separately to apply it.")
        }
        notes += rules.policy.warnings(for: assignment.title, lateHours: rules.lateHours, zone: rules.zone)
            .map { Notice(.check, "\($0)") }
        return rules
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

    /// A warning for each line below `[hidden points]` that fits no stored test, or several. `labs grade` checks these
    /// lines against the tests themselves.
    private var unusedHiddenPoints: [Notice] {
        guard options.testOptions == nil, !options.course.absentTests.isEmpty else { return [] }
        let tests: [[TestName]] = all.map(\.records.testNames)
        return options.course.absentTests.compactMap { line in
            let keys: [Set<String>] = tests.map(line.keys)
            if let several = keys.first(where: { $0.count > 1 }) {
                return Notice(
                    .unused,
                    "several parts have a hidden test \(line.name). Write "
                        + "\(several.sorted().joined(separator: " or ")) in \(Course.fileName).")
            }
            guard keys.allSatisfy(\.isEmpty), line.folder(among: tests.flatMap(\.self)) == nil else { return nil }
            let names: [String] = tests.joined().map { line.name.contains("/") ? $0.key : String($0.method) }
            return Notice(
                .unused,
                "\(Course.fileName) names the hidden test \(line.name), which no stored grade has."
                    + "\(names.suggestion(for: line.name)) If it is new, grade its assignment again.")
        }
    }

    /// A warning for each file in the folder that looks like the adjustments file, but is not read.
    private func unreadAdjustments(besides used: some Sequence<String>) -> [Notice] {
        let files: FileManager = .default
        let names: [String] = (try? files.contentsOfDirectory(atPath: folder.path)) ?? []
        return names.sorted().filter { name in
            name != Adjustments.fileName && name.lowercased().hasPrefix("adjustment") && !name.hasSuffix("~")
                && !used.contains { files.contentsEqual(atPath: $0, andPath: "\(folder.path)/\(name)") }
        }.map {
            Notice(
                .check,
                "\(folder.path)/\($0) is not read. To apply it, save it as \(Adjustments.fileName), or pass it with "
                    + "--adjustments.")
        }
    }

    /// A warning for each two assignments that grade the same part. One may be a checkpoint, or only a trial.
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
                    .check,
                    "\(names[0]) and \(names[1]) both include \(shared.joined(separator: " and ")), and "
                        + "\(effect). If one was only a trial, set isWithdrawn to true in "
                        + "\(pair.map { folder.factsPath($0.key) }.joined(separator: " or ")), and run labs merge.")
            }
        }
    }

    /// A warning for each earlier deadline whose grades are not in this folder.
    private var uncountedLateHours: [Notice] {
        guard options.isWholeClass, !folder.path.isEmpty else { return [] }
        return options.course.latePolicies.sorted { $0.key < $1.key }.compactMap { name, policy in
            guard let deadline = policy.deadline, !all.contains(where: { $0.assignment.overlaps(name) }),
                let later = chosenGrades.first(where: {
                    $0.rules.lateHours != nil && $0.rules.policy.deadline ?? deadline != deadline
                        && !$0.rules.isDue(before: deadline)
                })
            else { return nil }
            return Notice(
                .check,
                "\(name) is due before \(later.assignment.title), but \(folder.path) has no grades of it, so "
                    + "its late hours are not counted. Grade or merge it into this folder.")
        }
    }

    private mutating func noteWhatIsMissing(in grades: AssignmentGrades, isPending: Bool) {
        let title = grades.name
        let records = grades.records
        let start = "\(title) is from an earlier version, which did not store"
        if let earlier = grades.facts.earlier {
            notes.add(
                .stale,
                "\(start) its \(earlier.needsRoster ? "roster" : "deadline"), so its results stay as they are. To "
                    + "apply changes, run labs merge with --assignment \(grades.assignment.key) and the "
                    + "\(earlier.needsRoster ? "--roster" : "course file") of that time.")
        }
        if isChosen(grades.assignment) { notes += folder.seedWarnings(about: grades, isPending: isPending) }
        guard !isPending else { return }
        if isChosen(grades.assignment) { notes += grades.unrepeatedMoves }
        notes += TestSelection.warnings(about: grades, among: folder.assignments, options: options)
        if records.contains(where: { $0.usualPoints == nil }) {
            notes.add(
                .stale,
                "\(start) the tests' usual points, so a change of points applies only when you grade it again")
        } else if let sheet = records.first?.sheet, case let missing = grades.rules.testsMissing(from: sheet),
            !missing.isEmpty
        {
            notes.add(.stale, "\(title) lacks \(counted(missing.count, "test")) of the course, so grade it again")
        }
    }
}
