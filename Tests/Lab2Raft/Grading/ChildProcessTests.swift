import BuildLayout
import Foundation
import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// Runs graders in a child process, and checks its exit status, output and results file.
final class ChildProcessTests: XCTestCase {
    private let results = temporaryPath()

    override func tearDown() { try? FileManager.default.removeItem(atPath: results) }

    func testPassingTestExitsWithZeroAndWritesResults() throws {
        let child = try Child("testPasses", ["LAB_SEEDS": "3", "LAB_RESULTS": results])
        XCTAssertEqual(child.status, 0)
        XCTAssert(
            child.output.contains("testPasses               passed: 0.1 s virtual, 3 servers, 3 RPCs"), child.output)
        XCTAssert(child.output.contains("1 commits, 3 seeds"), child.output)
        let lines = try lines(of: results)
        XCTAssertEqual(lines.map { $0["seed"] as? Int }, [0x1, 0x2, 0x3])
        XCTAssertEqual(lines.map { $0["passed"] as? Bool }, [true, true, true])
        XCTAssertEqual(Set(lines.map { $0["test"] as? String }), ["GradingRaftTests.ChildFixtures/testPasses"])
        XCTAssertEqual(Set(lines.map { $0["points"] as? Int }), [4])
    }

    func testFailingTestExitsWithOneAndPrintsReplayCommand() throws {
        let child = try Child("testFails", ["LAB_SEEDS": "2", "LAB_RESULTS": results])
        XCTAssertEqual(child.status, 1)
        XCTAssert(child.output.contains("GradingRaftTests.ChildFixtures/testFails failed: noLeader"), child.output)
        XCTAssert(child.output.contains("  Seeds:       2 of 2 failed: 0x1 0x2"), child.output)
        try child.assertEndsWithReplay(of: "testFails", seed: 1)
        XCTAssertEqual(try lines(of: results).map { $0["passed"] as? Bool }, [false, false])
    }

    func testOutputEndsWithScore() throws {
        let child = try Child("testPasses,GradingRaftTests.ChildFixtures/testFails", ["LAB_SEEDS": "2"])
        XCTAssertEqual(child.status, 1)
        let owner = ProcessInfo.processInfo.environment["LAB_SOLUTION"] == nil ? "" : ", of the reference"
        let replay = SuggestedCommand.replay("GradingRaftTests.ChildFixtures/testFails", seed: 1, file: nil).line
        let score = """

            Score, with 2 seeds for each test (profile standard)\(owner)
              GradingRaftTests: 4 of 8 points, 1 of 2 tests
              GradingRaftTests loses 4 points in 1 test: 2A.1 (noLeader).
            Next, fix it and replay testFails:
            \(replay)

            """
        XCTAssert(child.output.hasSuffix(score), child.output)
    }

    func testPassingTestPrintsEventsOnRequest() throws {
        let child = try Child("testPasses", ["LAB_SEEDS": "2", "LAB_EVENTS": "3"])
        XCTAssertEqual(child.status, 0)
        let parts = child.output.components(separatedBy: "  The last events of seed 0x1, the first of 2:\n")
        XCTAssertEqual(parts.count, 2, child.output)
        let lines = try XCTUnwrap(parts.last).split(separator: "\n").prefix { $0.hasPrefix("    ") }
        XCTAssertEqual(lines.count, 3, child.output)
        XCTAssert(lines.allSatisfy { $0.contains(" s  ") }, child.output)
    }

    func testUnstartedPartIsExplainedOnce() throws {
        let child = try Child("testNoSolution,GradingRaftTests.ChildFixtures/testNoSolutionRepeat", ["LAB_SEEDS": "2"])
        XCTAssertEqual(child.status, 1)
        XCTAssertEqual(child.output.components(separatedBy: "  The last events").count, 2, child.output)
        XCTAssert(child.output.contains("  Check:       No server has sent"), child.output)
        XCTAssert(child.output.contains("  Lab 2A (2 tests): see Sources/Lab2Raft/HANDOUT.md#steps\n"), child.output)
        let line = """
            ChildFixtures.testNoSolutionRepeat : failed - noLeader (liveness, 2A.1): no server has sent a message to \
            another yet

            """
        XCTAssert(child.output.contains(line), child.output)
    }

