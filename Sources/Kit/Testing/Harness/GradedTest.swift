import RunRecord
import XCTest
import Experiments
import Foundation
import KitSupport

/// Takes a test's scenario through the four stages, each of which has a folder: run, judge, explain and render.
struct GradedTest {
    /// What XCTest must be told.
    enum Ending {
        case done
        case failed(text: String, assertion: SourceLine?)
        case leftOut(reason: String)
    }

    /// `Target.Class/method`.
    let name: String
    let source: SourceLine
    let rubric: Rubric
    let declaredPoints: Int
    /// See `Judge.namedRequirements`.
    let namedRequirements: [String]
    /// Workers help with a test's first scenario only.
    let isShared: Bool
    let assertions: Assertions
    let pins: [Pin]
    let mistakeInPins: LabFailure?

    private var environment: LabEnvironment { .current }

    /// - Parameter cluster: what `labs compare` measures instead of running the test.
    func perform(measuring cluster: any Cluster.Type, series makeSeries: (Judge) -> Series) -> Ending {
        func runs(in profile: Profile = environment.profile) -> SeedRunner {
            var judge: Judge = Judge(test: name, rubric: rubric, profile: profile)
            judge.namedRequirements = namedRequirements
            judge.isOutsideKit =
                cluster == CustomCluster.self && !source.file.hasPrefix(LabEnvironment.kit + "/Tests/")
                && !environment.isGradingSubmission
            // Shrinking is how a pinned file that is missing or stale is made again.
            let mistake: LabFailure? =
                judge.mistakeInNames.map { .mistake($0, in: "isAbout(_:)") }
                ?? (environment.shrinks || environment.replay != nil ? nil : mistakeInPins)
                ?? mistakeOfPinning(judge)
            let series: Series = mistake.map { Series(failingWith: $0, judge: judge) } ?? makeSeries(judge)
            return SeedRunner(
                series: series, judge: judge, isShared: isShared, assertions: assertions,
                record: Explainer(series: series).record)
        }
        RunHooks.didFail = RunningTest.announce
        RunHooks.serviceDidPass = Explainer.checkHints
        switch environment.mode {
        case .survey(let path):
            Self.prepare()
            Survey.describe(name, in: source.file, declared: declaredPoints, rubric: rubric, to: path)
        case .play(let host): host.serve(rubric: rubric, series: makeSeries)
        case .experiments:
            let series: Series = runs().series
            ExperimentBench.serve { $0.isMeasured ? Meter.run($0, against: cluster) : series.run($0) }
        case .capture(let request): if isShared { RunCapture.send(request, of: runs().series, test: name) }
        case .worker: if points != nil { runs().work() }
        case .grading:
            guard points != nil || runsWithoutPoints() else { return .leftOut(reason: "it is not in \(excluder)") }
            let pinned: [(pin: Pin, runner: SeedRunner)] = (environment.isOneRun ? [] : pins).map {
                ($0, runs(in: $0.saved?.run.profile ?? environment.profile))
            }
            return grade(runs(), after: pinned)
        }
        return .done
    }

    /// Grading chooses its own seeds, so a pin would count at home but not in a grade.
    private func mistakeOfPinning(_ judge: Judge) -> LabFailure? {
        guard !pins.isEmpty, !judge.isOutsideKit, !TestName.isOwn(name) else { return nil }
        return .mistake("a test that gives points cannot pin runs. Script the situation instead.", in: "pin")
    }

    // MARK: - Whether it counts

    private var pointsInProfile: Int? {
        rubric.points(of: TestName(name), declared: declaredPoints, in: environment.profile)
    }

    /// Nil if the profile or the course leaves the test out.
    private var points: Int? {
        if isLeftOutForGo { return nil }
        return TestName.isOwn(name) ? 0 : environment.course.points(of: TestName(name), usually: pointsInProfile)
    }

    private var isLeftOutForGo: Bool { TestedProgram.go != nil && GoSolution.leavesOut(test: name) }

    private var excluder: String {
        if isLeftOutForGo { return "the tests for MIT's Go" }
        return pointsInProfile == nil ? "the profile \(environment.profile.rawValue)" : "the course"
    }

    /// Whether to run a test that is left out. It runs only if it was picked by name.
    private func runsWithoutPoints() -> Bool {
        Self.prepare()
        if environment.replay != nil || environment.isGradingSubmission || SelectedTests.isPickedByUser(name) {
            return true
        }
        if ParallelRun.current?.leavesOutEverything(from: name) ?? true { ScoreObserver.excluder = excluder }
        return false
    }

    // MARK: - The stages

