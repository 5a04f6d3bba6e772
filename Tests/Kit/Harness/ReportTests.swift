import RunRecord
import BuildLayout
import Foundation
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import SimulatedWorld

final class ReportTests: XCTestCase {
    private let test = "Lab2ATests.ElectionTests/testReElection"

    // MARK: - Passes

    func testPassLineShowsRunStatistics() {
        XCTAssertEqual(
            Report.passed([sampleVerdict(), sampleVerdict()], test: test),
            "testReElection           passed: 12.5 s virtual, 3 servers, 1200 RPCs, 45.7 kB, 7 commits, 2 seeds, 6.5 ms"
        )
    }

    func testPassLineFormatsSingleSeedAndLongTestName() {
        let verdict = RunVerdict(
            seed: 1,
            statistics: RunStatistics(virtualSeconds: 0.04, servers: 5, rpcs: 3, bytes: 9999, wallMilliseconds: 1234.5))
        XCTAssertEqual(
            Report.passed([verdict], test: "T.C/testWithANameLongerThanTheColumn"),
            "testWithANameLongerThanTheColumn passed: "
                + "0.0 s virtual, 5 servers, 3 RPCs, 9999 B, 0 commits, 1 seed, 1234 ms")
    }

    // MARK: - Failures

    func testFailureReportShowsDetailsEventsAndCommands() {
        let first = sampleResult(failure: sampleFailure, events: ["3.200000 s  S0 crashes", "3.250000 s  S2 asks S0"])
        let results = [sampleResult(seed: 1), first, sampleResult(seed: 0x2b, failure: sampleFailure)]
        let lines = """
            Lab2ATests.ElectionTests/testReElection failed: applyMismatch (safety)

              Problem:     S2 applied 'b' at index 7, where S0 had applied 'a'. How could that be?
              Machines:    S0, S2
              Term:        4
              Index:       7
              Time:        3.250000 s of virtual time
              Run:         seed 0x2a, 3 servers, reliable network, messages take 0.1 to 1.0 ms, no clock drift;
                           the test may add faults and delays
              Seeds:       2 of 3 failed: 0x2a 0x2b

              The last events of these machines:
                3.200000 s  S0 crashes
                3.250000 s  S2 asks S0

              Show the whole run:
            \(SuggestedCommand(labs: "replay", test, seed: 0x2a, in: .ofTests).line)

              Take over in the browser, shortly before the failure:
            \(SuggestedCommand(labs: "play", test, seed: 0x2a, in: .ofTests).line)

              Replay it with:
            \(SuggestedCommand.replay(test, seed: 0x2a, file: nil).line)
            """
        XCTAssertEqual(FailureReport(of: first, among: results.map(\.verdict), test: test).text, lines)
    }

    func testShrinkingIsOfferedOnlyForALongRunThatViolatesAnInvariant() {
        func isOffered(_ kind: LabFailure.Kind, isOfRule: Bool, rpcs: Int) -> Bool {
            var first = sampleResult(failure: LabFailure(kind, message: "oops"))
            first.verdict.finding?.failure.isOfRule = isOfRule
            first.verdict.statistics.rpcs = rpcs
            let command = SuggestedCommand(labs: "shrink", test, seed: 0x2a, in: .ofTests).line
            return FailureReport(of: first, test: test).text.contains(command)
        }
        XCTAssert(isOffered(.votedTwice, isOfRule: true, rpcs: 500))
        XCTAssertFalse(isOffered(.votedTwice, isOfRule: true, rpcs: 20))
        XCTAssertFalse(isOffered(.votedTwice, isOfRule: false, rpcs: 500))
        XCTAssertFalse(isOffered(.noLeader, isOfRule: true, rpcs: 500))
    }

    func testFailureReportOmitsMissingFields() {
        let first = sampleResult(failure: LabFailure(.testError, message: "oops"), events: ["0.000000 s  S0 starts"])
        let lines = """
            T.C/m failed: testError (liveness)

              Problem:     oops
              Requirement: Kit.4: The code uses the kit as documented, and `run()` throws only when it is
                           cancelled.
              Time:        0.000000 s of virtual time
              Run:         seed 0x2a, 3 servers, reliable network, messages take 0.1 to 1.0 ms, no clock drift;
                           the test may add faults and delays

              The last events:
                0.000000 s  S0 starts

              Show the whole run:
            \(SuggestedCommand(labs: "replay", "T.C/m", seed: 0x2a, in: .ofTests).line)

              Replay it with:
            \(SuggestedCommand.replay("T.C/m", seed: 0x2a, file: nil).line)
            """
        XCTAssertEqual(FailureReport(of: first, test: "T.C/m").text, lines)
    }

