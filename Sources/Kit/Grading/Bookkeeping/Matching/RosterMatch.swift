import GradePolicy
import Grading

/// Which submissions count for which student.
struct RosterMatch {
    let roster: Roster
    /// For each student's index in the roster, the submissions that count. Several count if their order is unknown.
    private(set) var submissions: [Int: [Submitted]] = [:]
    /// For each student with several submissions, all of them, oldest first if their order is known.
    private(set) var attempts: [Int: [Submitted]] = [:]
    /// The evidence for each submission, before the instructor's corrections.
    private(set) var matches: [String: [Matcher.Match]] = [:]
    /// The students who handed in each submission, without their teammates.
    private(set) var authors: [String: [Int]] = [:]
    /// Why a submission counts for nobody, by its name. One whose author is not known has no entry.
    private(set) var exclusions: [String: String] = [:]
    /// Warnings for the instructor.
    private(set) var report: [Notice] = []
    private(set) var departures: Departures = Departures()
    /// The possible authors of the submissions whose match is in doubt.
    private var doubted: Set<Int> = []

    var summary: String { "\(roster.share(of: submissions.keys)) on the roster have a submission" }

    /// - Parameters:
    ///   - corrections: the students that the instructor named for some submissions.
    ///   - sharesWithTeams: whether a student's submission also counts for the rest of the team.
    ///   - dropped: the students who were on an earlier roster of this assignment only.
    ///   - acceptsNames: whether the instructor has accepted the matches by a name or by words.
    init(
        _ roster: Roster, _ all: [Submitted], title: String, corrections: [String: [Int]], sharesWithTeams: Bool,
        dropped: [Roster.Student], acceptsNames: Bool
    ) {
        self.roster = roster
        let matcher = Matcher(roster, authors: all.map(\.author), title: title)
        matches = matcher.matches(of: all)
        doubtNamesakes(among: all.filter { corrections[$0.name] == nil })
        var found: [Int: [Submitted]] = [:]
        departures = Departures(dropped, among: all, title: title)
        var lines: [Matcher.Match.Status: [Line]] = [:]
        for submission in all {
            let corrected = corrections[submission.name].map {
                [Matcher.Match(status: .corrected, candidates: $0, evidence: "")]
            }
            let own = corrected ?? matches[submission.name] ?? []
            var students = own.flatMap(\.students)
            authors[submission.name] = students
            if corrected != nil, students.isEmpty { exclusions[submission.name] = "the instructor has set it aside" }
            if sharesWithTeams, corrected == nil {
                let all = Set(students + students.flatMap(teammates)).sorted()
                if all.count > Set(students).count {
                    lines[.team, default: []].append(
                        ("\(submission.name.debugDescription) counts for \(roster.shown(all))", all))
                }
                students = all
            }
            for student in Set(students) { found[student, default: []].append(submission) }
            departures.add(
                submission.name, teams: sharesWithTeams ? students.compactMap { roster.students[$0].value(.team) } : [],
                isUnknown: own.allSatisfy { $0.status == .unknown })
            for (position, match) in own.enumerated() where match.status != .matched {
                if match.status == .unknown, let author = departures.author(of: submission.name, at: position) {
                    report.add(
                        .dropped,
                        "\(author.shown) is no longer on the roster, and gets no grade for "
                            + submission.name.debugDescription)
                    continue
                }
                let affected: [Int] = match.candidates + (sharesWithTeams ? match.candidates.flatMap(teammates) : [])
                lines[match.status, default: []].append(
                    (text(for: match, of: submission.name, isOneOf: own.count), affected))
                if match.students.isEmpty { doubted.formUnion(match.candidates) }
            }
        }
        // Brightspace's downloads have no ID that a roster has, so the instructor cannot improve such a match.
        let hasOnlyNames: Bool = all.allSatisfy {
            $0.author.system == .brightspace || matches[$0.name]?.contains { $0.status == .byName } != true
        }
        for (status, own) in lines {
            // Summarise routine matches when there are many, so that they do not bury the ones that need attention.
            let isRoutine = [.byName, .byWords, .team].contains(status) && own.count > 10
            let shown: [Line] =
                isRoutine ? [("\(own.count) submissions; see \(MatchingFile.name)", own.flatMap(\.students))] : own
            let isAccepted: Bool = acceptsNames || status == .byName && hasOnlyNames
            report += shown.compactMap { notice(status, $0, isAccepted: isAccepted, title: title) }
        }
        if roster.kinds.contains(.repository), lines[.byWords] != nil,
            all.allSatisfy({ roster.find($0.name, as: [.repository]).isEmpty })
        {
            // An assignment keeps its teams' repositories, so they need not be this roster's.
            let text: String =
                roster.kinds.contains(.team)
                ? "no submission is a repository of the teams of \(title). If they came from another assignment's "
                    + "export, pass the right one to labs merge with --teams, --assignment and --reset-times."
                : "no submission is a repository of \(roster.path), which may be another assignment's export."
            report.add(.check, text, holding: .export, confirmable: "other repositories")
        }
        choose(among: found)
        report.sort()
        if found.isEmpty, !all.isEmpty, corrections.isEmpty {
            let cause: String = matcher.likelyCause(authors: all.map(\.author))
            report.add(.nobodyMatches, cause, holding: .export, confirmable: "nobody")
        }
    }

