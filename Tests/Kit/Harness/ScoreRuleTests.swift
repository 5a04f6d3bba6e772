import GradePolicy
import XCTest

/// The arithmetic of a score, in examples that can be checked by hand.
final class ScoreRuleTests: XCTestCase {
    private static let unsafe = Citation(kind: "twoLeaders", severity: .safety, requirement: "2A.4", sentence: nil)
    private static let stall = Citation(kind: "noLeader", severity: .liveness, requirement: nil, sentence: nil)

    private func item(_ part: String, _ earned: Int, of worth: Int, isUnsafe: Bool = false, isMITs: Bool = false)
        -> Totals.Item
    {
        Totals.Item(
            part: part, earned: earned, worth: worth, isPassed: earned == worth, isUnsafe: isUnsafe, isMITs: isMITs)
    }

    private func totals(
        _ items: Totals.Item..., in name: Profile = .standard, capsAllParts: Bool = true,
        scales: [String: Int] = [:]
    ) -> Totals {
        Totals(items, profile: name, safetyCap: 75, capsAllParts: capsAllParts, scales: scales)
    }

    func testTheCapAppliesOnlyAboveItsLimitAndOnlyToTheUnsafeLab() {
        let atLimit = totals(item("Lab2A", 75, of: 101, isUnsafe: true))
        XCTAssertEqual(atLimit.total.line, "all: 75 of 101 points, 0 of 1 test")
        XCTAssertEqual(atLimit.caps, [])
        let above = totals(item("Lab2A", 76, of: 101, isUnsafe: true), item("Lab2B", 0, of: 0), item("Lab3A", 9, of: 9))
        XCTAssertEqual(
            (above.parts + [above.total]).map(\.line),
            [
                "Lab2A: 75 of 101 points, 0 of 1 test (capped, because a run violated safety)",
                "Lab2B: 1 of 1 test passed (not graded)", "Lab3A: 9 of 9 points, 1 of 1 test",
                "all: 84 of 110 points, 1 of 2 tests (capped, because a run violated safety)",
            ])
        XCTAssertEqual(above.caps, ["Lab2 is capped at 75 % because a run violated safety: 75 points, not 76."])
    }

    func testOnlyTheStandardProfileCapsAndShowsMITsScore() {
        for name in [Profile.standard, .mit, .strict] {
            let totals = totals(
                item("Lab2A", 90, of: 90, isUnsafe: true, isMITs: true), item("Lab2A", 9, of: 10), in: name)
            XCTAssertEqual(totals.total.earned, name == .standard ? 75 : 99)
            XCTAssertEqual(totals.mit?.line, name == .standard ? "MIT's tests: 90 of 90 points, 1 of 1 test" : nil)
        }
        XCTAssertNil(totals(item("Lab2A", 1, of: 1)).mit)
    }

    func testOtherPartsPayTheCapIfTheUnsafeOneEarnedNothing() {
        let totals = totals(item("Lab2A", 0, of: 10, isUnsafe: true), item("Lab2B", 90, of: 90), capsAllParts: false)
        XCTAssertEqual(totals.parts.map(\.earned), [0, 75])
    }

    func testScalingRoundsHalvesUp() {
        let earned = (0...8).map { totals(item("Lab2A", $0, of: 8), scales: ["Lab2A": 2]).total.earned }
        XCTAssertEqual(earned, [0, 0, 1, 1, 1, 1, 2, 2, 2])
    }

    func testScalingPrecedesTheCapAndSkipsPartsThatNeedNone() {
        let totals = totals(
            item("Lab2A", 1, of: 1, isUnsafe: true), item("Lab2B", 0, of: 0), item("Lab3A", 3, of: 5),
            scales: ["Lab2A": 40, "Lab2B": 7, "Lab3A": 5])
        XCTAssertEqual([totals.total.earned, totals.total.worth], [33, 45])
        XCTAssertEqual(totals.scalings, ["Lab2A is scaled: 1 of 1 points count as 40 of 40."])
    }

    func testAWarmUpCountsOnlyIfNothingElseRan() {
        XCTAssertEqual(totals(item("Lab1A", 0, of: 0)).total.line, "all: 1 of 1 test passed (not graded)")
        XCTAssertEqual(totals(item("Lab1A", 0, of: 0), item("Lab2A", 1, of: 1)).total.tests, 1)
    }

    func testATestPassesOnlyIfAllOfItsSeedsRanAndPassed() {
        func line(_ runs: Tally, isCutShort: Bool = false) -> String {
            totals(Totals.Item(part: "Lab2A", worth: 4, runs: runs, isCutShort: isCutShort)).total.line
        }
        XCTAssertEqual(line(Tally(passed: 1)), "all: 4 of 4 points, 1 of 1 test")
        XCTAssertEqual(line(Tally(passed: 1), isCutShort: true), "all: 4 of 4 points, 0 of 1 test")
        for runs in [Tally(), Tally(passed: 9, lost: 1), Tally(passed: 9, lost: 1, failure: Self.stall)] {
            XCTAssertEqual(line(runs), "all: 0 of 4 points, 0 of 1 test")
        }
    }

    func testLossesAreListedByPartWithTheGreatestFirst() {
        func lost(_ part: String, _ worth: Int, _ failure: Citation) -> Totals.Item {
            Totals.Item(part: part, worth: worth, runs: Tally(lost: 1, failure: failure))
        }
        let totals = totals(
            lost("Lab2B", 9, Self.stall), lost("Lab2A", 3, Self.unsafe), lost("Lab2A", 2, Self.stall),
            lost("Lab2A", 2, Self.stall), Totals.Item(part: "Lab2B", worth: 1, runs: Tally()), item("Lab2B", 1, of: 1),
            capsAllParts: false)
        XCTAssertEqual(
            totals.consequences,
            [
                "Lab2A loses 4 points in 2 tests: noLeader.", "Lab2A loses 3 points in 1 test: 2A.4 (twoLeaders).",
                "Lab2B loses 9 points in 1 test: noLeader.", "Lab2B loses 1 point in 1 test: not run.",
            ])
    }

    func testOnlyATestThatLostNothingIsSaidToKeepItsPoints() {
        let kept = Tally(passed: 1, kept: 1, failure: Self.unsafe)
        let harmed = Tally(kept: 1, lost: 1, failure: Self.unsafe, laterHarm: ["b", "a"])
        let idle = Tally(kept: 1, failure: Self.unsafe, absences: ["no work": 1])
        let items = [kept, harmed, idle, Tally(passed: 1)].map { Totals.Item(part: "Lab2A", worth: 1, runs: $0) }
        XCTAssertEqual(
            Totals(items, profile: .standard, safetyCap: 75, capsAllParts: true).consequences,
            ["Harm followed in 1 test: a, b.", "1 failed test lost no points, because no harm followed there."])
    }

    func testAScoreIsFinalOnceSkippedSeedsCannotChangeIt() {
        func isFinal(_ runs: Tally, in name: Profile) -> Bool {
            totals(Totals.Item(part: "Lab2A", worth: 4, runs: runs, isCutShort: true), in: name).reservation == nil
        }
        let runs = [Tally(passed: 1), Tally(lost: 1, failure: Self.stall), Tally(lost: 1, failure: Self.unsafe)]
        XCTAssertEqual(runs.map { isFinal($0, in: .standard) }, [false, false, true])
        XCTAssertEqual(runs.map { isFinal($0, in: .strict) }, [false, true, true])
    }
}
