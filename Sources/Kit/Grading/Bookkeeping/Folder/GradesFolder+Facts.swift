import CourseFile
import Foundation
import GradePolicy
import Grading

extension GradesFolder {
    /// The stored settings of an assignment. A new assignment inherits the instructor's files from the previous one,
    /// because a file often serves a whole term.
    func facts(of assignment: Assignment) -> Facts {
        if let own = facts[assignment.key] { return own }
        let last = storedAssignments.filter { facts[$0.key] != nil }.max { lastChecked($0) < lastChecked($1) }
        let earlier = last.flatMap { facts[$0.key] }
        return Facts(matching: earlier?.matching, adjustments: earlier?.adjustments)
    }

    /// The roster with which an assignment was graded.
    package func roster(of assignment: Assignment) throws -> Roster? {
        try facts(of: assignment).students()
    }

    /// The stored test options of an assignment, except those in `given`.
    package func testOptions(of assignment: Assignment, besides given: [String]) throws -> [String: [String]] {
        let facts = facts(of: assignment)
        let paths = try facts.paths.filter { !given.contains($0.key) }
            .mapValues { try $0.map { try $0.resolved(from: path) } }
        return facts.options.filter { !given.contains($0.key) }.merging(paths, uniquingKeysWith: +)
    }

    /// Applies a command's options to the facts of the chosen assignments, in memory only.
    /// - Throws: `Problem` if the options do not fit these assignments.
    package func adopt(_ options: ClassOptions, for chosen: [Assignment]) throws {
        // A Moodle worksheet, a named column and an archive of feedback each belong to one assignment.
        if chosen.count > 1,
            options.roster?.system == .moodle || options.column != nil || options.writesFeedbackArchive
                || options.resetsTimes
        {
            throw Problem(
                "the grades are of several assignments: pass --assignment with "
                    + "\(chosen.map(\.key).joined(separator: " or ")).")
        }
        for assignment in chosen { facts[assignment.key] = try adopting(options, for: assignment, of: chosen.count) }
        state.roster = options.roster?.table ?? state.roster
        try storeConfirmedTests(of: options, in: chosen)
    }

    private func adopting(_ options: ClassOptions, for assignment: Assignment, of count: Int) throws -> Facts {
        var facts = facts(of: assignment)
        // A later export may be another assignment's, whose groups mean nothing here.
        let shares: Bool = options.sharesWithTeams || !facts.hasRoster && options.roster?.sharesWithTeams == true
        facts.download = options.download?.table ?? facts.download
        try adoptRoster(of: options, into: &facts, of: assignment, isAlone: count == 1)
        if facts.teams == nil, facts.download != nil { facts.teams = try facts.students().flatMap(Teams.init) }
        if let list = options.download, let roster = try facts.students() {
            for member in list.students where member.team != nil && roster.row(of: member) == nil {
                notices.add(
                    .unknown,
                    "\(member.shown), who is in a group in \(list.path). If a login in the column GitHub is wrong, "
                        + "correct it, and run labs merge with --roster, --teams and --assignment \(assignment.key).")
            }
        }
        // Discard the legacy grades once they can be recomputed. Late penalties, which are the steps without a reason,
        // need the course file for that.
        if let earlier = facts.earlier, !earlier.needsRoster,
            options.course.format != nil
                || earlier.outcomes.values.joined().flatMap(\.steps).allSatisfy({ $0.reason != nil })
        {
            facts.earlier = nil
        }
        let given = [
            ("--roster-column", options.column != nil), ("--matching", options.matching != nil),
            ("--teams", options.sharesWithTeams), ("--overwrite", options.overwrites),
            ("--reset-times", options.resetsTimes),
            ("--feedback-archive", options.writesFeedbackArchive && facts.earlier != nil),
        ]
        if options.roster == nil, facts.roster == nil, let option = given.first(where: \.1)?.0 {
            throw Problem("\(option) needs --roster FILE.")
        }
        let hasTeams: Bool = try facts.students(passed: options.roster)?.kinds.contains(.team) == true
        if options.sharesWithTeams, !hasTeams, let roster = try options.roster ?? roster(of: assignment),
            !roster.kinds.contains(.team)
        {
            throw Problem("--teams needs a column Team in \(roster.path): add one.")
        }
        noteOptions(keptIn: facts, of: assignment, despite: options)
        if options.resetsTimes { facts.times = nil }
        func stored(_ file: String) -> StoredPath { StoredPath(file, from: path) }
        facts.column = options.column ?? facts.column
        facts.sharesWithTeams = shares && hasTeams || facts.sharesWithTeams == true
        facts.matching = options.matching.map(stored) ?? facts.matching
        facts.adjustments = options.adjustments.map(stored) ?? facts.adjustments
        if let values = options.testOptions {
            facts.selection = TestSelection(options)
            facts.requestedParts = target?.requestedParts
            facts.command = target?.command
            facts.isWithdrawn = false
            facts.options = values.filter { !ClassOptions.pathOptions.contains($0.key) }
            facts.paths = values.filter { ClassOptions.pathOptions.contains($0.key) }.mapValues { $0.map(stored) }
        }
        return facts
    }

