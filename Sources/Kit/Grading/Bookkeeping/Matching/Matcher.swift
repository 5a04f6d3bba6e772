import GradePolicy

/// Finds the authors of submissions in a roster. It uses the identifiers of the system that named a submission, or else
/// the words of its name, and finds nobody if the evidence is ambiguous or contradictory.
struct Matcher {
    /// The result of looking up one author in the roster.
    struct Match {
        /// The raw value is what `matching.csv` shows.
        enum Status: String {
            case matched, team, corrected, ambiguous, conflict
            case byName = "matched by name only"
            case byWords = "matched by words in its name"
            case unknown = "not on the roster"
        }

        var status: Status
        /// The roster indices of the students who get the grade or, if the match is in doubt, of the possible authors.
        var candidates: [Int] = []
        var evidence: String

        var students: [Int] { [.ambiguous, .conflict].contains(status) ? [] : candidates }
    }

    private let roster: Roster
    private let title: String
    private let systems: Set<CourseSystem>
    private let blackboard: PrefixedNames
    private let github: PrefixedNames
    /// The titles of the roster's columns for assignments, normalised by `letters`.
    private let assignments: Set<String>

    static let teamAdvice: String = "If it is a team's, add a column Team with that name to the roster."

    /// - Parameter title: the assignment's title, such as `Lab2A`.
    init(_ roster: Roster, authors: [Author], title: String) {
        self.roster = roster
        self.title = title
        systems = Set(authors.compactMap(\.system))
        func names(_ system: CourseSystem, _ separator: Character, _ kinds: [Roster.Kind]) -> PrefixedNames {
            let names = authors.filter { $0.system == system }.compactMap { $0.students.first?.first?.text }
            return PrefixedNames(names, separator: separator) { !roster.find($0, as: kinds + [.team]).isEmpty }
        }
        blackboard = names(.blackboard, "_", Self.userKinds(of: roster))
        github = names(.plain, "-", [.github])
        assignments = Set(roster.header.filter { $0.lowercased().contains("[total pts") }.map(GradeColumn.name))
    }

    /// The matches of each submission, by its name.
    func matches(of all: [Submitted]) -> [String: [Match]] {
        var found = Dictionary(all.map { ($0.name, matches(for: $0.author, named: $0.name)) }) { first, _ in first }
        func isUnknown(_ submission: Submitted) -> Bool { found[submission.name]?.first?.status == .unknown }
        // A file name can fit a course system's format by chance. Trust a format only if it identifies some student.
        let fitting = all.filter { $0.author.system != .plain && !isUnknown($0) }.compactMap(\.author.system)
        let open = Set<CourseSystem>([.plain, .canvas, .autolab, .prairielearn, .brightspace]).subtracting(fitting)
        let rest = all.filter { open.contains($0.author.system ?? .plain) && $0.author.identity != nil }
            .filter { isUnknown($0) || roster.kinds.contains(.github) && !roster.kinds.contains(.repository) }
        guard !rest.isEmpty else { return found }
        let index = Mentions(roster)
        let mentions = rest.map { index.all(in: $0.author.upload ?? $0.name) }
        var shared: [Int: Int] = [:]
        for students in mentions.map({ Set($0.map(\.student)) }) where students.count > 1 {
            for student in students { shared[student, default: 0] += 1 }
        }
        let labels = Dictionary(grouping: rest) { $0.author.students.first?.last }.mapValues(\.count)
        for (submission, own) in zip(rest, mentions) {
            let students = Set(own.map(\.student)).sorted()
            if students.count > 1, isUnknown(submission) || own.contains(where: { submission.name.hasPrefix($0.text) })
            {
                found[submission.name] = [ambiguous(students, "the name")]
            } else if let student = students.first, isUnknown(submission) {
                let isCommon = shared[student, default: 0] > 1
                let isLabelOwn = labels[submission.author.students.first?.last] == 1
                found[submission.name] = [mentioned(own, in: submission, isCommon: isCommon, isLabelOwn: isLabelOwn)]
            }
        }
        return found
    }

