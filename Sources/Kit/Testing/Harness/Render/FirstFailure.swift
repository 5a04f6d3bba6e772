import BuildLayout
import Foundation
import RunRecord

/// A few lines about the first failed run, which let a student stop without waiting for the other tests.
enum FirstFailure {
    /// Whether a failure of this test would be the first. A test that runs alone gets its report soon enough.
    private static func isDue(in entry: Gradebook.Entry) -> Bool {
        Report.isDeferred && !SelectedTests.isAlone && entry.failures.isEmpty
            && Gradebook.current.withLock { $0.entries.allSatisfy(\.failures.isEmpty) }
    }

    /// - Parameter entry: the test's earlier runs.
    static func announceIfDue(_ verdict: RunVerdict, after entry: Gradebook.Entry) {
        let test: String = entry.test
        guard verdict.failure != nil, isDue(in: entry), !isExpected(verdict, of: test) else { return }
        let remaining: [String] = SelectedTests.following(test)
        let notice: [String] = lines(about: verdict, of: test, on: LabPage.of(test), before: remaining)
        PromptOutput.write(([""] + notice + ["", ""]).joined(separator: "\n"))
    }

    /// A failure that the chosen step expects is no reason to stop.
    private static func isExpected(_ verdict: RunVerdict, of test: String) -> Bool {
        var entry: Gradebook.Entry = Gradebook.Entry(test: test, points: 0)
        entry.add(verdict)
        return StepSelection.number != nil && StepProgress(entries: [entry]).failsAsExpected
    }

    /// - Parameter remaining: the tests that have yet to run.
    static func lines(about verdict: RunVerdict, of test: String, on page: LabPage?, before remaining: [String] = [])
        -> [String]
    {
        guard let finding = verdict.finding else { return [] }
        var facts: [FailureReport.Fact] = [.init(.problem, verdict.beginning?.sentence ?? finding.failure.message)]
        if verdict.beginning == nil, let question = finding.failure.question { facts.append(.init(.check, question)) }
        if let step = page.flatMap({ step(of: test, on: $0, after: verdict, before: remaining) }) {
            facts.append(.init(.step, step))
        }
        return ["First failure: \(TestName(test).method), with seed \(LabEnvironment.name(ofSeed: verdict.seed))"]
            + facts.flatMap { $0.lines(width: LineWidth.ofText) }
            + [
                "  A report follows the last test. To get it sooner, press Ctrl-C and repeat only this run:",
                SuggestedCommand.replay(test, seed: verdict.seed).line,
            ]
    }

    private static func step(of test: String, on page: LabPage, after verdict: RunVerdict, before remaining: [String])
        -> String?
    {
        func name(_ step: LabPage.Step) -> String { "step \(step.number), \(step.title)" }
        guard let own = page.step(of: test), let first = page.firstStep(running: test) else { return nil }
        // Apple's XCTest runs the tests in alphabetical order.
        if remaining.contains(where: {
            TestName($0).part == TestName(test).part && page.firstStep(running: $0)?.number ?? .max < first.number
        }) {
            return "Tests of earlier steps have yet to run. Wait for the report, which names the step to work on."
        }
        if verdict.beginning != nil { return "This test is first run in \(name(first))." }
        // A step can run a test that still fails, before the tests of the steps in between.
        let remark: String? =
            first.number < own.number && StepSelection.number == nil && verdict.finding?.citation.canBeExpected == true
            ? "If you are at an earlier step, it may fail until then, so wait for the report."
            : page.reminder(of: verdict.finding?.citation.requirement, violatedIn: test)
        return "This test belongs to \(name(own)). \(remark ?? "")"
    }
}
