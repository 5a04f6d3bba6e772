import Diagnosis
import Experiments
import Foundation
import LabKit
import RunRecord
import Simulation
import XCTest

/// The base class of graded tests. Each test runs a scenario once for every seed.
///
/// ```swift
/// final class CounterTests: LabTestCase {
///     func testOneClient() {
///         counter(Counter.self, points: 5) { cluster in
///             try await cluster.increment()
///         }
///     }
/// }
/// ```
/// `LAB_SEEDS=1000` runs more seeds, `LAB_SEED=0x2a` runs one seed, and `LAB_REPLAY=FILE` replays a saved run.
/// `LAB_RESULTS=FILE` appends one line to the file for each run.
open class LabTestCase: XCTestCase {
    /// How many scenarios the test has begun; most have one.
    private var scenarios = 0
    /// Workers help with a test's first scenario only.
    private var isShared: Bool { scenarios == 1 }

    private var assertions: Assertions = Assertions()
    /// Set if the profile or the course leaves the test out.
    private var omission: XCTSkip?
    private var namedRequirements: [String] = []

    #if canImport(ObjectiveC)
        open override func invokeTest() {
            StepSelection.apply()
            super.invokeTest()
        }

        /// Makes a failed assertion fail the run, and cost the test's points.
        open override func record(_ issue: XCTIssue) {
            let location: XCTSourceCodeLocation? = issue.sourceCodeContext.location
            let source: SourceLine = SourceLine(file: location?.fileURL.path ?? "", line: location?.lineNumber ?? 0)
            if omission == nil, assertions.didFail(issue.compactDescription, at: source) { super.record(issue) }
        }

        private func fail(_ report: String, at source: SourceLine) {
            var issue: XCTIssue = XCTIssue(type: .assertionFailure, compactDescription: "failed - \(report)")
            issue.sourceCodeContext = XCTSourceCodeContext(
                location: XCTSourceCodeLocation(filePath: source.file, lineNumber: source.line))
            super.record(issue)
        }
    #else
        /// XCTest calls this for each selected test, before it runs any.
        public required init(name: String, testClosure: @escaping XCTestCaseClosure) {
            super.init(name: name) { test in
                try testClosure(test)
                // Throw the `XCTSkip` here, because the test method may not be declared `throws`.
                if let omission = (test as? LabTestCase)?.omission { throw omission }
            }
            StepSelection.apply()
            StepOrder.add(self)
        }

        /// Makes a failed assertion fail the run, and cost the test's points.
        open override func recordFailure(
            withDescription text: String, inFile file: String, atLine line: Int, expected: Bool
        ) {
            guard omission == nil, assertions.didFail(text, at: SourceLine(file: file, line: line)) else { return }
            super.recordFailure(withDescription: text, inFile: file, atLine: line, expected: expected)
        }

        private func fail(_ report: String, at source: SourceLine) {
            super.recordFailure(
                withDescription: "failed - \(report)", inFile: source.file, atLine: source.line, expected: true)
        }

        /// XCTest runs tests alphabetically, so the first one that it starts runs all of them in the order of the lab's
        /// page.
        open override func run() {
            for test in StepOrder.takeWaitingTests() { test.runOnce() }
            runOnce()
        }

        private func runOnce() { if testRun == nil { super.run() } }

        /// Drops an extra test that nobody has asked for. XCTest would print and count a skipped one.
        open override func perform(_ run: XCTestRun) {
            guard ExtraTests.isDropped(testName) else { return super.perform(run) }
            // After a crash, this process may have no other test, but must still print the score.
            if CrashNote.inherited != nil, !LabEnvironment.current.isWorker { Scorekeeper.prepare() }
        }
    #endif

    /// Names the safety requirements that a hidden test is about. Call it before the scenario. From version 5 on, a
    /// violation of them costs the test's points even if no harm follows.
    /// - Parameter requirements: numbers from the lab's page, such as `2A.2`.
    public func isAbout(_ requirements: String...) { namedRequirements += requirements }

    /// Runs a scenario against a new cluster for every seed.
    ///
    /// A pass or a failure prints one line. A test that runs alone reports its first failure in full.
    /// - Parameters:
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - points: what the test is worth if all its seeds pass.
    ///   - timeLimit: the virtual time within which the scenario must end (MIT: 120 s).
    ///   - mistake: what is wrong with the setup, if anything.
    ///   - body: the scenario. It throws a `LabFailure` when something is wrong.
    package func grade<Subject: Cluster>(
        _ cluster: Subject.Type, _ setup: Subject.Setup, isUnreliable: Bool = false, points: Int,
        timeLimit: Duration = .seconds(120), mistake: String? = nil, file: StaticString = #filePath,
        line: UInt = #line, call: StaticString = #function, _ body: @escaping @Sendable (Subject) async throws -> Void
    ) {
        var mistake: String? = mistake
        if points < 0 { mistake = "'points' is \(points), but must be at least 0." }
        if timeLimit <= .zero { mistake = "'timeLimit' must be longer than zero." }
        if let servers = Subject.serversOfSetup, setup[keyPath: servers] < 1 {
            mistake = "'servers' is \(setup[keyPath: servers]), but must be at least 1."
        }
        grade(rubric: Subject.rubric, points: max(0, points), measuring: cluster, file: file, line: line) { judge in
            if let mistake { return Series(failingWith: .mistake(mistake, in: call), judge: judge) }
            let scenario = Scenario(
                cluster, setup, isUnreliable: isUnreliable, timeLimit: timeLimit, judge: judge, body: body)
            // The strict profile's runs are frozen, so it does not retry a run that missed a `Mark`.
            return Series(retries: LabEnvironment.current.profile.name != .strict) { _ in scenario }
        }
    }