    /// Decides whether the words that mention one student are enough for a match.
    /// - Parameters:
    ///   - isCommon: whether that student also matches other submissions' names, as a student with the ID 2027 might.
    ///   - isLabelOwn: whether no other submission has the same text where Canvas would put the student's name.
    private func mentioned(_ own: [Mentions.Mention], in submission: Submitted, isCommon: Bool, isLabelOwn: Bool)
        -> Match
    {
        let student = own[0].student
        let words = Mentions.words(submission.author.upload ?? submission.name)
        let keys = submission.author.students.first ?? []
        let evidence = own.map(\.text.debugDescription).joined(separator: " and ")
        let isCanvas = submission.author.system == .canvas && isLabelOwn
        // Rule out two false matches. A Canvas roster lists every Canvas ID, so a student who matches only by name is a
        // different person. And a match on just the end of a GitHub user name is a different user.
        let isNamesake =
            isCanvas && roster.kinds.contains(.canvas) && roster.find(keys.last?.text ?? "", as: [.name]) == [student]
        let isSuffix =
            github.user(in: submission.name, title: title) != nil
            && own.allSatisfy { words.joined(separator: " ").hasSuffix($0.text) }
        if isNamesake || isSuffix {
            return Match(status: .unknown, evidence: "\(evidence) seems to be another person than the roster's")
        }
        // A short number may be a lab or a day, and a number in a Canvas file name may be Canvas's own ID.
        let isWeak = own.allSatisfy { $0.text.allSatisfy(\.isNumber) && ($0.text.count < 3 || isCanvas) }
        let hasName = Mentions.words(roster.students[student].name).contains { $0.count > 1 && words.contains($0) }
        guard isCommon || isWeak, !hasName else {
            return Match(status: .byWords, candidates: [student], evidence: evidence)
        }
        return Match(
            status: .ambiguous, candidates: [student],
            evidence: "\(evidence) fits \(roster.shown([student])), but may mean something else")
    }

    /// One match, or one for each member of a team in Gradescope.
    func matches(for author: Author, named name: String) -> [Match] {
        // Try the whole name as an ID or a team first, because it may fit a course system's format only by chance.
        if author.system != .plain, author.system != .gradescope {
            let finding = student(name, as: Roster.Kind.ids, "the ID")
            if finding.status != .unknown { return [finding] }
        }
        return author.students.map { keys in
            guard let first = keys.first?.text, let last = keys.last?.text else {
                return Match(status: .unknown, evidence: "the download does not name its author")
            }
            return switch author.system ?? .plain {
            case .canvas: numbered(first, as: .canvas, label: last, by: "Canvas")
            case .moodle: numbered(first, as: .moodle, label: last, by: "Moodle")
            case .brightspace: named(last)
            case .blackboard: fromBlackboard(first, assignment: author.assignment)
            case .autolab, .prairielearn: addressed(first)
            case .gradescope: fromGradescope(keys)
            case .plain: plain(first)
            }
        }
    }

    // MARK: - Course systems

    /// Matches by the name and numeric ID in a Canvas or Moodle file name. For a team, Canvas uses one member's ID and
    /// Moodle uses the group's ID.
    private func numbered(_ number: String, as kind: Roster.Kind, label: String, by system: String) -> Match {
        guard roster.kinds.contains(kind) else { return named(label) }
        let owners = roster.find(number, as: [kind])
        let team = roster.team(label)
        let evidence = "\(system)'s number \(number)"
        guard owners.count < 2 else { return ambiguous(owners, evidence) }
        let namesakes = roster.find(label, as: [.name])
        if !team.members.isEmpty {
            if let owner = owners.first, !team.members.contains(owner), kind == .canvas || namesakes.contains(owner) {
                return conflict(evidence, owner, "who is not in the team \(label.debugDescription)", team.members)
            }
            return self.team(label)
        }
        guard let owner = owners.first else {
            // The course system's roster lists every ID, so a student with this name but another ID is a different
            // person.
            return Match(status: .unknown, evidence: "no student has \(evidence), and no team has its name")
        }
        let isAnonymous = kind == .moodle && ["participant", "participant\(number)"].contains(label.letters)
        let name = roster.students[owner].name
        let agrees: Bool = roster.students[owner].names.contains {
            namesakes.isEmpty ? $0.agrees(with: label) : $0.spellings.contains(label.letters)
        }
        // A Moodle ID might identify a group, so a name must confirm it.
        guard isAnonymous || agrees && (kind == .canvas || !name.isEmpty) else {
            let advice = namesakes.isEmpty ? ". \(Self.teamAdvice)" : ""
            return conflict(evidence, owner, "but the name is \(label.debugDescription)\(advice)", namesakes)
        }
        return Match(
            status: .matched, candidates: [owner],
            evidence: evidence + (isAnonymous || name.isEmpty ? "" : " and the name"))
    }

