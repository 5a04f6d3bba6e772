/// What a test program tells the `labs` command that started it, besides its results. Each is a line of JSON in a
/// temporary file, so the format can change with the kit.
package enum GraderMessage: Codable, Sendable {
    /// What a slow test is doing.
    case progress(String)
    case summary(TestSummary)

    /// Names the file.
    package static let variable: String = "QUORUM_MESSAGES"
}

/// What a test program prints after its last test.
package struct TestSummary: Codable, Sendable {
    package var lines: [String]
    /// The failure to work on.
    package let report: FailureReport?
    /// That failure's main facts and the next step, without the score.
    package let advice: [String]

    package init(lines: [String], report: FailureReport? = nil, advice: [String] = []) {
        self.lines = lines
        self.report = report
        self.advice = advice
    }
}
