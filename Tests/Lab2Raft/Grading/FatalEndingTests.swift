import Foundation
import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// The reports for lab code that crashes or blocks the whole process.
final class FatalEndingTests: XCTestCase {
    private let results = temporaryPath()

    override func tearDown() { try? FileManager.default.removeItem(atPath: results) }

    /// Takes long, because the watchdog measures real time.
    func testBlockedThreadIsReported() throws {
        let child = try Child("testBlocksThread", ["LAB_SEEDS": "2", "LAB_RESULTS": results, "LAB_WATCHDOG": "2"])
        XCTAssertEqual(child.status, 1)
        XCTAssert(
            child.output.contains("GradingRaftTests.ChildFixtures/testBlocksThread failed: blocked"), child.output)
        try child.assertEndsWithReplay(of: "testBlocksThread", seed: 1)
        let line = try XCTUnwrap(lines(of: results).first)
        XCTAssertEqual(line["seed"] as? Int, 0x1)
        XCTAssertEqual(line["passed"] as? Bool, false)
        XCTAssertEqual(line["points"] as? Int, 4)
        let failure = try XCTUnwrap(line["failure"] as? [String: Any])
        XCTAssertEqual(failure["kind"] as? String, "blocked")
        XCTAssertEqual(failure["nodes"] as? [Int], [1])
        let message = try XCTUnwrap(failure["message"] as? String)
        XCTAssert(message.hasPrefix("S1 has blocked the thread for 2 real seconds"), message)
        XCTAssert(message.contains("a semaphore, a lock, sleep() or a loop that never waits"), message)
        XCTAssert(child.output.contains("  Time:        1.000000 s of virtual time"), child.output)
        XCTAssert(child.output.contains("s  S1 starts\n"), child.output)
    }

    func testProcessCrashIsReported() throws {
        for method in ["testTraps", "testOverflowsTheStack"] {
            try? FileManager.default.removeItem(atPath: results)
            let child = try Child(
                "testFails,GradingRaftTests.ChildFixtures/\(method)", ["LAB_SEEDS": "2", "LAB_RESULTS": results])
            XCTAssertEqual(child.status, 1)
            XCTAssert(child.output.contains("GradingRaftTests.ChildFixtures/\(method) failed: crashed"), child.output)
            try child.assertEndsWithReplay(of: method, seed: 1)
            let lines = try lines(of: results)
            XCTAssertEqual(lines.count, 3)
            let line = try XCTUnwrap(lines.last)
            XCTAssertEqual(line["seed"] as? Int, 0x1)
            XCTAssertEqual(line["virtualSeconds"] as? Double, 1)
            let failure = try XCTUnwrap(line["failure"] as? [String: Any])
            XCTAssertEqual(failure["kind"] as? String, "crashed")
            XCTAssertEqual(failure["nodes"] as? [Int], [1])
            XCTAssertEqual((failure["message"] as? String)?.hasPrefix("S1 crashed the whole process"), true)
            XCTAssert(child.output.contains("  Time:        1.000000 s of virtual time"), child.output)
            XCTAssert(child.output.contains("s  S1 notes: is about to fail\n"), child.output)
            XCTAssert(child.output.contains("  GradingRaftTests: 0 of 8 points, 0 of 2 tests\n"), child.output)
        }
    }

    #if os(Linux)
        /// A script stands in for Swift's backtracer, and takes longer than the watchdog allows a step.
        func testASlowBacktraceIsNotABlockedThread() throws {
            let backtracer = temporaryPath()
            defer { try? FileManager.default.removeItem(atPath: backtracer) }
            try "#!/bin/sh\nsleep 4\necho '<slow backtrace>'\n".write(
                toFile: backtracer, atomically: false, encoding: .utf8)
            chmod(backtracer, 0o755)
            let child = try Child(
                "testTraps",
                [
                    "LAB_SEED": "0x1", "LAB_RESULTS": results, "LAB_WATCHDOG": "1",
                    "SWIFT_BACKTRACE": "enable=yes,swift-backtrace=\(backtracer)",
                ])
            XCTAssert((child.output + child.errors).contains("<slow backtrace>"), child.errors)
            let kinds = try lines(of: results).map { ($0["failure"] as? [String: Any])?["kind"] as? String }
            XCTAssertEqual(kinds, ["crashed"])
        }
    #endif