    private func fromBlackboard(_ stem: String, assignment: String?) -> Match {
        let splits = blackboard.splits(of: stem)
        let kinds = Self.userKinds(of: roster)
        let inferred = blackboard.user(in: stem, title: title)
        let received = splits.last { $0.prefix.letters == assignment?.letters }
        let stated = received ?? splits.last { assignments.contains($0.prefix.letters) }
        // The start of a user name can be mistaken for the end of an assignment's title, as in `Lab 2_a_doe`.
        if received == nil, let stated, let inferred {
            let owners = Set([String(stated.suffix), inferred.user].flatMap { roster.find($0, as: kinds) })
            if owners.count > 1 { return ambiguous(owners.sorted(), stem.debugDescription) }
        }
        return prefixed(stated.map { (String($0.suffix), true) } ?? inferred, as: kinds, "Blackboard's user name")
    }

    private func prefixed(_ found: (user: String, isCertain: Bool)?, as kinds: [Roster.Kind], _ what: String) -> Match {
        guard let found else { return Match(status: .unknown, evidence: "no student or team has \(what)") }
        var finding = student(found.user, as: kinds, what)
        if !found.isCertain, !finding.students.isEmpty {
            finding.status = .ambiguous
            finding.evidence =
                "it ends in \(found.user.debugDescription), which fits \(roster.shown(finding.candidates)), but "
                + "nothing shows where the assignment's name ends"
        }
        return finding
    }

    /// The columns that hold user names: the dedicated ones if there are any.
    private static func userKinds(of roster: Roster) -> [Roster.Kind] {
        roster.kinds.contains(.user) ? [.user] : [.number, .mailbox]
    }

    private func addressed(_ email: String) -> Match {
        roster.kinds.contains(.email)
            ? student(email, as: [.email], "the email address")
            : student(String(email.prefix { $0 != "@" }), as: [.user], "the user name")
    }

    private func fromGradescope(_ keys: [Author.Key]) -> Match {
        var name: String = ""
        var sid: String? = nil
        var matches: [Match] = []
        for key in keys {
            guard case .id(let id) = key else {
                name = key.text
                continue
            }
            if !id.contains("@") { sid = id }
            matches.append(id.contains("@") ? addressed(id) : student(id, as: [.number, .user], "the student ID"))
        }
        matches.removeAll { $0.status == .unknown || $0.status == .team }
        if let doubt = matches.first(where: \.students.isEmpty) { return doubt }
        guard let first = matches.first, let owner = first.students.first else {
            let finding = named(name)
            guard finding.status == .byName, let sid,
                let other = roster.students[finding.candidates[0]].value(.number), !other.contains("@")
            else { return finding }
            return conflict("the name", finding.candidates[0], "but the student ID is \(sid.debugDescription)", [])
        }
        if let other = matches.first(where: { $0.students != [owner] }) {
            let words = "but \(other.evidence) is that of \(roster.shown(other.students))"
            return conflict(first.evidence, owner, words, other.students)
        }
        guard matches.count > 1 || roster.students[owner].names.contains(where: { $0.agrees(with: name) }) else {
            return conflict(first.evidence, owner, "but the name is \(name.debugDescription)", [])
        }
        return Match(
            status: .matched, candidates: [owner], evidence: matches.map(\.evidence).joined(separator: ", "))
    }

    // MARK: - Names that people chose

