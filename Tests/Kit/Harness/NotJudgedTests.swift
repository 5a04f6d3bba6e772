import GradePolicy
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import SimulatedWorld

/// A run that the kit could not follow costs nothing, and hides no finding.
final class NotJudgedTests: XCTestCase {
    private static let doubt = LabFailure(.notJudged, message: "S0 has an unreadable log.")

    private func entry(_ test: String, worth: Int, _ kinds: LabFailure.Kind?...) -> Gradebook.Entry {
        var entry = Gradebook.Entry(test: test, points: worth)
        for kind in kinds { entry.add(sampleVerdict(failure: kind.map { LabFailure($0, message: "oops") })) }
        return entry
    }

    private func run(_ test: String, in profile: Profile = .standard, afterPrecursor: Bool) -> RunResult {
        let judge = Judge(test: "Lab9ATests.T/\(test)", rubric: .sample, profile: profile)
        let scenario = Scenario(CustomCluster.self, (), timeLimit: .seconds(9), judge: judge) { cluster in
            if afterPrecursor {
                cluster.world.violate(LabFailure(.init(precursor: "votedTwice"), message: "two votes"))
            }
            try await cluster.world.sleep(for: .seconds(1))
            cluster.world.fail(Self.doubt)
        }
        return Series(retries: false) { _ in scenario }.run(seed: 1)
    }

    func testATestLeavesTheScoreAndItsMaximum() throws {
        let entries = [
            entry("Lab2ATests.T/testGood", worth: 7, nil, nil),
            entry("Lab2ATests.T/testOnce", worth: 3, nil, .notJudged),
            entry("Lab2BTests.T/testNever", worth: 5, .notJudged, .notJudged),
            entry("Lab2ATests.T/testFree", worth: 0, .notJudged, nil),
        ]
        let summary = Summary(entries: entries, seeds: 2)
        let text = try XCTUnwrap(summary.rendered).lines.joined(separator: "\n")
        for piece in ["Lab2A: 7 of 7 points, 1 of 1 test", "Lab2B: not judged", "all: 7 of 7", "Not judged: 3 tests"] {
            XCTAssert(text.contains(piece), "\(piece) is not in \(text)")
        }
        XCTAssertEqual(["liveness", "found a bug", "loses"].filter(text.contains), [])
    }

    func testTheFindingsOfOtherRunsStand() {
        for kind in [LabFailure.Kind.noLeader, .misuse, .nondeterminism, .tooManyBytes] {
            let entry = entry("Lab2ATests.T/testBad", worth: 4, .notJudged, kind)
            let totals = Summary(entries: [entry], seeds: 2).totals
            XCTAssertEqual(totals.total.line, "all: 0 of 4 points, 0 of 1 test")
            XCTAssertEqual(entry.worst?.citation.kind, kind.rawValue)
            XCTAssertNil(totals.omission)
        }
    }

    func testAPrecursorBeforeItStillCapsTheLab() {
        var unsafe = Gradebook.Entry(test: "Lab2ATests.T/testPlain", points: 50)
        unsafe.add(run("testPlain", afterPrecursor: true).verdict)
        let totals = Summary(entries: [unsafe, entry("Lab2ATests.T/testGood", worth: 100, nil)], seeds: 1).totals
        XCTAssertEqual([totals.total.earned, totals.total.worth], [85, 100])
        // The test that is about the precursor has lost its points already.
        let own = run("testNew", afterPrecursor: true)
        XCTAssertEqual([own.isJudged, own.earnsPoints], [true, false])
        XCTAssertEqual(own.restOfTest?.sentence.contains("without harm"), false)
    }

    func testNoProfileTurnsItIntoAPass() {
        for profile in [Profile.standard, .mit, .strict] {
            let result = run("testPlain", in: profile, afterPrecursor: false)
            XCTAssertEqual([result.isJudged, result.earnsPoints], [false, false])
            XCTAssertEqual(result.finding?.citation.line, "not judged")
        }
    }

    func testAScaledPartLosesTheShareOfSuchTests() {
        var summary = Summary(
            entries: [entry("Lab2ATests.T/testA", worth: 6, nil), entry("Lab2ATests.T/testB", worth: 2, .notJudged)],
            seeds: 1)
        summary.course.partPoints = ["Lab2A": 100]
        XCTAssertEqual([summary.totals.total.earned, summary.totals.total.worth], [75, 75])
    }

    func testItSkipsNoSeedThatCouldShowAFinding() throws {
        var verdict = sampleVerdict(failure: Self.doubt)
        verdict.statistics.steps = 1_000_000
        var budget = FailureBudget(in: try LabEnvironment([:]))
        XCTAssertFalse(budget.isSpent(after: verdict))
    }
}
