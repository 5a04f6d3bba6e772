import Foundation
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// Running seeds in worker processes gives the same results as running them in one process.
final class WorkersTests: XCTestCase {
    private struct Outcome {
        let child: Child
        /// The lines of the results file, without real times.
        let results: [NSDictionary]
        /// The seeds that ran in the main process.
        var seedsRun: [Int] {
            child.output.split(separator: "\n").filter { $0.hasPrefix("runs ") }.compactMap { Int($0.dropFirst(5)) }
        }
    }

    private func outcome(of fixture: String, jobs: Int, _ variables: [String: String] = [:]) throws -> Outcome {
        let path = temporaryPath()
        defer { try? FileManager.default.removeItem(atPath: path) }
        let child = try Child(
            fixture, ["LAB_SEEDS": "7", "LAB_JOBS": "\(jobs)", "LAB_RESULTS": path].merging(variables) { $1 })
        let results = try lines(of: path).map { NSDictionary(dictionary: $0.filter { $0.key != "wallMilliseconds" }) }
        return Outcome(child: child, results: results)
    }

    /// - Returns: the outcome with workers.
    private func compareWithOneProcess(_ fixture: String, line: UInt = #line) throws -> Outcome {
        let alone = try outcome(of: fixture, jobs: 1)
        let shared = try outcome(of: fixture, jobs: 3)
        XCTAssertEqual(shared.child.status, alone.child.status, line: line)
        XCTAssertEqual(shared.results, alone.results, line: line)
        func text(_ outcome: Outcome) -> [Substring] {
            outcome.child.output.split(separator: "\n").filter { line in
                !["runs ", "Test ", "\t Executed"].contains(where: line.hasPrefix) && !line.hasSuffix(" ms")
            }
        }
        XCTAssertEqual(text(shared), text(alone), line: line)
        return shared
    }

    func testSeedsPassedByWorkersAreNotRerun() throws {
        let shared = try compareWithOneProcess("testLongRun")
        XCTAssertEqual(shared.results.count, 7)
        XCTAssertEqual(shared.seedsRun, [1])
        XCTAssert(shared.child.output.contains("0 commits, 7 seeds"), shared.child.output)
    }

    func testAWorkersFailureGetsTheSameReport() throws {
        let shared = try compareWithOneProcess("testLongRunFails")
        XCTAssertEqual(shared.seedsRun, [1])
        XCTAssert(shared.child.output.contains("  Seeds:       1 of 7 failed: 0x3"), shared.child.output)
        try shared.child.assertEndsWithReplay(of: "testLongRunFails", seed: 3)
    }

    func testWorkerCrashIsReported() throws {
        let shared = try compareWithOneProcess("testLongRunCrashes")
        XCTAssertEqual(shared.seedsRun, [1, 3])
        try shared.child.assertEndsWithReplay(of: "testLongRunCrashes", seed: 3)
    }

    func testSecondScenarioDoesNotReuseResultsOfFirst() throws {
        let shared = try compareWithOneProcess("testLongRunThenFailingRun")
        XCTAssertEqual(shared.child.status, 1)
        XCTAssertEqual(shared.seedsRun, [1] + (1...7))
    }

    func testDifferentTestsRunAtOnce() throws {
        let tests = ["testLongRun", "testLongRunFails", "testLongRunThenFailingRun", "testShortRun"]
        let fixtures = tests.joined(separator: ",GradingRaftTests.ChildFixtures/")
        let shared = try compareWithOneProcess(fixtures)
        // An added test's first seed and a second scenario run in the main process.
        XCTAssertEqual(shared.seedsRun, [1, 1, 1] + (1...7) + [1])
    }

    func testWorkersMakeFailingRunsAcrossSpentBudgets() throws {
        let tests = ["testStalls", "testStallsAgain", "testStallsNoMore"]
        let shared = try compareWithOneProcess(tests.joined(separator: ",GradingRaftTests.ChildFixtures/"))
        XCTAssertEqual(shared.results.count, 4 + 2 + 7)
        XCTAssertEqual(Set(shared.seedsRun), [1])
    }

    func testPrecursorsAndWarningsSurviveTheTransfer() throws {
        let shared = try compareWithOneProcess("testLongRunHasPrecursorAndSlip")
        XCTAssertNotNil((shared.results[2]["failure"] as? [String: Any])?["afterwards"])
        XCTAssertNotNil(shared.results[2]["warnings"])
    }