    private func plain(_ name: String) -> Match {
        let owners = roster.find(name, as: [.repository])
        if !owners.isEmpty {
            return Match(status: owners.count > 1 ? .team : .matched, candidates: owners, evidence: "the repository")
        }
        let direct = student(name, as: Roster.Kind.ids, "the ID")
        if direct.status != .unknown {
            // The match is ambiguous if the text is also another student's name. In Canvas, their ID counts too.
            let others = systems.contains(.canvas) ? roster.find(name, as: [.canvas]) : []
            let all = Set(others + direct.candidates + roster.find(name, as: [.name])).sorted()
            return all == direct.candidates ? direct : ambiguous(all, name.debugDescription)
        }
        let members = name.split { "+&,".contains($0) }.map { student($0.trimmed, as: Roster.Kind.ids, "the ID") }
        if members.count > 1, members.contains(where: { $0.status == .matched }) {
            let students = Set(members.flatMap(\.candidates)).sorted()
            if members.allSatisfy({ $0.status == .matched }) {
                return Match(status: .team, candidates: students, evidence: "the IDs in the name")
            }
            let byName = named(name)
            let doubts = members.filter { $0.status != .matched }.map(\.evidence).joined(separator: ", ")
            return byName.status == .byName
                ? byName : Match(status: .ambiguous, candidates: students, evidence: doubts)
        }
        if roster.kinds.contains(.github), let found = github.user(in: name, title: title) {
            return prefixed(found, as: [.github], "the GitHub user name")
        }
        return named(name)
    }

    /// The one student with an ID, or the members of the team of that name.
    private func student(_ id: String, as kinds: [Roster.Kind], _ what: String) -> Match {
        let owners = roster.find(id, as: kinds)
        let members = roster.team(id).members
        let evidence = "\(what) \(id.debugDescription)"
        if owners.isEmpty {
            return members.isEmpty ? Match(status: .unknown, evidence: "no student has \(evidence)") : team(id)
        }
        let all = Set(owners + members).sorted()
        return all.count == 1
            ? Match(status: .matched, candidates: all, evidence: evidence) : ambiguous(all, evidence)
    }

    private func named(_ name: String) -> Match {
        var finding = student(name, as: [.name], "the name")
        if finding.status == .matched { finding.status = .byName }
        return finding
    }

    private func team(_ name: String) -> Match {
        let team = roster.team(name)
        let evidence = "the team name \(name.debugDescription)"
        return team.isUnique
            ? Match(status: .team, candidates: team.members, evidence: evidence) : ambiguous(team.members, evidence)
    }

    private func ambiguous(_ students: [Int], _ evidence: String) -> Match {
        Match(status: .ambiguous, candidates: students, evidence: "\(evidence) fits \(roster.shown(students))")
    }

    private func conflict(_ evidence: String, _ owner: Int, _ objection: String, _ others: [Int]) -> Match {
        Match(
            status: .conflict, candidates: [owner] + others,
            evidence: "\(evidence) is that of \(roster.shown([owner])), \(objection)")
    }

    // MARK: - When nobody matches

    /// The likely reason why no submission has an author on the roster.
    func likelyCause(authors: [Author]) -> String {
        let counts = Dictionary(grouping: authors) { $0.system ?? .plain }.mapValues(\.count)
        let system = counts.max { ($0.value, $0.key.rawValue) < ($1.value, $1.key.rawValue) }?.key ?? .plain
        if authors.allSatisfy({ $0.identity == nil }) {
            return "Canvas hides the authors, because the assignment uses anonymous grading. Turn that off, and "
                + "download the submissions again."
        }
        switch (system, roster.system) {
        case (.moodle, .moodle):
            return "Moodle numbers the participants anew for each assignment. Export this assignment's worksheet."
        case (.moodle, _):
            return "the download is Moodle's, but the roster is not its worksheet. \(Roster.moodleAdvice)"
        case (.canvas, _) where !roster.kinds.contains(.canvas):
            return "the download is Canvas's, but the roster lacks Canvas's numbers. Export Canvas's gradebook, or "
                + "give the column that holds them the title Canvas ID."
        case _ where roster.kinds.isDisjoint(with: Roster.Kind.ids + [.canvas, .moodle]):
            return
                "no ID column was recognised among \(roster.header.map(\.debugDescription).joined(separator: ", ")). "
                + "Give it one of the titles \(Roster.idTitles)."
        case (.plain, _):
            return "no submission is named after an ID, a name or a team on the roster. Teams need a column Team, and "
                + "repositories need a column GitHub. If the submissions are one folder further "
                + "down, name that folder."
        default:
            return "\(system.name) names teams or students that the roster lacks. For teams, add a column Team with "
                + "their names to the roster. Otherwise, check that both are from the same course."
        }
    }
}