    func testSolutionThatSendsMessagesCountsAsStarted() throws {
        let child = try Child(
            "testIncompleteSolution,GradingRaftTests.ChildFixtures/testIncompleteSolution", ["LAB_SEEDS": "1"])
        XCTAssertFalse(child.output.contains("HANDOUT.md#steps"), child.output)
    }

    func testReplayRunsOnlyGivenSeed() throws {
        let child = try Child("testFails", ["LAB_SEED": "0x2a", "LAB_RESULTS": results])
        XCTAssertEqual(child.status, 1)
        try child.assertEndsWithReplay(of: "testFails", seed: 0x2a)
        XCTAssertEqual(try lines(of: results).map { $0["seed"] as? Int }, [0x2a])
    }

    func testNondeterminismIsFoundAndReplayed() throws {
        for variables in [["LAB_SEEDS": "2"], ["LAB_SEED": "1"]] {
            let child = try Child("testDivergentRuns", variables)
            XCTAssertEqual(child.status, 1)
            XCTAssert(child.output.contains("testDivergentRuns failed: nondeterminism"), child.output)
            try child.assertEndsWithReplay(of: "testDivergentRuns", seed: 1)
        }
    }

    func testAFailureThatDoesNotRepeatSaysSo() throws {
        let child = try Child("testDivergentRunsFail", ["LAB_SEED": "1", "LAB_RERUNS": "0"])
        XCTAssert(child.output.contains("  Note:        The same seed gave another run"), child.output)
        XCTAssertFalse(try Child("testFails", ["LAB_SEED": "1"]).output.contains("Note:"))
    }

    func testOneSeedPrintsOnceOrLabelsTheRepetition() throws {
        func printed(by fixture: String) throws -> [Substring] {
            try Child(fixture, ["LAB_SEED": "3"]).output.split(separator: "\n")
                .filter { $0.hasPrefix("runs") || $0.hasPrefix("---") }
        }
        for fixture in ["testShortRun", "testLongRunFails"] { XCTAssertEqual(try printed(by: fixture), ["runs 3"]) }
        XCTAssertEqual(
            try printed(by: "testLongRunHasPrecursorAndSlip"),
            ["runs 3", "--- The same seed again, continuing past votedTwice ---", "runs 3"])
    }

    func testStandardErrorAppearsOnceOrIsLabelledToo() throws {
        let text = "a line that is left open"
        let label = "--- The same seed again, continuing past votedTwice (standard error) ---\n"
        for (fixture, runs) in [("testShortRun", 1), ("testLongRunFails", 1), ("testLongRunHasPrecursorAndSlip", 2)] {
            let errors = try Child(fixture, ["LAB_SEED": "3"]).errors
            XCTAssertEqual(errors.ranges(of: text).count, runs, errors)
            XCTAssertEqual(errors.ranges(of: label + text).count, runs - 1, errors)
        }
    }

    func testRemainingSeedsAreSkippedAfterSlowFailure() throws {
        for (fixture, kind, count) in [("testLivelock", "livelock", 1), ("testTooManySteps", "tooManySteps", 1)] {
            try? FileManager.default.removeItem(atPath: results)
            let child = try Child(fixture, ["LAB_SEEDS": "12", "LAB_RESULTS": results])
            XCTAssertEqual(child.status, 1)
            XCTAssert(child.output.contains("\(fixture) failed: \(kind)"), child.output)
            XCTAssert(child.output.contains("  Skipped:     \(12 - count) more seeds were not run"), child.output)
            XCTAssertEqual(try lines(of: results).count, count, fixture)
        }
    }

