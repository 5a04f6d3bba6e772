import BuildLayout
import Foundation
import RunRecord

/// A few lines about the first failed run, which let a student stop without waiting for the other tests.
enum FirstFailure {
    /// Only the tests' thread uses it.
    nonisolated(unsafe) private static var isAnnounced: Bool = false

    /// A test that runs alone gets its report soon enough. Call `complete` if this returns true.
    /// - Parameter entry: the test's earlier runs.
    static func announceIfDue(_ verdict: RunVerdict, after entry: Gradebook.Entry) -> Bool {
        guard verdict.failure != nil, !isAnnounced, Report.isDeferred, !SelectedTests.isAlone else { return false }
        var latest: Gradebook.Entry = entry
        latest.add(verdict)
        // Another process may have run the earlier tests.
        guard isReasonToStop(latest), !Gradebook.current.withLock({ $0.entries }).contains(where: isReasonToStop) else {
            return false
        }
        isAnnounced = true
        let notice: [String] = lines(
            about: verdict, of: entry.test, on: LabPage.of(entry.test), before: SelectedTests.following(entry.test))
        PromptOutput.write(([""] + notice + [""]).joined(separator: "\n"))
        return true
    }

    /// Ends the notice with the departure that a replay has found, or else with the check's questions.
    static func complete(_ verdict: RunVerdict, departure: String? = nil) {
        let question: String? = verdict.beginning == nil ? verdict.failure?.question : nil
        let fact: FailureReport.Fact? =
            departure.map { .init(.departure, $0) } ?? question.map { .init(firstQuestionsOf: $0) }
        PromptOutput.write(((fact?.lines(width: LineWidth.ofText) ?? []) + ["", ""]).joined(separator: "\n"))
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
            : verdict.finding.flatMap { page.step(teaching: $0.citation, violatedIn: test) }.map {
                "The broken rule is taught in \(name($0))."
            }
        return "This test belongs to \(name(own)). \(remark ?? "")"
    }
}
