import RunRecord

/// What became of a test's scenario.
struct FinishedTest {
    let entry: Gradebook.Entry
    let source: SourceLine
    /// Those of all seeds; empty if a run has ended the process.
    let verdicts: [RunVerdict]
    /// The run with the worst failure, or else the first.
    let shown: RunVerdict
    /// The real time of its runs; nil to add up their own times.
    var elapsed: Duration?
    /// Nil if the test passed.
    var report: FailureReport?
    /// The last events of a run that passed, if `LAB_EVENTS` asks for them.
    var events: [String]?
    /// The reports of its warnings, if it has passed and runs alone.
    var warnings: [FailureReport] = []

    var hasEndedProcess: Bool { verdicts.isEmpty }

    var eventLines: [String] {
        guard let events else { return [] }
        let which: String = verdicts.count == 1 ? "" : ", the first of \(verdicts.count)"
        return ["  The last events of seed \(LabEnvironment.name(ofSeed: shown.seed))\(which):"]
            + events.map { "    \($0.escaped.plain)" }
    }

    /// What XCTest is told of a failure.
    var failureText: String? { report.map { $0.isPrinted ? "\n" + $0.text : Report.line(for: shown, among: verdicts) } }
}

extension FinishedTest {
    /// The result of a test whose latest run ends the process.
    init(ending entry: Gradebook.Entry, at source: SourceLine, with verdict: RunVerdict, report: FailureReport) {
        self.init(entry: entry, source: source, verdicts: [], shown: verdict, report: report)
    }
}