    func testTheOtherTestsRunAfterACrash() throws {
        let methods = ["testBlocksThread", "testCorruptsTheHeap", "testOverflowsTheStack", "testPasses"]
        let child = try Child(
            methods.joined(separator: ",GradingRaftTests.ChildFixtures/"),
            ["LAB_SEEDS": "2", "LAB_RESULTS": results, "LAB_WATCHDOG": "2"])
        XCTAssertEqual(child.status, 1)
        XCTAssertEqual(try lines(of: results).map { $0["passed"] as? Bool }, [false, false, false, true, true])
        XCTAssertEqual(child.output.components(separatedBy: "\nScore").count, 2, child.output)
        XCTAssert(child.output.contains("  GradingRaftTests: 4 of 16 points, 1 of 4 tests\n"), child.output)
    }

    /// Lab code may crash while its tasks are cancelled after a failure. The student should fix that failure first.
    func testCrashDuringTeardownReportsOriginalFailure() throws {
        let child = try Child("testTrapsInTeardown", ["LAB_SEED": "0x1", "LAB_RESULTS": results])
        let failure = try XCTUnwrap(lines(of: results).last?["failure"] as? [String: Any])
        XCTAssertEqual(failure["kind"] as? String, "crashed", child.output)
        let message = try XCTUnwrap(failure["message"] as? String)
        XCTAssert(message.hasPrefix("made up. That ended the run (noLeader). Then S1 crashed"), message)
        XCTAssertEqual(failure["question"] as? String, "Who leads?")
    }

    #if os(Linux)
        /// With a corrupt heap, a forked process cannot write a report, so a report prepared in advance is used.
        func testCrashWithCorruptHeapIsReported() throws {
            let child = try Child("testCorruptsTheHeap", ["LAB_SEED": "0x5", "LAB_RESULTS": results])
            XCTAssert(
                child.output.contains("GradingRaftTests.ChildFixtures/testCorruptsTheHeap failed: crashed"),
                child.output)
            XCTAssert(child.output.contains("the code under test crashed the whole process"), child.output)
            XCTAssert(child.output.contains("  Run:         seed 0x5, the process ended"), child.output)
            try child.assertEndsWithReplay(of: "testCorruptsTheHeap", seed: 5)
            let line = try XCTUnwrap(lines(of: results).first)
            XCTAssertEqual(line["seed"] as? Int, 0x5)
            XCTAssertEqual(line["passed"] as? Bool, false)
        }
    #endif
}

extension ChildFixtures {
    func testBlocksThread() {
        unchecked(BlocksTheThread.self) { try await $0.sleep(for: .seconds(10)) }
    }

    func testTraps() {
        unchecked(Traps.self) { try await $0.sleep(for: .seconds(10)) }
    }

    func testTrapsInTeardown() {
        unchecked(TrapsInTheEnd.self) {
            try await $0.sleep(for: .seconds(1))
            throw LabFailure(.noLeader, message: "made up.", question: "Who leads?")
        }
    }

    func testOverflowsTheStack() {
        unchecked(OverflowsTheStack.self) { try await $0.sleep(for: .seconds(10)) }
    }

    func testCorruptsTheHeap() {
        unchecked(BreaksTheMemory.self) { try await $0.sleep(for: .seconds(10)) }
    }
}

/// S1 sleeps in real time after a second.
private actor BlocksTheThread: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }

    func run() async throws {
        try await node.clock.sleep(for: .seconds(1))
        if site.me == 1 { usleep(60_000_000) }
    }
}

/// S1 traps on an index out of range.
private actor Traps: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }

    func run() async throws {
        try await node.clock.sleep(for: .seconds(1))
        guard site.me == 1 else { return }
        node.log("is about to fail")
        node.log("\([1, 2, 3][site.me + 3])")
    }
}

/// S1 traps on an index out of range when its sleep ends or is cancelled.
private actor TrapsInTheEnd: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }

    func run() async throws {
        try? await node.clock.sleep(for: .seconds(10))
        if site.me == 1 { node.log("\([1, 2, 3][site.me + 3])") }
    }
}

/// S1 recurses until its stack overflows.
private actor OverflowsTheStack: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }

    func run() async throws {
        try await node.clock.sleep(for: .seconds(1))
        guard site.me == 1 else { return }
        node.log("is about to fail")
        node.log("\(depth(below: site.me))")
    }

    private func depth(below level: Int) -> Int {
        var depths = [level]
        depths.append(level == .max ? 0 : depth(below: level + 1))
        return depths.count
    }
}

/// S1 writes to freed memory, which breaks later allocations, and then crashes.
private actor BreaksTheMemory: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }

    func run() async throws {
        try await node.clock.sleep(for: .seconds(1))
        guard site.me == 1 else { return }
        for size in stride(from: 24, through: 1032, by: 16) {
            let pieces = [malloc(size), malloc(size)]
            for piece in pieces { free(piece) }
            for piece in pieces { piece?.storeBytes(of: 1, as: UInt.self) }
        }
        raise(SIGILL)
    }
}
