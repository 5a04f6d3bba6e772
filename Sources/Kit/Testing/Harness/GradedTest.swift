import CourseFile
import RunRecord
import XCTest
import Experiments
import Foundation
import KitSupport

/// Takes a test's scenario through the four stages: run, judge, explain and render.
struct GradedTest {
    /// What XCTest must be told.
    enum Ending {
        case done
        case failed(text: String, assertion: SourceLine?)
        case leftOut(reason: String)
    }

    let test: DeclaredTest

    private var name: String { test.name }
    private var source: SourceLine { test.source }
    private var shrunkRun: Pin? { Gradebook.current.withLock { $0.shrunkRun } }
    private var environment: LabEnvironment { .current }

    func perform() -> Ending {
        Self.prepare()
        guard test.points != nil || runsWithoutPoints() else {
            return .leftOut(reason: "it is not in \(test.excluder)")
        }
        var runner: SeedRunner = test.runner(for: shrunkRun)
        var scorekeeper = Scorekeeper(judge: runner.judge, points: test.points ?? 0)
        FatalEnding.testWillBegin(RunningTest(scorekeeper: scorekeeper, source: source, runFile: runner.replay?.file))
        Reporter.testWillBegin(name)
        defer {
            Progress.testDidEnd()
            FatalEnding.testDidEnd()
        }
        if environment.shrinks, runner.replay == nil, let shrunk = Shrinking(test: name, series: runner.series).run() {
            Gradebook.current.withLock { $0.shrunkRun = shrunk }
            runner = test.runner(for: shrunk)
        }
        // A replay runs only its own test.
        if let replay = runner.replay, replay.run.test != name {
            Reporter.terminal?.testIsLeftOut(name, reason: "it is not the test of the replay")
            return .done
        }
        return grade(runner, &scorekeeper)
    }

    /// Whether to run a test that is left out. It runs only if it was picked by name, and the solution can run it.
    private func runsWithoutPoints() -> Bool {
        let isReplay: Bool = environment.replay != nil || shrunkRun != nil
        if isReplay || environment.isGradingSubmission { return true }
        if !test.isExempt, SelectedTests.isPickedByUser(name) { return true }
        if ParallelRun.current?.leavesOutEverything(from: name) ?? true {
            let remedy: String = test.isExempt ? "Name others." : "To run one anyway, filter by its name."
            ScoreObserver.exclusion = "\(test.excluder) has none of these tests. \(remedy)"
        }
        return false
    }

    private func grade(_ usual: SeedRunner, _ scorekeeper: inout Scorekeeper) -> Ending {
        let start: ContinuousClock.Instant = .now
        // The first test waits for the whole pass, which is not its own time.
        let isTimed: Bool = !FirstPass.current.isDue
        let failedPin: (runner: SeedRunner, result: RunResult)? =
            environment.isOneRun || usual.replay != nil ? nil : firstFailedPin(&scorekeeper)
        let runner: SeedRunner = failedPin?.runner ?? usual
        let (verdicts, shown): ([RunVerdict], RunResult) =
            failedPin.map { ([$0.result.verdict], $0.result) } ?? runner.runAll { run(at: $0, runner, &scorekeeper) }
        FatalEnding.runsDidEnd(scorekeeper)
        scorekeeper.testDidEnd()
        // A later XCTest assertion can still fail the test. The labs' own tests use none.
        if runner.judge.isAdded { test.assertions.didScore(verdicts, in: scorekeeper) }
        let explainer: Explainer = Explainer(series: runner.series)
        var result: FinishedTest = FinishedTest(
            entry: scorekeeper.entry, source: source, verdicts: verdicts, shown: shown.verdict,
            elapsed: isTimed ? .now - start : nil)
        var assertion: SourceLine?
        switch shown.finding {
        case nil:
            if environment.events != nil { result.events = shown.evidence.events }
            if SelectedTests.filter == [name] { result.warnings = warnings(of: verdicts, explainer) }
        case let finding?
        where runner.judge.isAdded && finding.failure.kind == .testError && finding.citation.requirement == nil:
            var report: FailureReport = FailureReport(ofMistakeIn: name, shown.verdict, among: verdicts)
            report.isPrinted = Reporter.style == nil
            if Report.isNeeded { scorekeeper.keep(report) }
            result.report = report
        case let finding?:
            result.report = report(shown, among: verdicts, of: runner.dueSeeds, explainer, scorekeeper)
            assertion = finding.failure.assertion
        }
        Reporter.testDidEnd(result)
        if let run = runner.replay?.run { remark(on: run, shown, isOutsideKit: runner.judge.isOutsideKit) }
        return result.failureText.map { .failed(text: $0, assertion: assertion) } ?? .done
    }

