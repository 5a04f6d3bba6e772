import BuildLayout
import Foundation
import RunRecord
import Simulation

/// A few lines about the first failed run, which let a student stop without waiting for the other tests.
enum FirstFailure {
    /// Whether a run is the first reason to stop. A test that runs alone gets its report soon enough, except
    /// after a livelock, whose replay is slow.
    /// - Parameter entry: the test's runs, including this one.
    static func isDue(_ verdict: RunVerdict, of entry: Gradebook.Entry) -> Bool {
        guard let failure = verdict.failure, Report.isDeferred,
            !SelectedTests.isAlone || failure.kind.rawValue == SimulationFailure.Kind.livelock.rawValue
        else { return false }
        // Another process may have run the earlier tests.
        return isReasonToStop(entry) && !Gradebook.current.withLock({ $0.entries }).contains(where: isReasonToStop)
    }

    /// The end of the notice: the departure that a replay has found, or else the check's questions.
    static func ending(about verdict: RunVerdict, departure: String?) -> [String] {
        let question: String? = verdict.beginning == nil ? verdict.failure?.question : nil
        let fact: FailureReport.Fact? =
            departure.map { .init(.departure, $0) } ?? question.map { .init(.check, $0) }
        return fact?.lines(width: LineWidth.ofText) ?? []
    }

    /// False for a failure that the chosen step expects.
    private static func isReasonToStop(_ entry: Gradebook.Entry) -> Bool {
        entry.worst != nil && (StepSelection.number == nil || !StepProgress(entries: [entry]).failsAsExpected)
    }

    /// - Parameter remaining: the tests that have yet to run.
    static func lines(about verdict: RunVerdict, of test: String, on page: LabPage?, before remaining: [String] = [])
        -> [String]
    {
        guard let finding = verdict.finding else { return [] }
        var facts: [FailureReport.Fact] = [.init(.problem, verdict.beginning?.sentence ?? finding.failure.message)]
        if let step = page.flatMap({ step(of: test, on: $0, after: verdict, before: remaining) }) {
            facts.append(.init(.step, step))
        }
        return ["First failure: \(TestName(test).method), with seed \(LabEnvironment.name(ofSeed: verdict.seed))"]
            + facts.flatMap { $0.lines(width: LineWidth.ofText) }
            + [
                "  A report follows the last test. To get it sooner, press Ctrl-C and repeat only this run:",
                SuggestedCommand.replay(test, verdict).line,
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
        let mayBeEarly: Bool =
            first.number < own.number && StepSelection.number == nil && verdict.finding?.citation.canBeExpected == true
        // Only the report can say which step teaches the rule, because that depends on a replay.
        return "This test belongs to \(name(own))."
            + (mayBeEarly ? " If you are at an earlier step, it may fail until then, so wait for the report." : "")
    }
}