    /// What is said about a match, and the students whose grades depend on it.
    private typealias Line = (text: String, students: [Int])

    private func notice(_ status: Matcher.Match.Status, _ line: Line, isAccepted: Bool, title: String) -> Notice? {
        let hold: Doubt.Hold = .grades(of: line.students, in: roster)
        switch status {
        case .matched: return nil
        case .team: return Notice(.team, line.text)
        case .corrected: return Notice(.corrected, line.text)
        case .unknown: return Notice(.unknown, line.text)
        case .ambiguous, .conflict:
            return Notice(
                status == .ambiguous ? .ambiguous : .conflict,
                "\(line.text.hasSuffix(".") ? line.text : line.text + ".") Name its student in \(MatchingFile.name).",
                holding: hold, confirmable: nil)
        case .byName, .byWords:
            guard !isAccepted else { return Notice(.note, "\(status.rawValue): \(line.text)") }
            return Notice(
                status == .byName ? .byName : .byWords,
                "\(line.text). Correct \(MatchingFile.name), or accept all such matches with the "
                    + "\(Adjustments.fileName) row \(Adjustments.rowAcceptingNames(in: title)).", holding: hold,
                confirmable: nil)
        }
    }

    /// Without a roster, each author that the download names is a student, and is shown by the last attempt.
    init(withoutRoster all: [Submitted]) {
        var students: [Roster.Student] = []
        var indices: [String: Int] = [:]
        var found: [Int: [Submitted]] = [:]
        for submission in all {
            for keys in submission.author.students {
                let identity = keys.first.map { "\($0)" } ?? submission.name
                let index = indices[identity] ?? students.count
                if index == students.count {
                    let shown = submission.author.students.count > 1 ? keys.last?.text : nil
                    var values: [(kind: Roster.Kind, text: String)] = keys.map { (.user, $0.text) }
                    if submission.author.system == .blackboard, let stem = keys.first?.text {
                        let length = submission.author.assignment?.count ?? stem.prefix { $0 != "_" }.count
                        values.append((.user, String(stem.dropFirst(length + 1))))
                    }
                    students.append(Roster.Student(shown: (shown ?? submission.name).capped, values: values))
                }
                indices[identity] = index
                let isShared = submission.author.students.count > 1
                students[index].values.append((isShared ? .team : .user, submission.name))
                found[index, default: []].append(submission)
            }
        }
        for (index, own) in found where own.allSatisfy({ $0.author.students.count == 1 }) {
            students[index].shown = Self.lastAttempt(among: own)[0].name.capped
        }
        roster = Roster(students)
        choose(among: found)
    }

    /// Reconstructs the match from outcomes in the legacy format.
    init(keeping outcomes: [String: [Outcome]], _ all: [Submitted]) {
        let names = Set(outcomes.values.joined().map(\.student)).sorted()
        let indices = Dictionary(uniqueKeysWithValues: zip(names, 0...))
        roster = Roster(names.map { Roster.Student(shown: $0, id: nil, values: []) })
        for submission in all {
            for index in (outcomes[submission.name] ?? []).compactMap({ indices[$0.student] }) {
                submissions[index, default: []].append(submission)
            }
        }
    }

