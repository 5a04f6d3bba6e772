/// One thing that a solution must do. Failures cite it by its number.
package struct Requirement: Codable, Sendable {
    /// The part and a sequence number, such as `2A.4` or `MIT2A.1`. The numbers follow the order of the lab's page.
    package let number: String
    package let severity: Severity
    /// The requirement in one plain sentence. Limits that tests enforce are written in digits, and all other numbers in
    /// words.
    package let sentence: String
    /// The kinds of failure that violate the requirement. They all have its severity.
    package let kinds: [String]
    /// Those of `kinds` that are precursors of harm. Nil if older graders reported the requirement.
    package let precursors: [String]?
    /// The tests that target the requirement. An efficiency or convention violation fails only these tests.
    package let tests: [String]
    /// Other tests that check it.
    package let alsoIn: [String]
    /// Whether every test checks the requirement, including the tests of later labs.
    package let isGeneral: Bool
    /// Whether MIT's tester enforces this requirement. If so, the `mit` profile enforces it in every MIT test that
    /// checks it.
    package let isMITs: Bool

    /// A test's name is its method. If two parts of a lab have that method, write `3B/testName` or `MIT4B/testName`.
    package init(
        number: String, severity: Severity, sentence: String, kinds: [String], precursors: [String]? = nil,
        tests: [String], alsoIn: [String], isGeneral: Bool, isMITs: Bool
    ) {
        self.number = number
        self.severity = severity
        self.sentence = sentence
        self.kinds = kinds
        self.precursors = precursors
        self.tests = tests
        self.alsoIn = alsoIn
        self.isGeneral = isGeneral
        self.isMITs = isMITs
    }

    /// The part that it belongs to, such as `2A` or `MIT2A`.
    package var part: Substring { number.prefix { $0 != "." } }
}
