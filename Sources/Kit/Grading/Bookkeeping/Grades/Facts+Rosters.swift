import Grading

/// Keeps an assignment's teams, and the students who have left or joined, when its roster changes.
extension Facts {
    var hasRoster: Bool { earlier?.needsRoster ?? (roster != nil) }

    var allRosters: [CSVTable] { [roster, joiners].compactMap(\.self) + (formerRosters ?? []) }

    /// Nil if there are none.
    var currentTeams: Teams? { teams ?? roster.flatMap { try? Roster($0) }.flatMap(Teams.init) }

    /// The roster, with the assignment's own teams.
    /// - Parameter passed: the command's roster, which need not be read again.
    func students(passed: Roster? = nil) throws -> Roster? {
        let read: Roster? = try roster == passed?.table ? passed : roster.map(Roster.init)
        return read.map { $0.joined(with: download) }.map { teams?.applied(to: $0) ?? $0 }
    }

    /// Adds the students who joined later, if they have submitted or an adjustment of this assignment names them.
    func admittingJoiners(to roster: Roster, of assignment: Assignment, _ all: [Submitted], _ file: Adjustments?)
        -> Roster
    {
        guard let later = try? joiners.map(Roster.init) else { return roster }
        func matches(in roster: Roster) -> [String: [Matcher.Match]] {
            Matcher(roster, authors: all.map(\.author), title: assignment.title).matches(of: all)
        }
        let own: [String: [Matcher.Match]] = matches(in: roster)
        let authors: [Int] = matches(in: later).filter { own[$0.key]?.allSatisfy { $0.status == .unknown } == true }
            .values.joined().flatMap(\.students)
        let named: [Int] = (file?.rows ?? []).filter { $0.assignment.map(assignment.isCalled) == true }.map(\.student)
            .filter { roster.candidates(for: $0).isEmpty }.flatMap(later.candidates)
        var result: Roster = roster
        for index in Set(authors + named).sorted() { result.add(later.students[index]) }
        return result
    }

    /// The students of earlier rosters whom this one lacks.
    func dropped(from roster: Roster) -> [Roster.Student] {
        let former: Roster = Roster((formerRosters ?? []).flatMap(\.students).filter(roster.lacks))
        return (teams?.applied(to: former) ?? former).students
    }

    /// Sets the roster, and remembers the students who are only on the earlier ones or on `others`.
    mutating func setRoster(_ new: CSVTable?, remembering others: [CSVTable] = []) {
        let earlier: [CSVTable] = (allRosters + others).filter { $0 != new && (new != roster || $0 != joiners) }
        if new != roster, let read = try? new.map(Roster.init) {
            (teams, joiners) = (currentTeams, nil)
            teams?.follow(to: read)
        }
        roster = new
        guard !earlier.isEmpty else { return }
        var seen: Set<Set<String>> = Set(new?.students.map(\.identity) ?? [])
        let former: [CSVTable] = earlier.compactMap { try? Roster($0) }.compactMap { old in
            old.table?.keeping(Set(old.students.filter { seen.insert($0.identity).inserted }.map(\.cells)))
        }.filter { !$0.rows.isEmpty }
        formerRosters = former.isEmpty ? nil : former
    }

    /// Remembers the students of a later roster who have never been on this one.
    mutating func addJoiners(from later: Roster) {
        // Moodle numbers the participants anew for each assignment.
        guard let roster, let own = try? Roster(roster), own.system == later.system, own.system != .moodle else {
            return
        }
        let known: Roster = Roster(allRosters.flatMap(\.students))
        // Their teams, repositories and times are those of a later assignment.
        let sources: [Int?] = own.titles.indices.map { own.isOfAssignment($0) ? nil : later.index(of: own.titles[$0]) }
        let new: [CSV.Row] = later.students.filter(known.lacks).map { student in
            CSV.Row(line: 0, cells: sources.map { $0.map { student.cells[$0] } ?? "" })
        }
        if !new.isEmpty { joiners = roster.replacing(header: roster.header, rows: (joiners?.rows ?? []) + new) }
    }
}
