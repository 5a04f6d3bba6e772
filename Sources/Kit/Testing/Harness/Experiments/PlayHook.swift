import RunRecord

/// Runs instead of a test when `labs play` has started the graders.
package protocol PlayHook: Sendable {
    /// Answers requests until standard input is closed.
    static func serve(rubric: Rubric, series: (Judge) -> Series)
}

extension RunResult {
    /// The report of a failed run without the commands that repeat it, which do not apply to a player's run.
    package func reportOfPlay(named name: String) -> String {
        var result = self
        result.verdict.beginning = nil
        let explanation: Explanation = Explanation(
            causes: causes(), variables: recording?.variables, backtrace: recording?.backtrace)
        var report: FailureReport = FailureReport(of: result, test: name, explanation: explanation)
        report.commands = []
        return report.text
    }
}
