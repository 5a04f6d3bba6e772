import RunRecord
import Synchronization

/// The test that is being graded. If one of its runs ends the process, this takes it through the remaining stages.
struct RunningTest {
    /// Written between runs, and read by the watchdog and by forked copies.
    static let current: Mutex<RunningTest?> = Mutex(nil)

    /// Has the results of the test's earlier runs.
    var scorekeeper: Scorekeeper
    let source: SourceLine
    var seed: UInt64 = 0
    /// See `RunVerdict.runFile`.
    var runFile: String?
    /// Whether the test's result is final, and its runs are only repeated for the report.
    var isScored: Bool = false

    var name: String { scorekeeper.judge.name }

    /// Tells `labs grade` about a safety violation at once. The solution runs on until the run's result is written, and
    /// could avoid the safety cap by ending or stalling the process in the meantime.
    static func announce(_ error: any Error) {
        guard let failure = error as? LabFailure, failure.severity == .safety,
            LabEnvironment.current.isGradingSubmission,
            let path = LabEnvironment.current.results, let test = current.withLock({ $0 })
        else { return }
        try? ResultsFile.announce(test.scorekeeper.judge.cite(failure), test: test.name, seed: test.seed, to: path)
    }

    /// Scores and reports a run that has crashed or blocked the thread.
    /// - Parameter world: the run, if it is safe to inspect.
    mutating func end(with failure: LabFailure, in world: World?, _ backtrace: Backtrace?) {
        var run: RunResult = RunResult(seed: seed, endedBy: failure, in: world, judge: scorekeeper.judge)
        run.verdict.runFile = runFile
        var explanation: Explanation = Explanation(backtrace: backtrace)
        explanation.backtrace?.save(as: RecordFiles.name(of: run, name))
        if isScored {
            run.verdict.finding?.failure.message +=
                " This happened while the test's report was being made"
                + (scorekeeper.judge.isOutsideKit ? "." : ", so it costs no points.")
        }
        var report: FailureReport = FailureReport(
            of: run, test: name, source: source, explanation: explanation, style: Reporter.style)
        report.isPrinted = isScored || !Report.isDeferred
        scorekeeper.entry.report = report
        Reporter.testDidEnd(FinishedTest(ending: scorekeeper.entry, at: source, with: run.verdict, report: report))
        guard !isScored else { return }
        try? RecordFiles.save(run, of: name)
        try? scorekeeper.note(run.verdict)
        Reporter.runDidEnd(run.verdict, of: scorekeeper.entry)
        scorekeeper.entry.wasStoppedEarly = Patience.isReduced && failure.kind == .blocked
        scorekeeper.testDidEnd()
    }
}