    private func grade(_ usual: SeedRunner, after pinned: [(pin: Pin, runner: SeedRunner)]) -> Ending {
        var runner: SeedRunner = usual
        Self.prepare()
        var scorekeeper: Scorekeeper = Scorekeeper(judge: runner.judge, points: points ?? 0)
        FatalEnding.testWillBegin(scorekeeper, source: source)
        Reporter.testWillBegin(name)
        if environment.shrinks, environment.replay == nil { shrinkFirstFailure(of: runner.series) }
        let shrunk: Pin? = LabEnvironment.pin
        defer {
            LabEnvironment.pin = shrunk
            Progress.testDidEnd()
            FatalEnding.testDidEnd()
        }
        // A replay runs only its own test.
        if let replay = environment.replay, replay.run.test != name {
            Reporter.terminal?.testIsLeftOut(name, reason: "it is not the test of the replay")
            return .done
        }
        let start: ContinuousClock.Instant = .now
        let failedPin: (runner: SeedRunner, result: RunResult)? = shrunk == nil ? run(pinned, &scorekeeper) : nil
        runner = failedPin?.runner ?? runner
        let (verdicts, shown): ([RunVerdict], RunResult) =
            failedPin.map { ([$0.result.verdict], $0.result) } ?? runner.runAll { run(at: $0, runner, &scorekeeper) }
        FatalEnding.runsDidEnd(scorekeeper)
        scorekeeper.testDidEnd()
        // A later XCTest assertion can still fail the test. The labs' own tests use none.
        if runner.judge.isAdded { assertions.didScore(verdicts, in: scorekeeper) }
        let explainer: Explainer = Explainer(series: runner.series)
        var result: FinishedTest = FinishedTest(
            entry: scorekeeper.entry, source: source, verdicts: verdicts, shown: shown.verdict, elapsed: .now - start)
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
            result.report = report(shown, among: verdicts, explainer, scorekeeper)
            assertion = finding.failure.assertion
        }
        Reporter.testDidEnd(result)
        remarkOnReplay(shown, isOutsideKit: runner.judge.isOutsideKit)
        return result.failureText.map { .failed(text: $0, assertion: assertion) } ?? .done
    }

    /// - Returns: the first pin that fails. It stays in force, so that the report replays and names it.
    private func run(_ pinned: [(pin: Pin, runner: SeedRunner)], _ scorekeeper: inout Scorekeeper)
        -> (runner: SeedRunner, result: RunResult)?
    {
        for (pin, runner) in pinned {
            LabEnvironment.pin = pin
            let result: RunResult = run(at: 0, runner, &scorekeeper)
            if result.finding != nil { return (runner, result) }
            scorekeeper.entry.pins += 1
            if let (file, run) = pin.saved, let sentence = run.divergence(unusedChoices: result.unusedChoices) {
                remark(
                    "note: \(file) passes, but no longer repeats: \(sentence) To check that it still catches the bug, "
                        + "put the bug back and run the test.")
            }
            LabEnvironment.pin = nil
        }
        return nil
    }

    /// A saved run that has lost its failure may have lost its faults too, so a pass proves little.
    private func remarkOnReplay(_ result: RunResult, isOutsideKit: Bool) {
        guard let run = environment.replay?.run else { return }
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
        Progress.willRunSeed(at: index)
        FatalEnding.runWillBegin(environment.seeds[index], scorekeeper)
        let result: RunResult = Progress.describing(to: Progress.update) { runner.obtain(at: index) }
        write(to: "LAB_TRACE=\(environment.traces ?? "")") { try RecordFiles.save(result, of: name) }
        write(to: "LAB_RESULTS=\(environment.results ?? "")") { try scorekeeper.note(result.verdict) }
        Reporter.runDidEnd(result.verdict, of: scorekeeper.entry) {
            Explainer(series: runner.series).departure(in: result)
        }
        return RunResult(verdict: result.verdict, evidence: result.evidence, unusedChoices: result.unusedChoices)
    }

    /// Fails the test if a file that the user has asked for cannot be written.
    private func write(to destination: String, _ body: () throws -> Void) {
        do { try body() } catch {
            XCTFail("\(destination) can no longer be written: check its path and the free space.")
        }
    }

    private func report(
        _ failed: RunResult, among verdicts: [RunVerdict], _ explainer: Explainer, _ scorekeeper: Scorekeeper
    ) -> FailureReport {
        let description: String? = TestCatalogue.summary(of: name, in: source.file)
        let isNeeded: Bool = Report.isNeeded
        func render(_ explanation: Explanation, isPrinted: Bool) -> FailureReport {
            var report: FailureReport = FailureReport(
                of: failed, among: verdicts, skipped: environment.seeds.count - verdicts.count, test: name,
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
