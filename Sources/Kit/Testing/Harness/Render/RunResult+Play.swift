import RunRecord

extension RunResult {
    /// The report of a failed run without the commands that repeat it, which do not apply to a player's run.
    package func reportOfPlay(named name: String) -> String {
        var result = self
        result.verdict.beginning = nil
        let explanation: Explanation = Explanation(
            causes: causes(), variables: recording?.variables, backtrace: recording?.stuckTask.map(Backtrace.init(of:)))
        var report: FailureReport = FailureReport(of: result, test: name, explanation: explanation)
        report.commands = []
        return report.text
    }
}
