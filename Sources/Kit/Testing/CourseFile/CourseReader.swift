import Foundation
import GradePolicy
import KitSupport

/// Reads a course file. Sources/Docs/teaching.md describes the format.
package struct CourseReader {
    private enum Section: Equatable {
        case top, points
        /// The points of tests that only `labs grade --hidden` sees.
        case hiddenPoints
        /// The points of puzzles, and their deadline.
        case puzzles
        /// The deadline of a lab or part.
        case assignment(String)
        /// A form of the instructor's own.
        case form(String)
        /// A section with an invalid heading. Its lines are skipped to avoid follow-up errors.
        case unknown
    }

    /// The version of the format that `labs init` writes.
    package static let format: Int = 3
    private static let lateSettings: [String] = ["deadline", "late-penalty", "late-limit", "grace"]
    package static let settings: [String] =
        [
            "format", "name", "labs", "forms", "profile", "safety-cap", "seeds", "release-also", "time-zone",
            "late-hours",
        ]
        + lateSettings
    private static let mostMistakes: Int = 20

    private let file: String
    private let catalogue: TestCatalogue
    private lazy var tests: [TestCatalogue.Test] = catalogue.tests()
    private var course: Course = Course()
    private var forms: FormSettings = FormSettings()
    private var lineNumber: Int = 0
    private var section: Section = .top
    /// Only `format`, which may be set on a later line, tells whether the profile may have a version.
    private var profile: StoredProfile?
    /// What the instructor must change in a file of an old format, apart from its settings.
    private var upgradeSteps: [String] = []
    /// The line on which each setting, part and test was set.
    private var lines: [String: Int] = [:]
    private var mistakes: [Problem] = []

    /// - Parameter file: the file's name in error messages.
    /// - Throws: all mistakes, each with its line and the nearest valid name.
    package static func read(_ data: Data, named file: String, against catalogue: TestCatalogue)
        throws(Problem) -> Course
    {
        let converted: Data? = UserText.migrated(data).map { Data($0.utf8) }
        let lines: [String]
        do { lines = try UserText.lines(of: converted ?? data) } catch {
            throw Problem("\(file) \(error)")
        }
        var reader = CourseReader(file: file, catalogue: catalogue)
        // Stop at an unsupported format version, because the remaining lines may be valid in that format.
        for line in lines where reader.mistakes.count <= mostMistakes && reader.course.format ?? 1 <= format {
            do { try reader.read(line.trimmed) } catch { reader.mistakes.append(error) }
        }
        if converted != nil {
            // Only a valid file of an old format may have another encoding.
            guard reader.isOld, reader.mistakes.isEmpty else { throw Problem("\(file) \(UserText.wrongEncoding)") }
            reader.upgradeSteps.append("save it as UTF-8")
        }
        if !reader.isOld, let label = reader.profile?.label {
            reader.lineNumber = reader.lines["profile", default: 1]
            do { _ = try Profile(named: label) } catch { reader.mistakes.append(reader.problem("'\(label)' \(error)")) }
        }
        if reader.mistakes.isEmpty {
            do { reader.course.forms = try reader.forms.forms(teaching: reader.course.labs) ?? [.swift] } catch {
                reader.mistakes.append(reader.problem(error))
            }
        }
        guard reader.mistakes.isEmpty else {
            let more = reader.mistakes.count > mostMistakes ? ["\(file) has more mistakes."] : []
            let all = reader.mistakes.prefix(mostMistakes).map(\.description) + more
            throw Problem(all.joined(separator: "\n"))
        }
        // Reject an empty file, such as one left by a failed save, because it would silently select all labs.
        guard !reader.lines.isEmpty else {
            throw Problem("\(file) has no settings. Restore it, or delete it to use the defaults.")
        }
        var course = reader.course
        course.profile = reader.profile?.profile
        if reader.isOld { course.migrate(named: reader.profile, file: file, otherSteps: reader.upgradeSteps) }
        return course
    }

    private var isOld: Bool { course.format ?? 1 < Self.format }

    private init(file: String, catalogue: TestCatalogue) {
        self.file = file
        self.catalogue = catalogue
    }

    private mutating func read(_ line: String) throws(Problem) {
        lineNumber += 1
        if line.isEmpty || line.hasPrefix("#") || line.hasPrefix(";") { return }
        if line.hasPrefix("[") { return try begin(CourseValue(line, isProse: false).text) }
        guard section != .unknown else { return }
        let sides = line.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map { $0.trimmed }
        guard sides.count == 2 else { throw problem("'\(line.prefix(60))' has no '='. Write NAME = VALUE.") }
        let name = CourseValue.unquoted(sides[0])
        let setting = Self.settings.first { Self.folded($0) == Self.folded(name) }
        let value = CourseValue(sides[1], isProse: setting == "name" || setting == "release-also")
        guard !value.text.isEmpty else {
            throw problem("'\(name.prefix(60))' has no value. Add one, or delete the line.")
        }
        switch (section, setting) {
        case (.form(let form), nil):
            guard Form.Custom.settings.contains(name.lowercased()) else {
                throw unknown(name, "a setting of a form", among: Form.Custom.settings)
            }
            try noteOnce("\(name.lowercased()) of \(form)")
            do { try forms.set(name.lowercased(), to: sides[1], on: lineNumber) } catch { throw problem(error) }
        case (.top, "deadline"), (.points, "deadline"), (.hiddenPoints, "deadline"):
            throw problem("a deadline belongs to an assignment. Move this line below a line such as [Lab2A].")
        case (.top, let setting?):
            try noteOnce(setting)
            try set(setting, to: value)
        case (.assignment(let lab), let setting?) where Self.lateSettings.contains(setting):
            try noteOnce("\(setting) of \(lab)")
            course.latePolicies[lab] = try changing(course.latePolicies[lab] ?? LatePolicy(), setting, to: value.text)
        case (.puzzles, let setting?) where Self.lateSettings.contains(setting):
            try noteOnce("\(setting) of the puzzles")
            let policy = course.latePolicies[TestName.puzzlePart] ?? LatePolicy()
            course.latePolicies[TestName.puzzlePart] = try changing(policy, setting, to: value.text)
        case (.puzzles, nil) where Self.folded(name) == "reveal":
            try noteOnce("reveal")
            course.revealedParts = try labs(value, of: "reveal") ?? catalogue.parts
        case (.puzzles, nil): try setPuzzle(name, to: value.text)
        case (_, let setting?):
            throw problem("'\(setting)' is a setting. Move this line above [points] and every other section.")
        case (_, nil) where Self.folded(name) == "reveal":
            throw problem("'reveal' is about puzzles. Move this line below a line [puzzles].")
        case (.points, nil), (.hiddenPoints, nil): try setPoints(of: name, to: value.text)
        case (_, nil) where name.lowercased().hasPrefix("test") || name.contains("/") || lab(name) != nil:
            throw problem("'\(name.prefix(60))' sets points. Move this line below a line [points].")
        case (_, nil): throw unknown(name, "a setting", among: section == .top ? Self.settings : Self.lateSettings)
        }
    }

    private mutating func begin(_ heading: String) throws(Problem) {
        section = .unknown
        let name = heading.hasSuffix("]") ? CourseValue.unquoted(heading.dropFirst().dropLast().trimmed) : ""
        let sections: [String: Section] = ["points": .points, "hiddenpoints": .hiddenPoints, "puzzles": .puzzles]
        if let known = sections[Self.folded(name)] {
            section = known
        } else if name.lowercased().hasPrefix("form ") {
            let form: String = name.dropFirst(5).trimmed.lowercased()
            do { try forms.begin(form, on: lineNumber) } catch { throw problem(error) }
            section = .form(form)
        } else if let lab = lab(name) {
            let parts = catalogue.parts.filter { LabName.part($0, isIn: lab) }
            if !parts.contains(where: course.includes) { try require(part: lab) }
            section = .assignment(lab)
        } else {
            let names = ["points", "hidden points", "puzzles"] + catalogue.names
            throw unknown(heading, "a section", among: names.map { "[\($0)]" })
        }
    }

    /// Normalises a name by ignoring case, spaces, hyphens and underscores.
    private static func folded(_ name: some StringProtocol) -> String {
        name.lowercased().filter { !$0.isWhitespace && !"-_–".contains($0) }
    }

    /// The lab or part that `Lab2A`, `lab 2a`, `2A` or `mit 2a` means.
    private func lab(_ text: some StringProtocol) -> String? {
        let folded = Self.folded(text)
        return catalogue.names.first { [folded, "lab" + folded].contains($0.lowercased()) }
    }

    // MARK: - Settings

    private mutating func set(_ key: String, to value: CourseValue) throws(Problem) {
        let text = value.text
        switch key {
        case "format":
            let format = try number(text, in: 1...1000, for: key)
            course.format = format
            guard format <= Self.format else {
                throw problem("this version of Quorum reads formats 1 to \(Self.format), not \(text). Update the kit.")
            }
        case "name": course.name = text
        case "labs": course.labs = try labs(value, of: key)
        case "forms":
            let words: [Substring] = text.lowercased().split { $0 == "," || $0.isWhitespace }
            forms.listed = (words.map { CourseValue.unquoted(String($0)) }.filter { $0 != "and" }, lineNumber)
        case "profile":
            profile = StoredProfile(text.lowercased().replacing(/([a-z])_?([0-9])/) { "\($0.1) \($0.2)" })
            guard profile != nil else { throw unknown(text, "a profile", among: Profile.allCases.map(\.rawValue)) }
        case "safety-cap": course.safetyCap = try number(text.replacing("%", with: "").trimmed, in: 0...100, for: key)
        case "seeds": course.seeds = try number(text, in: 1...10_000, for: key)
        case "release-also": course.extraFiles = value.items
        case "late-hours":
            let hours: String = LatePolicy.minutes(text).flatMap { $0 % 60 == 0 ? "\($0 / 60)" : nil } ?? text
            course.lateHours = try number(hours, in: 0...10_000, for: key)
        case "time-zone":
            let names = TimeZone.knownTimeZoneIdentifiers + ["UTC"]
            let name = names.first { Self.folded($0) == Self.folded(text) }
            // An abbreviation such as EST would ignore summer time.
            guard let zone = (name ?? (text.contains("/") ? text : nil)).flatMap(TimeZone.init(identifier:)) else {
                throw problem("'\(text.prefix(60))' is not a time zone. Write one such as America/New_York, or UTC.")
            }
            course.timeZone = zone
        default: course.latePolicy = try changing(course.latePolicy, key, to: text)
        }
    }

    /// - Returns: nil for all labs.
    private mutating func labs(_ value: CourseValue, of key: String) throws(Problem) -> [String]? {
        func words(_ text: String) -> [String] {
            text.replacing(/\b(?i:labs?)\s+(?=[0-9])/, with: "Lab").replacing(/\b(?i:mit)\s+(?=[0-9])/, with: "MIT")
                .split { ",;".contains($0) || $0.isWhitespace }
                .map { $0.trimmingCharacters(in: CharacterSet(charactersIn: "\"'“”‘’[]")) }
                .filter { !["", "and"].contains($0.lowercased()) }
        }
        if let rest = value.afterSemicolon.map(words), !rest.isEmpty, rest.allSatisfy({ lab($0) != nil }) {
            throw problem("';' begins a comment. Separate the labs with commas, or begin the comment with '#'.")
        }
        let words = words(value.text)
        guard !words.isEmpty else { throw problem("'\(key)' names no lab. Add one, or delete the line.") }
        if [["all"], ["all", "labs"]].contains(words.map { $0.lowercased() }) { return nil }
        var names: [String] = []
        let count: Int = mistakes.count
        for word in words.prefix(100) {
            guard let name = lab(word) else {
                if word.hasSuffix("5840") {
                    let track = catalogue.names.filter { LabName.isOnTrack($0) && LabName.lab(of: $0) == $0 }
                    mistakes.append(problem("6.5840 is a track. List its labs: \(track.joined(separator: ", "))."))
                    continue
                }
                let nearest = catalogue.names.nearest(to: word.first?.isNumber == true ? "Lab" + word : word)
                mistakes.append(unknown(word, "a lab or part", among: nearest.map { [$0] } ?? []))
                continue
            }
            let overlapping = names.first { LabName.part(name, isIn: $0) || LabName.part($0, isIn: name) }
            if let overlapping { mistakes.append(problem("'\(name)' repeats '\(overlapping)'. List each part once.")) }
            names.append(name)
        }
        return mistakes.count == count ? names : nil
    }

    private func changing(_ policy: LatePolicy, _ key: String, to text: String) throws(Problem) -> LatePolicy {
        func checked<Value>(_ value: Value?, _ advice: String) throws(Problem) -> Value {
            guard let value else { throw problem("'\(text.prefix(60))' is not valid for \(key). \(advice)") }
            return value
        }
        var policy = policy
        switch key {
        case "deadline": policy.deadline = try checked(Timestamp(text), Timestamp.advice(for: text))
        case "late-penalty":
            policy.penalty = try checked(LatePolicy.Penalty(text), "Write 10% per day, 2 points per hour or 20%.")
        case "late-limit": policy.limit = try checked(LatePolicy.minutes(text), "Write a time such as 3 days.")
        default: policy.grace = try checked(LatePolicy.minutes(text), "Write a time such as 15 minutes.")
        }
        return policy
    }

    // MARK: - Points

    private mutating func setPoints(of name: String, to value: String) throws(Problem) {
        let isOff = value.lowercased() == "off"
        let value = value.replacing(/\s*(?i:points?|pts?)$/, with: "")
        let lab = lab(name)
        let folder: String = TestName.target(ofFolder: name)
        let isFolder: Bool = tests.contains { $0.key.hasPrefix("\(folder)/") }
        if let part = catalogue.parts.first(where: { $0 == lab }) ?? (isFolder ? folder : nil) {
            try noteOnce(part)
            try require(part: part)
            guard !isOff else { throw problem("to leave out \(part), remove it from the setting 'labs'.") }
            course.partPoints[part] = try number(value, in: 0...100_000, for: part)
            return
        }
        if let lab {
            let parts = catalogue.parts.filter { LabName.lab(of: $0) == lab }
            throw problem("points are scaled for each part. Write \(parts.or).")
        }
        let test = try test(named: name)
        try noteOnce(test?.key ?? name)
        let points = isOff ? nil : try number(value, in: 0...100_000, for: name, or: ", or off")
        guard let test else {
            let (part, method): (String?, String) = split(name)
            return course.absentTests.append(Course.AbsentTest(name: name, part: part, method: method, points: points))
        }
        if let points { course.testPoints[test.key] = points } else { course.testsOff.insert(test.key) }
    }

    private mutating func setPuzzle(_ name: String, to value: String) throws(Problem) {
        // An installed kit has no puzzles, and must still grade the course's labs.
        let known = catalogue.puzzleFiles
        guard let puzzle = Int(Self.folded(name).replacing("puzzle", with: "")), puzzle > 0,
            known.isEmpty || known[puzzle] != nil
        else { throw problem("'\(name.prefix(60))' is not a puzzle. Write a number from labs puzzles, as in 3 = 5.") }
        try noteOnce("puzzle \(puzzle)")
        let points = value.replacing(/\s*(?i:points?|pts?)$/, with: "")
        course.puzzles[puzzle] = try number(points, in: 0...100_000, for: "puzzle \(puzzle)")
    }

    /// Splits a name such as `Lab2A/testName`, in which the part is optional.
    private func split(_ name: String) -> (part: String?, method: String) {
        let pieces = name.trimmingCharacters(in: CharacterSet(charactersIn: "()")).split(separator: "/").map(\.trimmed)
        guard pieces.count == 2 else { return (nil, pieces.joined(separator: "/")) }
        return (lab(pieces[0]) ?? TestName.target(ofFolder: pieces[0]), pieces[1])
    }

    /// - Returns: nil for a hidden test that is kept elsewhere.
    private mutating func test(named name: String) throws(Problem) -> TestCatalogue.Test? {
        let (part, written): (String?, String) = split(name)
        let method: String = isOld ? TestName.current(written) : written
        if method != written { upgradeSteps.append("rename \(written) to \(method)") }
        // Without a part, skip opt-in labs that the course lacks, because the 6.5840 track reuses test names.
        let candidates = tests.filter { part != nil || !course.leavesUnrequested($0.part) }
        let similar = candidates.filter { test in
            test.method.lowercased() == method.lowercased() && part.map { test.key.hasPrefix("\($0)/") } ?? true
        }
        let matches = similar.contains { $0.method == method } ? similar.filter { $0.method == method } : similar
        guard let first = matches.first else {
            guard section != .hiddenPoints else { return nil }
            if part == nil, let other = tests.first(where: { $0.method == method }) { try require(part: other.part) }
            let names = candidates.map { name.contains("/") ? $0.key : $0.method }
            let advice =
                " If it is a hidden test that this clone lacks, pass its folder to labs grade with --hidden, and move "
                + "the line below [hidden points]."
            let mistake = unknown(name, "a test or part", among: catalogue.parts + names).description
            throw Problem(mistake + (name.lowercased().contains("test") ? advice : ""))
        }
        let included = matches.filter { course.includes(part: $0.part) }
        let keys = Set(included.map(\.key)).sorted()
        guard keys.count < 2 else { throw problem("several parts have a test \(name). Write \(keys.or).") }
        if included.isEmpty { try require(part: first.part) }
        return included[0]
    }

    private func require(part: String) throws(Problem) {
        guard !course.includes(part: part) else { return }
        throw problem("\(part) is not in this course. Add it to the setting 'labs', or delete this line.")
    }

    // MARK: - Mistakes

    private func number(_ text: String, in bounds: ClosedRange<Int>, for name: String, or other: String = "")
        throws(Problem) -> Int
    {
        if let number = Int(text) ?? decimal(text).flatMap({ Int(exactly: $0) }), bounds.contains(number) {
            return number
        }
        throw problem(
            "'\(text.prefix(60))' is not valid for \(name.prefix(60)). Write a whole number from \(bounds.lowerBound) "
                + "to \(bounds.upperBound)\(other).")
    }

    private mutating func noteOnce(_ name: String) throws(Problem) {
        guard let earlier = lines.updateValue(lineNumber, forKey: name) else { return }
        throw problem("\(name) is already set on line \(earlier). Delete one of the two lines.")
    }

    private func unknown(_ name: String, _ kind: String, among names: [String]) -> Problem {
        let advice = names.nearest(to: name).map { " The nearest valid name is '\($0)'." } ?? ""
        return problem("'\(name.prefix(60))' is not \(kind).\(advice)")
    }

    private func problem(_ mistake: FormSettings.Mistake) -> Problem {
        Problem("\(file):\(mistake.line): \(mistake.text)")
    }

    private func problem(_ text: String) -> Problem {
        Problem("\(file):\(lineNumber): \(text)")
    }
}

extension [String] {
    fileprivate var or: String { joined(separator: " or ") }
}