    /// Marks matches as doubtful when two accounts or teams share a name, because the roster may list only one of them.
    private mutating func doubtNamesakes(among all: [Submitted]) {
        var accounts: [[Int]: [(name: String, key: Author.Key)]] = [:]
        for submission in all {
            guard let key = submission.author.students.first?.first, let own = matches[submission.name],
                own.count == 1, let system = submission.author.system, system != .plain,
                own[0].status == .byName || own[0].status == .team && [.moodle, .brightspace].contains(system)
            else { continue }
            accounts[own[0].students, default: []].append((submission.name, key))
        }
        for (students, own) in accounts where Set(own.map(\.key)).count > 1 {
            let evidence = "several accounts in the download have the name of \(roster.shown(students))"
            for (name, _) in own {
                matches[name] = [Matcher.Match(status: .ambiguous, candidates: students, evidence: evidence)]
            }
        }
    }

    private func teammates(of student: Int) -> [Int] {
        roster.students[student].value(.team).map { roster.team($0).members } ?? []
    }

    private func text(for match: Matcher.Match, of submission: String, isOneOf count: Int) -> String {
        let start: String = submission.debugDescription
        let students = match.candidates.isEmpty ? "nobody" : roster.shown(match.candidates)
        return switch match.status {
        case .team, .corrected: "\(start) counts for \(students)"
        case .ambiguous, .conflict: "\(start) gives no grade: \(match.evidence)"
        case .unknown: count == 1 ? start : "\(start), for one member: \(match.evidence)"
        default: "\(start) is \(students)"
        }
    }

    /// A line for each student without a submission, unless an adjustment has given them a grade.
    func absences(besides graded: some Sequence<Int>) -> [Notice] {
        guard roster.table != nil else { return [] }
        return Set(roster.students.indices).subtracting(submissions.keys).subtracting(graded)
            .filter { $0 != roster.testStudent }.map(absence).sorted()
    }

    private func absence(of student: Int) -> Notice {
        let shown = roster.students[student].shown
        if doubted.contains(student) {
            return Notice(
                .unclear, "\(shown) may have a submission; settle it in \(MatchingFile.name)",
                holding: .grade(of: shown), confirmable: nil)
        }
        guard let mate = teammates(of: student).first(where: { submissions[$0] != nil }) else {
            return Notice(.noSubmission, "\(shown)")
        }
        return Notice(.noSubmission, "\(shown); with --teams, that of \(roster.shown([mate])) would count")
    }

    /// A line for each student or team with several submissions, of which the last counts, or which agree.
    func duplicates(of students: Set<Int>) -> [Notice] {
        sharingAttempts(students).map { text, own in
            submissions[own[0]]?.count == 1
                ? Notice(.laterAttempt, "\(text); the last attempt counts") : Notice(.duplicate, text)
        }
    }

    /// A doubt for each student or team whose submissions give different grades.
    func disputes(of students: Set<Int>) -> [Notice] {
        sharingAttempts(students).map { text, own in
            Notice(
                .duplicate, "\(text), which give different grades. Give all but one to nobody in \(MatchingFile.name).",
                holding: .grades(of: own, in: roster), confirmable: nil)
        }
    }

    private func sharingAttempts(_ students: Set<Int>) -> [Line] {
        guard roster.table != nil else { return [] }
        let groups: [[String]: [Int]] = Dictionary(grouping: students.sorted()) {
            attempts[$0, default: []].map(\.name)
        }
        let lines: [Line] = groups.map { names, own in
            ("\(roster.shown(own)) submitted \(names.map(\.debugDescription).joined(separator: " and "))", own)
        }
        return lines.sorted { $0.text < $1.text }
    }

    /// A student's last attempt, or all submissions if their order is unknown.
    private static func lastAttempt(among own: [Submitted]) -> [Submitted] {
        let attempts: [String] = own.compactMap(\.author.attempt)
        let isOrdered: Bool = attempts.count == own.count && Set(own.map(\.author.system)).count == 1
        let last: String? = attempts.max()
        return isOrdered ? own.filter { $0.author.attempt == last } : own
    }

    /// Chooses the submissions that count for each student.
    private mutating func choose(among found: [Int: [Submitted]]) {
        for (student, own) in found {
            submissions[student] = Self.lastAttempt(among: own)
            guard own.count > 1 else { continue }
            attempts[student] = own.sorted { ($0.author.attempt ?? "") < ($1.author.attempt ?? "") }
        }
        for name in Set(found.values.joined().map(\.name)).subtracting(submissions.values.joined().map(\.name)) {
            exclusions[name] = "a later attempt replaced it"
        }
    }
}
