import Foundation

/// Reads a course file. Sources/Docs/teaching.md describes the format.
package struct CourseReader {
    /// The version of the format that `labs init` writes.
    package static let format: Int = 2
    private static let settings: [String] = [
        "format", "name", "labs", "profile", "safety-cap", "seeds", "release-also",
    ]

    private let file: String
    private let catalogue: TestCatalogue
    private lazy var tests: [TestCatalogue.Test] = catalogue.tests()
    private var course: Course = Course()
    private var lineNumber: Int = 0
    private var isInPoints: Bool = false
    /// As it was written. Its version can depend on a later line, the format.
    private var profile: String?
    /// The line on which each setting, part and test was set.
    private var lines: [String: Int] = [:]

    /// - Parameter file: what errors call the file.
    /// - Throws: the first mistake, with its line and the nearest valid name.
    package static func read(_ data: Data, named file: String, against catalogue: TestCatalogue)
        throws(Course.Problem) -> Course
    {
        let lines: [String]
        do { lines = try UserText.lines(of: data) } catch {
            throw Course.Problem(description: "\(file) \(error.reason)")
        }
        var reader = CourseReader(file: file, catalogue: catalogue)
        for line in lines { try reader.read(line.trimmed) }
        // A failed save must not pass for a course with all labs.
        guard !reader.lines.isEmpty else {
            throw Course.Problem(description: "\(file) has no settings. Restore it, or delete it to use the defaults.")
        }
        var course = reader.course
        course.format = course.format ?? 1
        course.profile = reader.profile.flatMap { Profile($0, at: course.defaultRevision) }
        return course
    }

    private init(file: String, catalogue: TestCatalogue) {
        (self.file, self.catalogue) = (file, catalogue)
    }

    private mutating func read(_ line: String) throws(Course.Problem) {
        lineNumber += 1
        if line.isEmpty || line.hasPrefix("#") || line.hasPrefix(";") { return }
        if line.hasPrefix("[") {
            guard line.withoutComment == "[points]" else { throw unknown(line, "a section", among: ["[points]"]) }
            isInPoints = true
            return
        }
        let sides = line.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map { $0.trimmed }
        guard sides.count == 2 else { throw problem("'\(line.prefix(60))' has no '='. Write NAME = VALUE.") }
        // A course's name may contain any character.
        var value = sides[0] == "name" ? sides[1] : sides[1].withoutComment
        if value.count > 1, value.hasPrefix("\""), value.hasSuffix("\"") {
            value = value.dropFirst().dropLast().trimmed
        }
        guard !value.isEmpty else { throw problem("'\(sides[0])' has no value. Add one, or delete the line.") }
        try isInPoints ? setPoints(of: sides[0], to: value) : set(sides[0], to: value)
    }

    // MARK: - Settings

    private mutating func set(_ key: String, to value: String) throws(Course.Problem) {
        let list = value.split(separator: ",").map(\.trimmed).filter { !$0.isEmpty }
        switch key {
        case "format":
            guard let format = Int(value), (1...Self.format).contains(format) else {
                throw problem("this version of Quorum reads formats 1 to \(Self.format), not \(value). Update the kit.")
            }
            course.format = format
        case "name": course.name = value
        case "labs": course.labs = try labs(value.split { $0 == "," || $0.isWhitespace }.map(String.init))
        case "profile":
            guard Profile(value) != nil else {
                let hasVersion = value.contains(where: \.isNumber)
                throw unknown(value, "a profile", among: Profile.all.map { hasVersion ? $0.label : $0.name.rawValue })
            }
            profile = value
        case "safety-cap": course.safetyCap = try number(value.replacing("%", with: "").trimmed, in: 0...100, for: key)
        case "seeds": course.seeds = try number(value, in: 1...10_000, for: key)
        case "release-also": course.extraFiles = list
        case _ where key.hasPrefix("test") || key.hasPrefix("Lab") && key.dropFirst(3).first?.isNumber == true:
            throw problem("'\(key)' sets points. Move this line below a line [points].")
        default: throw unknown(key, "a setting", among: Self.settings)
        }
        try noteOnce(key)
    }

    private func labs(_ names: [String]) throws(Course.Problem) -> [String] {
        guard !names.isEmpty else { throw problem("'labs' names no lab. Add one, or delete the line.") }
        for (index, name) in names.enumerated() {
            guard catalogue.names.contains(name) else { throw unknown(name, "a lab or part", among: catalogue.names) }
            let overlapping = names[..<index].first { earlier in
                [name, TestName.lab(of: name)].contains(earlier) || TestName.lab(of: earlier) == name
            }
            if let overlapping { throw problem("'\(name)' repeats '\(overlapping)'. List each part once.") }
        }
        return names
    }

    // MARK: - Points

    private mutating func setPoints(of name: String, to value: String) throws(Course.Problem) {
        if Self.settings.contains(name) { throw problem("'\(name)' is a setting. Move this line above [points].") }
        if catalogue.parts.contains(name) || tests.contains(where: { $0.part == name }) {
            try require(part: name)
            guard value != "off" else { throw problem("to leave out \(name), remove it from the setting 'labs'.") }
            course.partPoints[name] = try number(value, in: 0...100_000, for: name)
            return try noteOnce(name)
        }
        let test = try test(named: name)
        if value == "off" {
            course.testsOff.insert(test.key)
        } else {
            course.testPoints[test.key] = try number(value, in: 0...100_000, for: name, or: ", or off")
        }
        try noteOnce(test.key)
    }

    private mutating func test(named name: String) throws(Course.Problem) -> TestCatalogue.Test {
        let parts = catalogue.parts.filter { TestName.lab(of: $0) == name }
        guard parts.isEmpty else { throw problem("points are scaled for each part. Write \(parts.or).") }
        let matches = tests.filter { $0.method == name || $0.key == name }
        guard let first = matches.first else {
            let names = tests.map { name.contains("/") ? $0.key : $0.method }
            throw unknown(name, "a test or part", among: catalogue.parts + names)
        }
        let included = matches.filter { course.includes(part: $0.part) }
        let keys = Set(included.map(\.key)).sorted()
        guard keys.count < 2 else { throw problem("several parts have a test \(name). Write \(keys.or).") }
        if included.isEmpty { try require(part: first.part) }
        return included[0]
    }

    private func require(part: String) throws(Course.Problem) {
        guard !course.includes(part: part) else { return }
        throw problem("\(part) is not in this course. Add it to the setting 'labs', or delete this line.")
    }

    // MARK: - Mistakes

    private func number(_ text: String, in bounds: ClosedRange<Int>, for name: String, or other: String = "")
        throws(Course.Problem) -> Int
    {
        if let number = Int(text), bounds.contains(number) { return number }
        throw problem(
            "'\(text.prefix(60))' is not valid for \(name). Write a whole number from \(bounds.lowerBound) to "
                + "\(bounds.upperBound)\(other).")
    }

    private mutating func noteOnce(_ name: String) throws(Course.Problem) {
        guard let earlier = lines.updateValue(lineNumber, forKey: name) else { return }
        throw problem("\(name) is already set on line \(earlier). Delete one of the two lines.")
    }

    private func unknown(_ name: String, _ kind: String, among names: [String]) -> Course.Problem {
        let advice = names.nearest(to: name).map { " The nearest valid name is '\($0)'." } ?? ""
        return problem("'\(name.prefix(60))' is not \(kind).\(advice)")
    }

    private func problem(_ text: String) -> Course.Problem {
        Course.Problem(description: "\(file):\(lineNumber): \(text)")
    }
}

extension StringProtocol {
    fileprivate var trimmed: String { trimmingCharacters(in: .whitespaces) }
    fileprivate var withoutComment: String { prefix { $0 != "#" }.trimmed }
}

extension [String] {
    fileprivate var or: String { joined(separator: " or ") }
}
