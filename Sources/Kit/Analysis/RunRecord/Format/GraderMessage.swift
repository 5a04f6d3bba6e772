/// What a test program tells the `labs` command that started it, besides its results. Each is a line of JSON in a
/// temporary file, so the format can change with the kit.
package enum GraderMessage: Codable, Sendable {
    /// What a slow test is doing.
    case progress(String)
    /// Further rows of the list of tests, in the terminal's form.
    case rows([String])
    case summary(TestSummary)

    /// Names the file.
    package static let variable: String = "QUORUM_MESSAGES"
    /// With `1`, the messages have the form for a terminal.
    package static let terminalVariable: String = "QUORUM_TERMINAL"
}

/// What a test program prints after its last test.
package struct TestSummary: Codable, Sendable {
    package var lines: [String]
    /// The failure to work on.
    package let report: FailureReport?
    /// That failure's main facts and the next step, without the score.
    package var advice: [String]
    /// In the terminal's form, the rest of its report.
    package var details: [String]?

    package init(lines: [String], report: FailureReport? = nil, advice: [String] = [], details: [String]? = nil) {
        self.lines = lines
        self.report = report
        self.advice = advice
        self.details = details
    }
}