    private func firstFailedPin(_ scorekeeper: inout Scorekeeper) -> (runner: SeedRunner, result: RunResult)? {
        for pin in test.pins {
            let runner: SeedRunner = test.runner(for: pin)
            let result: RunResult = run(at: 0, runner, &scorekeeper)
            if result.finding != nil { return (runner, result) }
            scorekeeper.entry.pins += 1
            if let (file, run) = pin.saved, let sentence = run.divergence(unusedChoices: result.unusedChoices) {
                remark(
                    "note: \(file) passes, but no longer repeats: \(sentence) To check that it still catches the bug, "
                        + "put the bug back and run the test.")
            }
        }
        return nil
    }

    /// A saved run that has lost its failure may have lost its faults too, so a pass proves little.
    private func remark(on run: RunFile, _ result: RunResult, isOutsideKit: Bool) {
        let kind: String? = result.failure?.kind.rawValue
        guard isOutsideKit else {
            run.remark(ifNow: kind, in: KitVersion(ofKit: LabEnvironment.kit)).map(Reporter.remark)
            return
        }
        guard kind != run.rule else { return }
        let sentence: String =
            run.divergence(unusedChoices: result.unusedChoices).map { "It no longer repeats: \($0)" }
            ?? "A change to the code can also move a bug to other runs."
        remark("note: the saved run no longer fails with \(run.rule). \(sentence) Run the test with many seeds too.")
    }

    private func remark(_ text: String) { Reporter.remark(Report.wrapped(text, indent: 0).joined(separator: "\n")) }

    private func run(at index: Int, _ runner: SeedRunner, _ scorekeeper: inout Scorekeeper) -> RunResult {
        if let timeLeft = FirstPass.current.willRun(name, at: index) { Progress.update(timeLeft: timeLeft) }
        Progress.willRunSeed(at: index, among: runner.seeds.prefix(runner.dueSeeds))
        FatalEnding.runWillBegin(runner.seeds[index], from: runner.replay?.file, scorekeeper)
        var result: RunResult = runner.obtain(at: index, observer: Progress.observer(for: Progress.update))
        write(to: "LAB_TRACE=\(environment.traces ?? "")") { try RecordFiles.save(result, of: name) }
        write(to: "LAB_RESULTS=\(environment.results ?? "")") { try scorekeeper.note(result.verdict) }
        Reporter.runDidEnd(result.verdict, of: scorekeeper.entry) {
            Explainer(series: runner.series).departure(in: result)
        }
        // The report makes its own recording.
        result.recording = nil
        return result
    }

    /// Fails the test if a file that the user has asked for cannot be written.
    private func write(to destination: String, _ body: () throws -> Void) {
        do { try body() } catch {
            XCTFail("\(destination) can no longer be written: check its path and the free space.")
        }
    }

    private func report(
        _ failed: RunResult, among verdicts: [RunVerdict], of seeds: Int, _ explainer: Explainer,
        _ scorekeeper: Scorekeeper
    ) -> FailureReport {
        let description: String? = TestCatalogue.summary(of: name, in: source.file)
        let isNeeded: Bool = Report.isNeeded
        func render(_ explanation: Explanation, isPrinted: Bool) -> FailureReport {
            var report: FailureReport = FailureReport(
                of: failed, among: verdicts, skipped: seeds - verdicts.count, test: name,
                description: description, source: source, explanation: explanation, style: Reporter.style)
            report.isPrinted = isPrinted
            if isNeeded { scorekeeper.keep(report) }
            return report
        }
        var explanation: Explanation = Explanation()
        if isNeeded, failed.beginning == nil {
            // The plain report survives a replay that crashes.
            _ = render(explanation, isPrinted: false)
            Progress.willReplay(failed)
            explanation = explainer.explain(failed)
        }
        if let folder = environment.pictures {
            write(to: "LAB_PICTURES=\(folder)") {
                explanation.timeline = try explainer.drawTimelines(of: verdicts, test: name, in: folder)[failed.seed]
            }
        }
        let report: FailureReport = render(explanation, isPrinted: !Report.isDeferred)
        // A later test may crash this process, so the timeline cannot wait for the summary.
        if isNeeded, report.timeline == nil, report.timelineCommand != nil, Report.isLatestShown {
            scorekeeper.keep(
                timeline: explainer.drawLatest(failed.verdict, test: name), replacing: RecordFiles.latestTimeline)
        }
        return report
    }

    /// A report for each warning of a test.
    private func warnings(of verdicts: [RunVerdict], _ explainer: Explainer) -> [FailureReport] {
        var shown: Set<Citation> = []
        return verdicts.flatMap { verdict in
            verdict.withoutLaterWarnings(in: name).warnings.map(\.citation).filter { shown.insert($0).inserted }
                .compactMap { explainer.explain(warning: $0, seed: verdict.seed) }
                .map { FailureReport(of: $0, test: name, isWarning: true, explanation: $1, style: Reporter.style) }
        }
    }
}