    private func adoptRoster(
        of options: ClassOptions, into facts: inout Facts, of assignment: Assignment, isAlone: Bool
    )
        throws
    {
        // If an earlier download's list was the roster, this download's list takes its place.
        let isOldList: Bool =
            facts.roster.map { Set($0.titles).isSuperset(of: ["repository", "submissiontimestamp"]) } == true
        guard let new = options.roster?.joined(with: facts.download) ?? (isOldList ? options.download : nil) else {
            return
        }
        // Times differ between assignments, so a command for several assignments keeps their stored rosters.
        if isAlone || !facts.hasRoster {
            facts.setRoster(new.table)
            facts.earlier = nil
        } else if let old = facts.roster, try new.hasNews(since: Roster(old)) {
            facts.addJoiners(from: new)
            notices.add(
                .note,
                "\(assignment.title) keeps the roster with which it was graded. To replace it, pass "
                    + "--assignment \(assignment.key) with this --roster")
        }
        if options.sharesWithTeams, options.namesAssignment, new.kinds.contains(.team) {
            facts.teams = facts.roster == new.table ? nil : Teams(of: new)
        } else if facts.teams != nil || facts.roster != new.table,
            let moved = facts.currentTeams?.differences(from: new), let first = moved.first
        {
            let others: String = moved.count > 1 ? " and \(counted(moved.count - 1, "other student"))" : ""
            notices.add(
                .note,
                "\(assignment.title) keeps its teams, although the new roster has another for "
                    + "\(new.shown([first]))\(others). If that roster is right for \(assignment.title), pass it to "
                    + "labs merge with --teams and --assignment \(assignment.key)")
        }
    }

    /// Reports the stored options that still apply, so that one passed by mistake does not go unnoticed.
    private func noteOptions(keptIn kept: Facts, of assignment: Assignment, despite options: ClassOptions) {
        if kept.sharesWithTeams == true, !options.sharesWithTeams, kept.roster?.titles.contains("repository") != true {
            notices.add(
                .note,
                "\(assignment.title) keeps --teams. To drop it, set sharesWithTeams to false in "
                    + factsPath(assignment.key))
        }
        if let column = kept.column, options.column == nil {
            notices.add(.note, "\(assignment.title) keeps --roster-column \(column.debugDescription)")
        }
        let files = [(kept.matching, options.matching), (kept.adjustments, options.adjustments)]
        for case (let file?, nil) in files where facts[assignment.key] == nil {
            notices.add(.note, "\(assignment.title) uses \(file.absolute), like the last assignment")
        }
    }

    // MARK: - The instructor's files

    /// The path of a file in this folder; nil if it does not exist.
    func ownFile(_ name: String) -> String? {
        !path.isEmpty && FileManager.default.fileExists(atPath: "\(path)/\(name)") ? "\(path)/\(name)" : nil
    }

    /// The file's current path. If the file is missing, this is the folder's copy, so that no grade changes.
    func locate(_ file: StoredPath) throws -> String {
        let place = try file.resolved(from: path)
        return FileManager.default.fileExists(atPath: place) ? place : ownFile(Self.copy(of: file)) ?? place
    }

    /// Like `locate(_:)`, for a file inside this folder; nil if it never existed.
    func locate(own name: String) -> String? { ownFile(name) ?? ownFile(Self.copy(ofOwn: name)) }

    /// Whether a path is that of the copy which this or another folder keeps of a file.
    static func isCopy(_ path: String) -> Bool { path.contains("/\(copy(ofOwn: ""))") }

    func keepCopies(of facts: Facts) throws {
        for name in [MatchingFile.name, Adjustments.fileName] {
            guard let data = FileManager.default.contents(atPath: "\(path)/\(name)") else { continue }
            try Self.write(data, to: "\(path)/\(Self.copy(ofOwn: name))")
        }
        for file in [facts.matching, facts.adjustments].compactMap(\.self) where facts.earlier == nil {
            guard let data = FileManager.default.contents(atPath: try file.resolved(from: path)) else { continue }
            try Self.write(data, to: "\(path)/\(Self.copy(of: file))")
        }
    }

    static func copy(ofOwn name: String) -> String { "history/copies/\(name)" }

    private static func copy(of file: StoredPath) -> String {
        "history/copies/\(String(crc32(file.absolute.utf8), radix: 16)).csv"
    }
}