    func testLongMessagesAreWrapped() {
        let message = Array(repeating: "word", count: 60).joined(separator: " ")
        let first = sampleResult(failure: LabFailure(.testError, message: message))
        let lines = FailureReport(of: first, test: "T.C/m").text.split(separator: "\n")
        XCTAssert(lines.dropLast().allSatisfy { $0.count <= 102 })
        XCTAssertEqual(lines.filter { $0.hasPrefix("               word") }.count, 3)
    }

    func testLongListOfFailedSeedsIsTruncated() {
        let results = (1...20).map { sampleResult(seed: $0, failure: sampleFailure) }
        let text = FailureReport(of: results[0], among: results.map(\.verdict), test: "T.C/m").text
        XCTAssert(text.contains("  Seeds:       20 of 20 failed: 0x1 0x2 0x3 0x4 0x5 0x6 0x7 0x8 ...\n"), text)
    }

    func testReportStartsWithProblemRequirementAndCheck() {
        let first = sampleResult(failure: LabFailure(.crashed, message: "oops", question: "Why?"))
        let labels = FailureReport(of: first, test: "T.C/m").text.split(separator: "\n").dropFirst()
        XCTAssertEqual(labels.prefix(3).map { $0.split(separator: " ")[0] }, ["Problem:", "Requirement:", "Check:"])
    }

    func testARequirementLinksToThePageThatListsIt() {
        let labs: KeyValuePairs<String, String?> = [
            "2B.5": "Lab2Raft", "4A.1": "Lab4ShardMaster", "4B.1": "Lab4ShardKV", "MIT1.1": "MIT1MapReduce",
            "MIT3D.1": "MIT3Raft", "2B.99": nil, "Kit.1": nil,
        ]
        for (number, lab) in labs {
            var run = sampleResult(failure: sampleFailure)
            let citation = Citation(kind: "oops", severity: .safety, requirement: number, sentence: "It holds.")
            run.verdict.finding = Finding(sampleFailure, citation)
            XCTAssertEqual(
                FailureReport(of: run, test: test).first(.requirement)?.text,
                "\(number): It holds." + (lab.map { " See Sources/\($0)/TESTS.md" } ?? ""))
        }
    }

    func testReportShowsDescriptionAfterTestName() {
        let first = sampleResult(failure: sampleFailure)
        let lines = FailureReport(of: first, test: "T.C/m", description: "It votes.").text.split(separator: "\n")
        XCTAssertEqual(lines[1], "  Test:        It votes.")
    }

    func testScenarioPathIsRelativeToKitRoot() {
        let first = sampleResult(failure: sampleFailure)
        let text = FailureReport(of: first, test: "T.C/m", source: SourceLine(file: #filePath, line: 7)).text
        XCTAssert(text.contains("  Scenario:    Tests/Kit/Harness/ReportTests.swift:7\n"), text)
    }

    func testFailureTimeIsTruncatedToMicroseconds() {
        var first = sampleResult(failure: sampleFailure)
        first.verdict.finding?.failure.virtualTime = 0.1246938
        XCTAssert(FailureReport(of: first, test: "T.C/m").text.contains("0.124693 s of virtual time"))
    }

    func testHintsFollowTheMessage() {
        let first = sampleResult(failure: LabFailure(.noLeader, message: "oops"), hints: ["a", "b"])
        let text = FailureReport(of: first, test: "T.C/m").text
        XCTAssert(text.contains("  Problem:     oops\n  Hint:        a\n  Hint:        b\n  Time:"), text)
    }

    func testSeedsThatWereNotRunAreMentioned() {
        let results = (1...3).map { sampleResult(seed: $0, failure: sampleFailure) }
        let text = FailureReport(of: results[0], among: results.map(\.verdict), skipped: 7, test: "T.C/m").text
        XCTAssert(text.contains("  Skipped:     7 more seeds were not run, because enough seeds had failed\n"), text)
    }

    func testAMistakeInASavedRunIsReplayedFromItsFile() {
        let verdict = RunVerdict(seed: 1, runFile: "run.json")
        let line = FailureReport(ofMistakeIn: "T.C/m", verdict, among: [verdict]).replayLine
        XCTAssert(line.hasPrefix("LAB_REPLAY=run.json "), line)
    }
}