    func testExceedingStepLimitSkipsRemainingSeeds() throws {
        let child = try Child("testTooManySteps", ["LAB_SEEDS": "5", "LAB_RESULTS": results])
        XCTAssertEqual(child.status, 1)
        XCTAssert(child.output.contains("testTooManySteps failed: tooManySteps"), child.output)
        let lines = try lines(of: results)
        XCTAssertEqual(lines.count, 1)
        let failure = try XCTUnwrap(lines.first?["failure"] as? [String: Any])
        XCTAssertEqual(failure["kind"] as? String, "tooManySteps")
        XCTAssertEqual(failure["nodes"] as? [Int], [2])
        let message = try XCTUnwrap(failure["message"] as? String)
        XCTAssert(message.hasPrefix("the run took 1000000 steps by "), message)
        XCTAssert(
            message.hasSuffix("S2 was the busiest machine at the end. Check for messages or timers that multiply."),
            message)
    }

    func testMissingDeterministicHashingIsReportedOnce() throws {
        let child = try Child("testPassesTwiceWithoutDeterministicHashing", ["LAB_SEEDS": "2"])
        XCTAssertEqual(child.status, 0)
        let note = try XCTUnwrap(LabEnvironment.remark(onDeterministicHashing: false))
        XCTAssertEqual(child.errors, note + "\n")
    }

    func testAMalformedVariableEndsTheProcess() throws {
        let problems = [
            (["LAB_SEED": "abc"], "error: LAB_SEED=\"abc\" is not a seed: write a number from 0 to 2^64 - 1"),
            (["LAB_SEEDS": "0"], "error: LAB_SEEDS=\"0\" is not a number of seeds: write a number from 1 to 1000000"),
            (
                ["LAB_SEED": "1", "LAB_SEEDS": "abc"],
                "error: LAB_SEEDS=\"abc\" is not a number of seeds: write a number from 1 to 1000000"
            ),
            (
                ["LAB_WATCHDOG": "0"],
                "error: LAB_WATCHDOG=\"0\" is not a number of seconds: write a number from 1 to 86400"
            ),
            (
                ["LAB_RESULTS": "/nowhere/r"],
                "error: LAB_RESULTS=/nowhere/r can't be written (No such file or directory)"
            ),
        ]
        for (variables, line) in problems {
            let child = try Child("testPasses", variables)
            XCTAssertEqual(child.status, 2)
            XCTAssert(child.errors.hasPrefix(line), child.errors)
            XCTAssertEqual(child.errors.split(separator: "\n").count, 1, child.errors)
            XCTAssertFalse(child.output.contains("passed"), child.output)
        }
    }
}

/// One fixture, run in a process of its own.
struct Child {
    let status: Int32
    let output: String
    let errors: String

    init(_ method: String, _ variables: [String: String]) throws {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: CommandLine.arguments[0])
        process.arguments = ["GradingRaftTests.ChildFixtures/\(method)"]
        let inherited = ProcessInfo.processInfo.environment.filter { name, _ in
            !["LAB_SEED", "LAB_SEEDS", "LAB_RESULTS", "LAB_WATCHDOG", "LAB_EVENTS", "LAB_AUDIT"].contains(name)
        }
        process.environment = inherited.merging(variables) { $1 }.merging([ChildFixtures.key: "1"]) { $1 }
        let output = temporaryPath()
        let errors = temporaryPath()
        defer { for path in [output, errors] { try? FileManager.default.removeItem(atPath: path) } }
        for path in [output, errors] { try "".write(toFile: path, atomically: false, encoding: .utf8) }
        process.standardOutput = FileHandle(forWritingAtPath: output)
        process.standardError = FileHandle(forWritingAtPath: errors)
        try process.run()
        process.waitUntilExit()
        status = process.terminationStatus
        self.output = try String(contentsOfFile: output, encoding: .utf8)
        self.errors = try String(contentsOfFile: errors, encoding: .utf8)
    }

    /// Asserts that the report ends with the command that replays the run.
    func assertEndsWithReplay(of method: String, seed: UInt64, line: UInt = #line) throws {
        let lines = output.split(separator: "\n", omittingEmptySubsequences: false)
        let label = try XCTUnwrap(lines.lastIndex(of: "  Replay it with:"), output, line: line)
        let command = SuggestedCommand.replay("GradingRaftTests.ChildFixtures/\(method)", seed: seed, file: nil).line
        XCTAssertEqual(String(lines[label + 1]), command, line: line)
        // The command is the report's last line.
        let next = lines[label + 2]
        XCTAssert(next.isEmpty || next.hasPrefix("Test Case"), "\(next)", line: line)
    }
}

