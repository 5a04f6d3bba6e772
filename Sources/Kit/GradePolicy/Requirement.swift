/// One thing that a solution must do. Failures cite it by its number.
package struct Requirement: Codable, Sendable {
    /// The part and a count, such as `2A.4`. The numbers follow the order in which the hand-out builds the lab.
    package let number: String
    package let severity: Severity
    /// One plain sentence. It writes the bounds that tests enforce in digits, and all other numbers in words.
    package let sentence: String
    /// The kinds of failure that break it. All have its severity.
    package let kinds: [String]
    /// The tests that are about it. A slip fails these tests and no others.
    package let tests: [String]
    /// Other tests that check it.
    package let alsoIn: [String]
    /// Whether it is checked in any test, also in those of later labs.
    package let isGeneral: Bool

    /// A test's name is its method. If two parts of a lab have that method, write `3B/testName`.
    package init(
        number: String, severity: Severity, sentence: String, kinds: [String], tests: [String], alsoIn: [String],
        isGeneral: Bool
    ) {
        (self.number, self.severity, self.sentence, self.kinds) = (number, severity, sentence, kinds)
        (self.tests, self.alsoIn, self.isGeneral) = (tests, alsoIn, isGeneral)
    }

    /// The part that it belongs to, such as `2A`.
    package var part: Substring { number.prefix { $0 != "." } }
}

/// The name of a test, taken apart.
package struct TestName: Sendable {
    /// `2A` if its target is `Lab2ATests`. Nil for any other target, such as that of a hidden test.
    package let part: Substring?
    package let method: Substring

    /// - Parameter name: `Target.Class/method`.
    package init(_ name: String) {
        let target = name.prefix { $0 != "." }
        part = target.hasPrefix("Lab") && target.hasSuffix("Tests") ? target.dropFirst(3).dropLast(5) : nil
        method = name.split(separator: "/").last ?? ""
    }

    /// Whether a rubric means this test by `testName` or `3B/testName`.
    package func matches(_ name: String) -> Bool {
        guard let part, name.hasSuffix(method) else { return false }
        return name == method || name == "\(part)/\(method)"
    }
}