    /// Runs a series for every seed.
    /// - Parameters:
    ///   - rubric: the requirements, unless the test class names its own.
    ///   - cluster: what `labs compare` measures instead of running the test.
    package func grade(
        rubric: Rubric, points: Int, measuring cluster: any Cluster.Type, file: StaticString, line: UInt,
        series makeSeries: (Judge) -> Series
    ) {
        assertions.isGrading = true
        defer { assertions.isGrading = false }
        let test = testName
        let environment = LabEnvironment.current
        let rubric = (type(of: self) as? any HasRubric.Type)?.rubric ?? rubric
        if let path = environment.survey {
            Scorekeeper.prepare()
            return Survey.describe(test, in: "\(file)", declared: points, rubric: rubric, to: path)
        }
        if let host = playHost { return host.serve(rubric: rubric, series: makeSeries) }
        var judge: Judge = Judge(test: test, rubric: rubric, profile: environment.profile)
        judge.namedRequirements = namedRequirements
        let mistake: LabFailure? = judge.mistakeInNames.map { .mistake($0, in: "isAbout(_:)") }
        let series: Series = mistake.map { Series(failingWith: $0, judge: judge) } ?? makeSeries(judge)
        if let bench = ExperimentBench.current {
            return bench.serve { $0.isMeasured ? Meter.run($0, against: cluster) : series.run($0) }
        }
        let usual = rubric.points(of: TestName(test), declared: points, in: environment.profile)
        let worth = TestName.isOwn(test) ? 0 : environment.course.points(of: TestName(test), usually: usual)
        let excluder = usual == nil ? "the profile \(environment.profile.label)" : "the course"
        guard worth != nil || runsWithoutPoints(test, excludedBy: excluder) else {
            omission = XCTSkip("it is not in \(excluder)", file: file, line: line)
            #if canImport(ObjectiveC)
                print("\(TestName(test).method) is left out: it is not in \(excluder)")
            #endif
            return
        }
        grade(by: judge, points: worth ?? 0, source: SourceLine(file: "\(file)", line: Int(line))) { seed, isRecorded in
            guard let script = environment.replay?.run.choices else {
                return series.run(seed: seed, isRecorded: isRecorded)
            }
            let choices = ChoiceBook(seed: seed, plan: ChoicePlan(script: script), isKept: false)
            return series.scenario(seed).run(seed: seed, isRecorded: isRecorded, choices: choices)
        }
    }

    /// Whether to run a test that the profile or the course leaves out. It runs only if it was picked by name.
    private func runsWithoutPoints(_ test: String, excludedBy excluder: String) -> Bool {
        let environment = LabEnvironment.current
        guard !environment.isWorker else { return false }
        Scorekeeper.prepare()
        if TestName.isExtra(test) { return !ExtraTests.isDropped(test) }
        if environment.replay != nil || environment.order != nil || SelectedTests.isPickedByUser(test) { return true }
        if ParallelRun.current?.leavesOutEverything(from: test) ?? true { ScoreObserver.excluder = excluder }
        return false
    }

    /// The first seed runs twice to check determinism, unless it took more steps than this. Nondeterminism also shows
    /// in the short tests, and repeating the long ones would be slow.
    private static let maxStepsForRerun = 10_000