/// Graders that only a child process runs: most of them fail.
final class ChildFixtures: LabTestCase {
    static let key = "LAB_CHILD_FIXTURE"

    override func setUpWithError() throws {
        guard ProcessInfo.processInfo.environment[Self.key] != nil else { throw XCTSkip("run by ChildProcessTests") }
    }

    /// Grades a stub with the scenario's checks only, without Raft's invariants.
    func unchecked<Raft: RaftPeer>(
        _ type: Raft.Type, line: UInt = #line, _ body: @escaping Body<Raft>
    ) {
        grade(RaftCluster<Raft>.self, .init(servers: 3, stage: nil), points: 4, line: line, body)
    }

    func testPasses() {
        unchecked(Good.self) { cluster in
            try await cluster.agree(on: "abc", servers: 3, retry: false)
            try await cluster.sleep(for: .milliseconds(60))
        }
    }

    func testFails() {
        unchecked(Good.self) { cluster in
            cluster.disconnect(0)
            try await cluster.checkOneLeader()
        }
    }

    func testNoSolution() {
        unchecked(IsNotBegun.self) { cluster in
            try await cluster.sleep(for: .seconds(1))
            throw LabFailure(.noLeader, message: "nobody leads")
        }
    }

    func testNoSolutionRepeat() { testNoSolution() }

    func testIncompleteSolution() {
        unchecked(HasBegun.self) { cluster in
            try await cluster.sleep(for: .seconds(1))
            throw LabFailure(.noLeader, message: "nobody leads")
        }
    }

    func testDivergentRuns() {
        unchecked(SystemDice.self) { try await $0.sleep(for: .seconds(1)) }
    }

    func testDivergentRunsFail() {
        unchecked(SystemDice.self) {
            try await $0.sleep(for: .seconds(1))
            throw LabFailure(.noLeader, message: "nobody leads")
        }
    }

    func testLivelock() {
        unchecked(NeverSleeps.self) { try await $0.sleep(for: .seconds(1)) }
    }

    func testTooManySteps() {
        unchecked(NeverRests.self) { try await $0.sleep(for: .seconds(60)) }
    }

    func testPassesTwiceWithoutDeterministicHashing() {
        unsetenv("SWIFT_DETERMINISTIC_HASHING")
        for _ in 0..<2 { testPasses() }
    }
}

/// S2 is always busy, but lets time advance, so it is not a livelock.
private actor NeverRests: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }

    func run() async throws {
        while site.me == 2 {
            for _ in 0..<20_000 { await Task.yield() }
            try await node.clock.sleep(for: .milliseconds(1))
        }
    }
}

/// An unmodified skeleton.
private actor IsNotBegun: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }

    func run() async throws { node.log("begin here (Lab 2A): write something") }
}

/// A solution that sends messages but still logs the skeleton's "begin here" note.
private actor HasBegun: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }

    func run() async throws {
        node.log("begin here (Lab 2A): write something")
        _ = await site.peers[(site.me + 1) % 3].call(Hello())
    }

    private struct Hello: RPC {
        struct Reply: Codable, Sendable {}
    }
}
