import Experiments
import Foundation
import LabKit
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
    private let assertions: Assertions = Assertions()
    /// Set if the profile or the course leaves the test out.
    private var omission: XCTSkip?
    private var namedRequirements: [String] = []
    /// For the next scenario.
    var pins: [Pin] = []
    var mistakeInPins: LabFailure?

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
                if let omission = (test as? LabTestCase)?.omission {
                    XCTestOutput.silenceRestOfTest()
                    throw omission
                }
            }
            TestListing.checkIfAsked
            StepSelection.apply()
            StepOrder.add(self)
            XCTestOutput.install
        }

        /// Makes a failed assertion fail the run, and cost the test's points.
        open override func recordFailure(
            withDescription text: String, inFile file: String, atLine line: Int, expected: Bool
        ) {
            guard omission == nil, assertions.didFail(text, at: SourceLine(file: file, line: line)) else { return }
            super.recordFailure(withDescription: text, inFile: file, atLine: line, expected: expected)
        }

        private func fail(_ report: String, at source: SourceLine) {
            XCTestOutput.withoutPrinting {
                super.recordFailure(
                    withDescription: "failed - \(report)", inFile: source.file, atLine: source.line, expected: true)
            }
        }

        /// XCTest runs tests alphabetically, so the first one that it starts runs all of them in the order of the lab's
        /// page.
        open override func run() {
            for test in StepOrder.takeWaitingTests() { test.runOnce() }
            runOnce()
        }

        private func runOnce() { if testRun == nil { super.run() } }
    #endif

    /// Names the safety requirements that a hidden test is about. Call it before the scenario. A violation of them
    /// costs the test's points even if no harm follows.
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
            return Series(retries: true) { _ in scenario }
        }
    }

    /// Runs a series for every seed.
    /// - Parameters:
    ///   - rubric: the requirements, unless the test class names its own.
    ///   - cluster: what `labs compare` measures instead of running the test.
    package func grade(
        rubric: Rubric, points: Int, measuring cluster: any Cluster.Type, file: StaticString, line: UInt,
        series makeSeries: @escaping (Judge) -> Series
    ) {
        assertions.isGrading = true
        defer { assertions.isGrading = false }
        let source: SourceLine = SourceLine(file: LabEnvironment.location(of: "\(file)"), line: Int(line))
        let test = DeclaredTest(
            name: testName, source: source, rubric: (type(of: self) as? any HasRubric.Type)?.rubric ?? rubric,
            declaredPoints: points, namedRequirements: namedRequirements, isFirst: scenarios == 0,
            assertions: assertions, pins: pins, mistakeInPins: mistakeInPins, cluster: cluster, makeSeries: makeSeries)
        scenarios += 1
        (pins, mistakeInPins) = ([], nil)
        switch LabEnvironment.current.mode {
        case .grading: record(GradedTest(test: test).perform(), of: test, file: file, line: line)
        case .worker: WorkerProcess.work(on: test)
        case .survey(let path): Survey.describe(test, to: path)
        case .experiments: ExperimentBench.serve(test)
        case .capture(let request): RunCapture.send(request, of: test)
        case .play(let host): host.serve(rubric: test.rubric, series: makeSeries)
        }
    }

    private func record(_ ending: GradedTest.Ending, of test: DeclaredTest, file: StaticString, line: UInt) {
        switch ending {
        case .done: break
        case .failed(let text, let assertion): fail(text, at: assertion ?? test.source)
        case .leftOut(let reason):
            // The path in an installed program is where the tarball was built, and XCTest takes only a literal.
            let isTrue: Bool = "\(file)" == test.source.file
            omission = isTrue ? XCTSkip(reason, file: file, line: line) : XCTSkip(reason, file: #fileID)
            Reporter.testIsLeftOut(test.name, reason: reason)
        }
    }

    /// `Target.Class/method`, the form that `swift test --filter` matches.
    private var testName: String { SelectedTests.name(of: self) }
}
