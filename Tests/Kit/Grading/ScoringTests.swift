import GradePolicy
import XCTest

@testable import Grading

final class ScoringTests: XCTestCase {
    private let failure = Ledger.Failure(
        kind: "votedTwice", message: "S1 voted twice in the third round.", question: "Why?", section: "5.2")

    private func verdict(_ passes: Int, of seeds: Int) -> TestResult {
        TestResult(passes: passes, seeds: seeds, passes == seeds ? nil : failure, seed: 7)
    }

    func testAllOrNothingScoringRequiresEverySeedToPass() {
        XCTAssertEqual(
            [0, 9, 10].map { Scoring.allOrNothing.points(for: verdict($0, of: 10).tally, worth: 5) }, [0, 0, 5])
    }

    /// The formula that the hand-out publishes.
    func testRateScoringAwardsPointsAboveHalfOfRuns() {
        let points = [0, 100, 101, 140, 150, 199, 200].map {
            Scoring.byRate.points(for: verdict($0, of: 200).tally, worth: 10)
        }
        XCTAssertEqual(points, [0, 0, 0, 4, 5, 9, 10])
        XCTAssertEqual(Scoring.byRate.points(for: TestResult.notRun("no time").tally, worth: 10), 0)
    }

    /// Grading stops a test early only if the skipped runs could not earn any points.
    func testEarlyStopThresholdIsWhereScoreReachesZero() {
        for runs in 1...201 {
            let failures = Scoring.byRate.failuresThatDecide(of: runs)
            XCTAssertEqual(Scoring.byRate.points(for: verdict(runs - failures, of: runs).tally, worth: 1000), 0)
            let onePassMore = Scoring.byRate.points(for: verdict(runs - failures + 1, of: runs).tally, worth: 1000)
            XCTAssertGreaterThan(onePassMore, 0, "\(runs)")
        }
    }

    func testNondeterministicRunIsReported() {
        func ran(_ digest: String) -> TestResult { TestResult(passes: 1, seeds: 1, nil, digests: [7: digest]) }
        XCTAssertNil(Repetition.difference(in: "testBackup", ran("a1"), ran("a1"), seed: 7))
        XCTAssertEqual(
            Repetition.difference(in: "testBackup", ran("a1"), ran("b2"), seed: 7),
            "testBackup behaved differently with the same seed. The submission may keep state between runs.")
    }

    func testRateScoredSheetShowsNumberOfPassedRuns() throws {
        let test = Exam.Test(name: "Lab2ATests.ElectionTests/testInitialElection", points: 8)
        var sheet = ScoreSheet("alice", exam: Exam(tests: [test]), seeds: 200, notes: [], scoring: .byRate)
        sheet.enter([test.name: verdict(175, of: 200)])
        sheet.isComplete = true
        XCTAssertEqual(sheet.points, 6)
        let text = String(decoding: try SheetFormat.text.render(sheet), as: UTF8.self)
        XCTAssertTrue(text.contains("Lab2A: 6 of 8 points"), text)
        XCTAssertTrue(text.contains("175 of 200 runs passed: 6 of 8 points."), text)
    }

    func testHiddenTestRevealsOnlyConfiguredDetails() throws {
        let test = Exam.Test(name: "Lab2ASecret.Lab2ASecretTests/testThirdRound", points: 8, isHidden: true)
        func text(_ words: HiddenTests, _ format: SheetFormat = .text) throws -> String {
            var sheet = ScoreSheet(
                "alice", exam: Exam(tests: [test]), seeds: 2, notes: ["\(test.name) went differently"],
                hiddenTests: words)
            sheet.enter([test.name: verdict(1, of: 2)])
            sheet.isComplete = true
            return String(decoding: try format.render(sheet), as: UTF8.self)
        }
        for words in HiddenTests.allCases {
            let output = try text(words)
            XCTAssertTrue(output.contains("Lab2A: 0 of 8 points"), output)
            XCTAssertEqual(output.contains("testThirdRound"), words != .points, output)
            XCTAssertEqual(output.contains("votedTwice"), words == .rule, output)
            XCTAssertFalse(
                output.contains("third round") || output.contains("Why?") || output.contains("differently"), output)
            XCTAssertTrue(try text(words, .json).contains("S1 voted twice in the third round."))
        }
    }
}
