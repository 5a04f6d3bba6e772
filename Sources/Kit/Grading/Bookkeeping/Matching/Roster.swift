import Foundation
import GradePolicy
import Grading

/// The students of a class: a course system's export, or any CSV with a header.
package struct Roster {
    /// The kind of identifier in a roster column, or in text that the instructor typed.
    enum Kind: String, Codable {
        case canvas, moodle, number, user, email, github, repository, name, team
        /// An email address without its domain.
        case mailbox
        /// The name and an ID, as reports show them.
        case shown

        /// The identifiers after which a student's folder may be named.
        static let ids: [Kind] = [.number, .user, .email, .github, .mailbox]
        /// The kinds of ID that last for a term. Moodle numbers the participants anew for each assignment.
        static let lasting: [Kind] = [.canvas, .number, .user, .email, .github]
    }

    struct Student {
        /// One cell for each column of the header.
        var cells: [String] = []
        var name: String = ""
        /// The names that other rosters give this student.
        var otherNames: [String] = []
        /// The name and an ID, for reports.
        var shown: String
        /// The ID that reports show after the name. Empty if there is none; nil in legacy grades, which lack it.
        var id: String? = ""
        var values: [(kind: Kind, text: String)]

        var names: [PersonName] { ([name] + otherNames).map(PersonName.init) }

        func value(_ kind: Kind) -> String? { values.first { $0.kind == kind }?.text }
    }

    private struct Key: Hashable {
        let kind: Kind
        let text: String
    }

    /// Nil for a placeholder roster, which has no file.
    private(set) var table: CSVTable?
    /// When its file was saved, in seconds since 1970; nil for a stored copy.
    private(set) var modificationTime: Double?
    /// A line for each row that names no student, or contradicts another.
    private(set) var report: [Notice] = []
    private(set) var system: CourseSystem = .plain
    private(set) var students: [Student] = []
    /// Canvas's row of maximum points.
    private(set) var pointsPossible: [String]?
    /// The kinds of identifier that at least one student has.
    private(set) var kinds: Set<Kind> = []
    /// The index of the account that Canvas adds for an instructor's Student View.
    private(set) var testStudent: Int?
    /// Whether it comes from a system that credits a submission to the whole team.
    private(set) var sharesWithTeams: Bool = false
    private var indices: [Key: [Int]] = [:]

    var path: String { table?.path ?? "" }
    var header: [String] { table?.header ?? [] }
    var titles: [String] { table?.titles ?? [] }
    var timeColumn: Int? { ["lastmodifiedsubmission", "submissiontimestamp"].compactMap(index).first }

    /// The titles of ID columns, for messages.
    static let idTitles: String = "ID, Student ID, Student Number, Username, Login, NetID, Email or GitHub"
    static let moodleAdvice: String = "Export a Moodle worksheet with the language set to English."

    /// The columns that Canvas imports only in this order.
    private static let canvasTitles: [String] = [
        "student", "lastname", "firstname", "id", "sisuserid", "sisloginid", "integrationid", "rootaccount", "section",
    ]

    private static let kindsOfTitles: [String: Kind] = {
        let titles: [Kind: [String]] = [
            .number: [
                "id", "sid", "studentid", "studentnumber", "studentno", "idnumber", "userid", "sisuserid",
                "orgdefinedid", "identifier", "rosteridentifier", "submission", "uin",
            ],
            .user: ["user", "username", "login", "loginid", "netid", "sisloginid", "uid"],
            .email: ["email", "emailaddress", "mail"], .github: ["github", "githubusername"],
            .canvas: ["canvasid", "canvasuserid"], .repository: ["studentrepositoryname", "repository"],
            .name: ["student", "name", "fullname", "studentname"],
            .team: ["team", "teamname", "group", "groupname"],
        ]
        return Dictionary(uniqueKeysWithValues: titles.flatMap { kind, titles in titles.map { ($0, kind) } })
    }()

    /// - Throws: `Problem` if the file cannot be read as a roster.
    package init(_ path: String) throws {
        let table = try CSVTable(
            path, kind: "the roster",
            withoutHeader: "with a column such as ID, Username, Email or Name: add one. \(Self.moodleAdvice)"
        ) { ["lastname", "usernames"].contains($0) || ![nil, .team].contains(Self.kindsOfTitles[$0]) }
        let isCanvas: Bool = table.rows.prefix(3).contains { $0.cells.contains { $0.letters == "pointspossible" } }
        let classroom: CSVTable? = ClassroomExport(table)?.roster
        try self.init(classroom ?? (isCanvas ? table.beginning(with: Self.canvasTitles) : table))
        sharesWithTeams = classroom != nil && kinds.contains(.team) && !table.titles.contains("team")
        let file: String = URL(fileURLWithPath: path).resolvingSymlinksInPath().path
        let saved: Date? = (try? FileManager.default.attributesOfItem(atPath: file))?[.modificationDate] as? Date
        modificationTime = (saved ?? Date()).timeIntervalSince1970
    }

    init(_ table: CSVTable) throws {
        self.table = table
        system = Self.system(of: table)
        var kinds = titles.map { Self.kindsOfTitles[$0] }
        // A "Team" column was added by the instructor, so it overrides the course system's groups.
        if titles.contains("team") { kinds = zip(titles, kinds).map { $1 == .team && $0 != "team" ? nil : $1 } }
        if system == .canvas, let column = index(of: "id") { kinds[column] = .canvas }
        if system == .moodle, let column = index(of: "identifier") { kinds[column] = .moodle }
        let ids: [Int] = kinds.indices.filter { (Kind.lasting + [.moodle]).map(Optional.some).contains(kinds[$0]) }
        let joined: RepeatedRows = RepeatedRows(table, ids: ids)
        self.table = joined.table
        for row in joined.table.rows { try add(row, kinds: kinds) }
        for (sentence, lines) in joined.conflicts {
            let cells: [[String]] = joined.table.rows.filter { lines.contains($0.line) }.map(\.cells)
            let names: [String] = students.filter { cells.contains($0.cells) }.map(\.shown)
            report.add(.check, sentence, holding: .grades(Set(names)), confirmable: nil)
        }
        guard !students.isEmpty else { throw Problem("\(path) has a header, but no students.") }
        // If several rows look like it, they are real students with such logins.
        let suspects: [Int] = system == .canvas ? students.indices.filter { Self.isLikeTestStudent(students[$0]) } : []
        testStudent = suspects.count == 1 ? suspects[0] : nil
    }

    /// Canvas translates the name, so it counts only in an export without logins.
    private static func isLikeTestStudent(_ student: Student) -> Bool {
        guard student.value(.number) == nil else { return false }
        guard let login = student.value(.user) else {
            return ["studenttest", "teststudent"].contains(student.name.letters)
        }
        return login.count >= 32 && login.allSatisfy(\.isHexDigit)
    }

    /// Creates a placeholder for when the instructor has passed no roster.
    init(_ students: [Student]) {
        for student in students { add(student) }
    }

    private static func system(of table: CSVTable) -> CourseSystem {
        let titles = table.titles
        if titles.contains("section"), titles.starts(with: ["student", "id"]) { return .canvas }
        if titles.contains("section"), titles[0] == "lastname", titles.firstIndex(of: "id") == 2 { return .canvas }
        if titles.contains("identifier"), titles.contains("lastmodifiedgrade") { return .moodle }
        if titles.contains("endoflineindicator") { return .brightspace }
        let isBlackboard =
            titles.contains("lastaccess") || table.header.contains { $0.lowercased().contains("[total pts") }
        return titles.contains("username") && isBlackboard ? .blackboard : .plain
    }

    private mutating func add(_ row: CSV.Row, kinds: [Kind?]) throws {
        if row.cells.prefix(3).contains(where: { $0.letters == "pointspossible" }) {
            guard system == .canvas else {
                throw Problem(
                    "\(path) comes from Canvas, but lacks one of the columns Student, ID and "
                        + "Section. Canvas could not import it: export it again.")
            }
            // A number among the students' IDs means that the cells have shifted.
            let isShifted: Bool = row.cells[...(index(of: "section") ?? 0)].contains { $0.contains(where: \.isNumber) }
            pointsPossible = isShifted ? nil : row.cells
            return
        }
        let values = zip(kinds, row.cells).compactMap { kind, cell in cell.isEmpty ? nil : kind.map { ($0, cell) } }
            .filter { $0.0 != .team || !Self.noTeam.contains($0.1.letters) }
        let ids = values.filter { ![.name, .team, .repository].contains($0.0) }.map(\.1)
        if let id = ids.first(where: Self.isRounded) {
            throw Problem("\(path):\(row.line): a spreadsheet has rounded the ID \(id): export the roster again.")
        }
        func cell(_ names: String...) -> String { names.compactMap(index).first.map { row.cells[$0] } ?? "" }
        let first = cell("firstname", "givenname")
        let last = cell("lastname", "surname", "familyname")
        let name = values.first { $0.0 == .name }?.1 ?? "\(first) \(last)".trimmed
        // Skip rows without a student, such as Canvas's row of posting policies.
        if ids.isEmpty, name.isEmpty {
            if system != .canvas {
                report.add(.unused, "\(path):\(row.line): the row has neither an ID nor a name")
            }
            return
        }
        let id = ids.first.map { $0.trimmingPrefix("#") }
        let shown = name.isEmpty ? String(id ?? "") : name + (id.map { " (\($0))" } ?? "")
        add(
            Student(
                cells: row.cells, name: name, shown: shown.capped, id: name.isEmpty ? "" : String(id ?? ""),
                values: values.filter { $0.0 != .name }))
    }

    /// What people write for a student who has no team, normalised by `letters`.
    private static let noTeam: Set<String> = ["none", "na", "noteam", "nogroup", "tbd", "unassigned"]

    static func isRounded(_ id: String) -> Bool {
        id.contains("+") && id.wholeMatch(of: /[0-9](?:[.,][0-9]+)?[Ee]\+[0-9]+/) != nil
    }

    mutating func add(_ student: Student) {
        var student = student
        // Any ID column may hold addresses, as GitHub Classroom's identifier often does.
        for (kind, text) in student.values where Kind.ids.contains(kind) && text.contains("@") {
            student.values += [(.email, text), (.mailbox, String(text.prefix { $0 != "@" }))]
        }
        let keys =
            (student.values + [(.shown, student.shown)]).map { Self.key($0.kind, $0.text) }
            + PersonName(student.name).spellings.map { Key(kind: .name, text: $0) }
        for key in Set(keys) where !key.text.isEmpty {
            indices[key, default: []].append(students.count)
            kinds.insert(key.kind)
        }
        students.append(student)
    }

    /// Replaces every student's team or repository.
    mutating func set(_ kind: Kind, to texts: [String?]) {
        indices = indices.filter { $0.key.kind != kind }
        kinds.remove(kind)
        for (index, text) in texts.enumerated() {
            students[index].values.removeAll { $0.kind == kind }
            guard let text, case let key = Self.key(kind, text), !key.text.isEmpty else { continue }
            students[index].values.append((kind, text))
            indices[key, default: []].append(index)
            kinds.insert(kind)
        }
    }

    /// - Parameter isUnique: whether the name can find the student. Otherwise it only confirms a match by ID.
    mutating func addName(_ name: String, to student: Int, isUnique: Bool) {
        students[student].otherNames.append(name)
        for key in PersonName(name).spellings.map({ Key(kind: .name, text: $0) }) where isUnique && !key.text.isEmpty {
            indices[key] = indices[key] ?? [student]
        }
    }

    // MARK: - Finding students

    /// - Parameter title: normalised by `letters`.
    func index(of title: String) -> Int? { titles.firstIndex(of: title) }

    /// Whether a column says something about one assignment, and not about the student.
    func isOfAssignment(_ column: Int) -> Bool {
        column == timeColumn || [.team, .repository].contains(Self.kindsOfTitles[titles[column]])
    }

    /// The indices of the students who have this identifier, as one of these kinds.
    func find(_ text: String, as kinds: [Kind]) -> [Int] {
        Set(kinds.filter(self.kinds.contains).flatMap { indices[Self.key($0, text)] ?? [] }).sorted()
    }

    /// The members of a team. File names lose spaces and punctuation, so several teams may fit.
    func team(_ name: String) -> (members: [Int], isUnique: Bool) {
        var members: [Int] = find(name, as: [.team])
        // A spreadsheet saves the team 007 as 7.
        if members.isEmpty, kinds.contains(.team), name.allSatisfy(\.isNumber),
            find(name, as: Kind.ids + [.canvas, .moodle]).isEmpty
        {
            members = students.indices.filter { students[$0].team == Self.normalized(name) }
        }
        let teams = Dictionary(grouping: members) { students[$0].value(.team)?.lowercased().split(separator: " ") }
        if let exact = teams[name.lowercased().split(separator: " ")] { return (exact, true) }
        return (members, teams.count < 2)
    }

    /// All students who fit an ID, a name or a team's name.
    func candidates(for text: String) -> [Int] {
        var found = find(text, as: [.shown])
        if found.isEmpty { found = find(text, as: Kind.ids + [.canvas, .moodle, .name]) }
        let all = Set(found + team(text).members).sorted()
        return all.isEmpty ? find(text, as: [.repository]) + rows(onceShownAs: text) : all
    }

    /// The students with the ID in a label such as `Jo Doe (jdoe)`. Part of the name must remain, and it must not be
    /// somebody else's.
    func rows(onceShownAs label: String) -> [Int] {
        guard label.hasSuffix(")"), let open = label.lastIndex(of: "(") else { return [] }
        let name: String = String(label[..<open])
        let namesakes: [Int] = find(name, as: [.name])
        return find(String(label[open...].dropFirst().dropLast()), as: Kind.ids + [.canvas, .moodle])
            .filter { namesakes.isEmpty || namesakes.contains($0) }
            .filter { Mentions.words(students[$0].name).contains(where: Mentions.words(name).contains) }
    }

    /// Finds a student from another roster in this one, by name and ID or else by any shared ID; nil unless the match
    /// is unique.
    func row(of other: Student) -> Int? {
        var found = find(other.shown, as: [.shown])
        if found.isEmpty {
            found = Array(Set(other.lastingIDs.flatMap { find($0.text, as: kinds(like: $0.kind, of: other)) }))
        }
        return found.count == 1 ? found[0] : nil
    }

    /// The kinds under which this roster may list another roster's ID. Classroom 50's user names are GitHub's.
    func kinds(like kind: Kind, of other: Student) -> [Kind] {
        if listsRepositories, !kinds.contains(.github), other.value(.github) != nil {
            if kind == .github { return [.user] }
            if kind == .user, timeColumn != nil { return [] }
        }
        return kind == .user && other.value(.repository) != nil && other.value(.github) == nil
            && kinds.contains(.github) ? [.github] : [kind]
    }

    /// The students that the instructor means by an ID, a name or a team's name.
    /// - Throws: `Problem` if that is unknown or ambiguous. The caller completes its sentence.
    func students(called text: String) throws(Problem) -> [Int] {
        let all = candidates(for: text)
        let team = team(text)
        let isTeam =
            team.isUnique && !all.isEmpty && find(text, as: Kind.ids + [.canvas, .moodle, .name, .shown]).isEmpty
        if all.count == 1 || isTeam && all == team.members { return all }
        if all.isEmpty {
            throw Problem(
                "\(text.debugDescription) is "
                    + (path.isEmpty
                        ? "not the author of a submission. Write the submission's name, or pass --roster."
                        : "not on the roster. Write an ID, a name or a team that \(path) has."))
        }
        throw Problem("\(text.debugDescription) fits \(shown(all)). Write one of them as it is shown here.")
    }

    /// Such as `3 of 5 students`, without the test student.
    func share(of chosen: some Sequence<Int>) -> String {
        "\(count(of: chosen)) of \(count(of: students.indices)) students"
    }

    func count(of students: some Sequence<Int>) -> Int { students.count { $0 != testStudent } }

    func shown(_ students: [Int]) -> String { students.map { self.students[$0].shown }.joined(separator: " and ") }

    private static func key(_ kind: Kind, _ text: String) -> Key {
        switch kind {
        case .name, .team: Key(kind: kind, text: text.letters)
        case .moodle: Key(kind: kind, text: normalized(text.lowercased().trimmingPrefix("participant").trimmed))
        case .repository: Key(kind: kind, text: normalized(String(text.split(separator: "/").last ?? "")))
        default: Key(kind: kind, text: normalized(text))
        }
    }

    /// An ID without the differences that spreadsheets and course systems introduce.
    static func normalized(_ id: String) -> String {
        let plain = id.utf8.allSatisfy { $0 < 0x80 } ? id : id.precomposedStringWithCompatibilityMapping
        var id = plain.lowercased().drop { $0 == "'" || $0 == "#" }
        // Unwrap ="007", the formula that spreadsheets use to keep leading zeros.
        if id.hasPrefix("=\""), id.hasSuffix("\"") { id = id.dropFirst(2).dropLast() }
        let digits = id.prefix { $0.isASCII && $0.isNumber }
        guard !digits.isEmpty, ["", ".0", ".00", ",0", ",00"].contains(id[digits.endIndex...]) else {
            return String(id)
        }
        return String(digits.dropLast().drop { $0 == "0" } + digits.suffix(1))
    }
}
