import RunRecord
import BuildLayout
import XCTest

@testable import Harness
@testable import HarnessCore

/// What the summary says after a step whose tests need later work to pass, or to earn points.
final class EarlyStepTests: XCTestCase {
    private static let page = LabPage(
        lab: "Lab2Raft",
        text: """
            ### Step 1: begin
            <!-- fails with noLeader: no votes -->
            LAB_STEP=1 swift test --filter Lab2A

            **Tests:** `testA`, `testB`
            ### Step 2: vote
            <!-- points need step 3 -->
            LAB_STEP=2 swift test --filter Lab2A

            **Tests:** `testA`, `testB`
            ### Step 3: the rest
            swift test --filter Lab2A
            """)
    private let tests = ["A", "B", "C"].map { "Lab2ATests.T/test\($0)" }
    private let expected = sampleVerdict(seed: 1, failure: LabFailure(.noLeader, message: "S0 got no votes"))

    private func entry(_ test: String, _ verdicts: [RunVerdict]) -> Gradebook.Entry {
        var entry = Gradebook.Entry(test: test, points: 1)
        for verdict in verdicts { entry.add(verdict) }
        entry.report = entry.worst.map {
            FailureReport(test: test, seed: $0.seed, width: 100, evidence: ["events of \(test)"])
        }
        return entry
    }

    private func words(_ summary: Summary) -> String {
        (summary.text ?? "").split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    /// - Parameter runs: for each of the first tests.
    private func summary(_ runs: [RunVerdict]..., step: Int?) -> String {
        words(
            Summary(
                entries: zip(tests, runs).map(entry), seeds: 10, unselected: Array(tests.dropFirst(runs.count)),
                step: step, page: { _ in Self.page }))
    }

    func testAnExpectedFailureLeadsOnWithoutAReport() {
        let text = summary([expected], [expected], step: 1)
        XCTAssert(text.hasPrefix("Failed as expected: testA, testB The page expects this failure after step 1"), text)
        let command = SuggestedCommand(variables: ["LAB_STEP=2"], filter: "Lab2A").line
        XCTAssert(text.hasSuffix("Next is step 2, vote: \(Self.page.path)#step-2-vote \(command)"), text)
    }

    func testOneOtherFailureAmongExpectedOnesGetsTheReport() {
        for other in [LabFailure(.noLeader, message: "no election"), LabFailure(.tooSoon, message: "no votes")] {
            let text = summary([expected], [expected, sampleVerdict(seed: 2, failure: other)], step: 1)
            XCTAssert(text.contains("events of \(tests[1])") && text.contains("Next, finish step 1, begin:"), text)
        }
    }

    func testAnExpectedFailureDoesNotHideAnEarlierFinding() throws {
        var hasty = expected
        hasty.warnings = [try XCTUnwrap(sampleVerdict(failure: LabFailure(.tooSoon, message: "oops")).finding)]
        let text = summary([expected], [hasty], step: 1)
        XCTAssert(text.contains("tooSoon") && text.contains("Next, finish step 1, begin:"), text)
        XCTAssert(text.contains("Then go on with step 2"), text)
    }

    func testAFailureIsExpectedOnlyInItsStep() {
        for step in [2, nil] {
            let text = summary([expected], step: step)
            XCTAssert(text.contains("events of") && !text.contains("expect"), text)
        }
    }

    func testAStepPassesBeforeTheWorkThatEarnsItsPoints() {
        let paid = sampleVerdict(failure: nil)
        var unpaid = paid
        unpaid.missingWork = "no snapshot"
        let text = summary([unpaid], [unpaid], step: 2)
        XCTAssert(text.contains("2 pass, but the points need the work of step 3. Next is step 3, the rest:"), text)
        XCTAssert(summary([paid], [paid], step: 2).contains("2 pass. Next is step 3"))
        XCTAssert(summary([unpaid], [unpaid], [unpaid], step: 3).contains("Next, finish step 3"))
    }

    func testTheTutorialShowsItsReportAndLeadsThroughTheStepWithoutTests() {
        let failure = LabFailure(.init(harm: "duplicateAppend"), message: "oops")
        let lossy = entry("Lab1ATests.WarmupTests/testLossyNetwork", [sampleVerdict(seed: 2, failure: failure)])
        for step in [2, nil] {
            let text = words(Summary(entries: [lossy], seeds: 10, step: step, page: LabPage.of))
            for piece in ["events of", "Next is step 3", "#step-3-", "Then go on with step 4", "LAB_STEP=4"] {
                XCTAssert(text.contains(piece), text)
            }
        }
    }
}