    /// Runs one test over the seeds and reports.
    /// - Parameters:
    ///   - points: what the test is worth, if all its seeds pass.
    ///   - run: runs a seed, with or without a record.
    private func grade(
        by judge: Judge, points: Int, source: SourceLine,
        run: (_ seed: UInt64, _ isRecorded: Bool) -> RunResult
    ) {
        let test = judge.name
        let environment = LabEnvironment.current
        func runSeed(at index: Int) -> RunResult {
            let seed = environment.seeds[index]
            EventHistory.isKept = index < environment.reruns
            defer { EventHistory.isKept = false }
            var result = run(seed, environment.traces != nil)
            result = assertions.applied(to: result)
            guard index < environment.reruns, result.steps <= Self.maxStepsForRerun else { return result }
            return result.compared(with: run(seed, false))
        }
        scenarios += 1
        // A worker returns no events for `LAB_EVENTS`, and an added test may assert on the effects of its scenario.
        let firstShared: Int = environment.events != nil || judge.isAdded ? 1 : 0
        if environment.isWorker {
            if isShared { WorkerProcess.work(on: test, from: firstShared, run: runSeed) }
            return
        }
        var scorekeeper = Scorekeeper(judge: judge, points: points, source: source)
        defer { FatalEnding.testDidEnd() }
        // A replay runs only its own test.
        if let replay = environment.replay, replay.run.test != test { return }
        let start: ContinuousClock.Instant = .now
        let results = runSeeds(sharingFrom: firstShared, noting: &scorekeeper, runSeed)
        let worst = results.compactMap(\.finding?.citation).min()
        let summary = worst.flatMap { _ in TestCatalogue.summary(of: test, in: source.file) }
        scorekeeper.testDidEnd()
        // Keep the results in case a later XCTest assertion fails. The labs' own tests use no assertions, so they save
        // the memory.
        if judge.isAdded { assertions.didScore(results, in: scorekeeper) }
        let failed: [RunResult] = results.filter { $0.failure != nil && $0.finding?.citation == worst }
        if let worst, var first = failed.first(where: { $0.restOfTest?.finding != nil }) ?? failed.first {
            if judge.isAdded, first.failure?.kind == .testError, worst.requirement == nil {
                return fail("\n" + Report.broken(results, first: first, test: test), at: source)
            }
            if first.isFromWorker, scorekeeper.needsReport, let index = environment.seeds.firstIndex(of: first.seed) {
                // A solution that is not deterministic may not fail again.
                let repeated: RunResult = runSeed(at: index)
                if repeated.finding?.citation == worst { first = repeated }
            }
            // Recording is slow, so only a failing seed runs again with a record. `labs grade` discards the reports.
            let isExplained = first.beginning == nil && environment.order == nil && scorekeeper.needsReport
            let again = isExplained ? run(first.seed, true) : nil
            if let again { first.addRecord(of: again) }
            first.picture = scorekeeper.drawPictures(of: results) { run($0, true) }
            let leftOut = environment.seeds.count - results.count
            first.record = nil
            let diagnose: (@Sendable () -> ServiceDiagnosis?)? = isExplained ? first.diagnose : nil
            let diagnosis: ServiceDiagnosis? = Report.isDeferred ? nil : diagnose?()
            let isSameRun: Bool = again?.finding?.citation == worst && again?.digest == first.digest
            let causes: Causes? = isSameRun && !Report.isStory(diagnosis) ? again?.causes() : nil
            let describe: (ServiceDiagnosis?) -> String = { [first] in
                Report.failed(
                    results, first: first, leftOut: leftOut, test: test, description: summary, source: source,
                    causes: causes, diagnosis: $0)
            }
            let report: String = describe(diagnosis)
            if Report.isDeferred, scorekeeper.needsReport {
                scorekeeper.keep(report)
                if let diagnose { PendingReports.all[report] = { diagnose().map(describe) } }
            }
            let text: String = Report.isDeferred ? Report.line(for: first, among: results) : "\n" + report
            fail(text, at: first.failure?.assertion ?? source)
        } else {
            if scorekeeper.needsFigures { print(Report.passed(results, test: test, elapsed: .now - start)) }
            if environment.events != nil { print(Report.events(of: results[0], among: results.count)) }
            if SelectedTests.filter == [test] { printWarnings(of: results, test: test, run: run) }
            // A later test may crash the process, which would lose buffered output.
            fflush(nil)
        }
    }

    /// Reports each warning of a test in full, once.
    private func printWarnings(
        of results: [RunResult], test: String,
        run: (_ seed: UInt64, _ isRecorded: Bool) -> RunResult
    ) {
        var shown: Set<Citation> = []
        for result in results {
            for citation in result.warnings.map(\.citation) where shown.insert(citation).inserted {
                // Run the seed again, because the first run was not recorded and may have been in a worker process.
                var again = run(result.seed, true)
                guard let warning = again.warnings.first(where: { $0.citation == citation }) else { continue }
                again.failure = warning.failure
                again.citation = citation
                again.warnings = []
                print("\n" + Report.failed([], first: again, test: test, verb: "has a warning", causes: again.causes()))
            }
        }
    }

    /// Runs the seeds in order, until the `FailureBudget` is spent.
    /// - Parameters:
    ///   - firstShared: the index of the first seed that a worker may run.
    ///   - run: runs the seed at an index.
    private func runSeeds(
        sharingFrom firstShared: Int, noting scorekeeper: inout Scorekeeper, _ run: (_ index: Int) -> RunResult
    ) -> [RunResult] {
        let environment = LabEnvironment.current
        let test = testName
        var results: [RunResult] = []
        var failures = FailureBudget()
        for (index, seed) in environment.seeds.enumerated() {
            scorekeeper.runWillBegin(seed)
            var result =
                (isShared && index >= firstShared ? Workers.current.result(of: test, at: index) : nil) ?? run(index)
            scorekeeper.note(result)
            (result.record, result.history) = (nil, nil)
            results.append(result)
            if index == 0, isShared { Workers.current.start(after: test, first: result) }
            if failures.isSpent(after: result) { break }
        }
        return results
    }

    /// `Target.Class/method`, the form that `swift test --filter` matches.
    private var testName: String { SelectedTests.name(of: self) }
}
