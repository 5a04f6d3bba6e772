import Foundation

/// Makes failed XCTest assertions cost a test its points. By itself, XCTest would only print them.
final class Assertions {
    /// Whether `grade` is running. If so, an XCTest failure between two runs comes from the harness itself.
    var isGrading: Bool = false
    /// The first assertion that failed outside a scenario.
    private var outside: LabFailure?
    /// The scenarios that have been scored.
    private var scored: [(scorekeeper: Scorekeeper, verdicts: [RunVerdict])] = []

    /// - Returns: whether XCTest should show the failure. Inside a run, the run's report does that.
    func didFail(_ description: String, at source: SourceLine) -> Bool {
        let file: String = URL(fileURLWithPath: source.file).lastPathComponent
        let text: String = description.hasSuffix(" - ") ? String(description.dropLast(3)) : description
        var failure: LabFailure = LabFailure(.assertionFailed, message: "\(file):\(source.line): \(text)")
        failure.assertion = source
        // The diagnosis repeats a run after its test has ended.
        if isGrading || CurrentRun.world != nil {
            CurrentRun.world?.simulator.stop(with: failure)
            return CurrentRun.world == nil
        }
        guard outside == nil else { return true }
        outside = failure
        for (scorekeeper, verdicts) in scored {
            scorekeeper.revise(verdicts, to: verdicts.map { applied(to: $0, by: scorekeeper.judge) })
        }
        return true
    }

    /// An assertion outside the scenario fails every run. One before it has seen no run, so it cites no requirement.
    func applied(to verdict: RunVerdict, by judge: Judge = .strict) -> RunVerdict {
        var verdict: RunVerdict = verdict
        if verdict.earnsPoints { verdict.restOfTest?.finding = outside.map(judge.cite) }
        verdict.finding = verdict.finding ?? outside.map(judge.cite)
        return verdict
    }

    func didScore(_ verdicts: [RunVerdict], in scorekeeper: Scorekeeper) {
        scored.append((scorekeeper, verdicts))
    }
}