    func testFirstFailureIsAnnouncedOnceBeforeTheNextSeed() throws {
        let output = try outcome(of: "testStalls,GradingRaftTests.ChildFixtures/testStallsAgain", jobs: 1).child.output
        let parts = output.components(separatedBy: "First failure: ")
        XCTAssertEqual(parts.count, 2, output)
        XCTAssertFalse(parts[0].contains("runs 2"), output)
        XCTAssertEqual(parts.last?.hasPrefix("testStalls, with seed 0x1\n  Problem:     made up.\n"), true, output)
    }

    func testCrashIsAnnouncedAsFirstFailure() throws {
        let output = try outcome(of: "testLongRunCrashes,GradingRaftTests.ChildFixtures/testStalls", jobs: 1).child
            .output
        XCTAssertEqual(
            output.split(separator: "\n").filter { $0.hasPrefix("First failure") },
            ["First failure: testLongRunCrashes, with seed 0x3"])
    }

    func testWorkerResultsMatchAfterTestStopsEarly() throws {
        let fixtures = "testLongRunFails,GradingRaftTests.ChildFixtures/testLongRunThenFailingRun"
        let variables = ["LAB_FAILURES": "1"]
        let alone = try outcome(of: fixtures, jobs: 1, variables)
        let shared = try outcome(of: fixtures, jobs: 3, variables)
        XCTAssertEqual(shared.results, alone.results)
    }

    func testWorkersDetectNondeterminismInReruns() throws {
        let variables = ["LAB_SEEDS": "21", "LAB_RERUNS": "3"]
        let shared = try outcome(of: "testDivergentRunsWithOneSeed", jobs: 2, variables)
        XCTAssertFalse(shared.seedsRun.contains(5))
        XCTAssert(shared.child.output.contains("  Seeds:       1 of 21 failed: 0x3"), shared.child.output)
    }

    func testShortOrTracedTestsRunInMainProcess() throws {
        let folder = temporaryPath()
        defer { try? FileManager.default.removeItem(atPath: folder) }
        XCTAssertEqual(try outcome(of: "testLongRun", jobs: 3, ["LAB_TRACE": folder]).seedsRun, Array(1...7))
        XCTAssertEqual(try outcome(of: "testShortRun", jobs: 3, ["LAB_RERUNS": "0"]).seedsRun, Array(1...7))
    }
}

extension ChildFixtures {
    /// A scenario that yields `turns` times, and also runs `more` with seed 3.
    private func idle(turns: Int = 15_000, stalls: Bool = false, atSeed3 more: @escaping Body<Good> = { _ in }) {
        unchecked(Good.self) { cluster in
            print("runs \(cluster.world.seed)")
            fflush(nil)
            // Workers report their runs on standard error, so an unterminated line there must do no harm.
            try FileHandle.standardError.write(contentsOf: Data("a line that is left open".utf8))
            for _ in 0..<turns { await Task.yield() }
            if stalls { throw LabFailure(.noLeader, message: "made up.") }
            if cluster.world.seed == 3 { try await more(cluster) }
        }
    }

    func testShortRun() { idle(turns: 100) }

    func testLongRun() { idle() }

    func testLongRunFails() { idle { _ in throw LabFailure(.noLeader, message: "made up.") } }

    func testStalls() { idle(stalls: true) }

    func testStallsAgain() { idle(turns: 30_000, stalls: true) }

    func testStallsNoMore() { idle() }

    func testLongRunHasPrecursorAndSlip() {
        idle {
            $0.world.violate(LabFailure(.electionTooSoon, nodes: [1], term: 2, message: "early.", question: "Why?"))
            $0.world.violate(LabFailure(.votedTwice, nodes: [0], term: 3, section: "5.2", message: "twice."))
        }
    }

    func testLongRunCrashes() { idle { _ in abort() } }

    func testLongRunThenFailingRun() {
        testLongRun()
        testLongRunFails()
    }

    func testDivergentRunsWithOneSeed() {
        idle(turns: 4_000) { try await $0.sleep(for: .nanoseconds(Int.random(in: 1...1_000_000_000))) }
    }
}
