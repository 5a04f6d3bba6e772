import GradePolicy

/// The submissions of students who have left an assignment's roster, and what that means for the others.
struct Departures {
    private var dropped: Roster = Roster([])
    private var matches: [String: [Matcher.Match]] = [:]
    /// The submissions that now count for nobody, with their authors.
    private var orphans: [(submission: String, author: Roster.Student)] = []
    /// The former students for whom each submission counted, by its name.
    private(set) var members: [String: Roster] = [:]

    init() {}

    init(_ students: [Roster.Student], among all: [Submitted], title: String) {
        guard !students.isEmpty else { return }
        dropped = Roster(students)
        matches = Matcher(dropped, authors: all.map(\.author), title: title).matches(of: all)
    }

    /// Any candidate will do, because a student who had two names is there twice.
    func author(of submission: String, at position: Int) -> Roster.Student? {
        matches[submission]?.dropFirst(position).first?.candidates.first.map { dropped.students[$0] }
    }

    /// - Parameters:
    ///   - teams: the teams with which it is shared.
    ///   - isUnknown: whether it fits nobody on the roster, and the instructor has not corrected that.
    mutating func add(_ submission: String, teams: [String], isUnknown: Bool) {
        let rows: [Int] = (matches[submission] ?? []).flatMap(\.candidates) + teams.flatMap { dropped.team($0).members }
        if !rows.isEmpty { members[submission] = Roster(rows.map { dropped.students[$0] }) }
        if isUnknown, let author = author(of: submission, at: 0) { orphans.append((submission, author)) }
    }

    /// A line for each loss of grades that the instructor must confirm or undo.
    func questions(about match: RosterMatch, sharesWithTeams: Bool) -> [Notice] {
        let count: Int = Set(orphans.map(\.author.shown)).count
        let others: Int = Set(match.submissions.values.joined().map(\.name)).count
        // Few students leave after they have submitted, so this is more likely the roster of one section.
        if count > 1, count * 10 > count + others {
            return [
                Notice(
                    .undecided,
                    "\(match.roster.path) lacks \(count) students who submitted. Unless they have left, pass the whole "
                        + "class's --roster.", holding: .export,
                    confirmable: "\(orphans.map(\.author.shown).sorted()) have left")
            ]
        }
        return orphans.compactMap { submission, author in
            guard sharesWithTeams, let team = author.value(.team) else { return nil }
            let rest: [Int] = match.roster.team(team).members.filter { match.submissions[$0] == nil }
            guard !rest.isEmpty else { return nil }
            return Notice(
                .undecided,
                "\(author.shown) has left, so \(submission.debugDescription) no longer counts for "
                    + "\(match.roster.shown(rest)). Give it to \(team) or to nobody in \(MatchingFile.name).",
                holding: .grades(of: rest, in: match.roster), confirmable: nil)
        }
    }
}
