import Dispatch
import Foundation
import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// The guards that stop a run that is not reproducible or would never end.
final class GuardTests: XCTestCase {
    func testErrorThrownByRunIsReported() {
        assertFails(
            ThrowsFromRun.self, "runThrew", nodes: [1],
            says: ["S1's run() threw an error: badLuck", "CancellationError"]
        ) { try await $0.sleep(for: .seconds(10)) }
    }

    func testRunMayReturnOrBeCancelled() {
        assertPasses(EndsEarly.self) { try await $0.sleep(for: .seconds(10)) }
    }

    func testYieldLoopIsReportedAsLivelock() {
        assertFails(
            NeverSleeps.self, "livelock", nodes: [2], says: ["S2 ran 100000 steps", "without sleeping once"]
        ) { try await $0.sleep(for: .seconds(10)) }
    }

    func testSleepOnRealClockIsReported() {
        assertFails(
            SleepsForReal.self, "realSleep", nodes: [1], says: ["S1 slept on a real clock", "node.clock.sleep(for:)"]
        ) { try await $0.sleep(for: .seconds(10)) }
    }

    func testWorkFromAnotherThreadIsReported() {
        assertFails(
            UsesDispatch.self, "foreignThread", nodes: [0], says: ["work for S0 arrived from another thread"]
        ) { cluster in
            // Give the other thread real time to run. That can take seconds on a busy machine.
            for _ in 0..<3000 {
                usleep(10_000)
                try await cluster.sleep(for: .milliseconds(1))
            }
        }
    }

    func testDeadlockIsReported() {
        assertFails(Good.self, "asleep", nodes: [], says: ["the run deadlocked at 1.000000 s"]) {
            cluster in
            try await cluster.sleep(for: .seconds(1))
            for await _ in AsyncStream<Void>.makeStream().stream {}
        }
    }

    func testRunFailsAtTimeLimit() {
        assertFails(
            Good.self, "timeLimit", nodes: [], says: ["did not finish within 7 seconds of virtual time"],
            timeLimit: .seconds(7)
        ) { cluster in
            while true { try await cluster.sleep(for: .seconds(1)) }
        }
    }

    func testNestedRunIsRejected() {
        assertFails(Good.self, "nestedRun", nodes: [], says: ["a simulation is already running"]) { _ in
            let inner = runOnce(Good.self) { _ in }
            if let failure = inner.failure { throw failure }
        }
    }

    func testErrorThrownByScenarioIsTestError() {
        assertFails(Good.self, "testError", nodes: [], says: ["the test itself threw an error: badLuck"]) { _ in
            throw InjectedError.badLuck
        }
    }

    func testOnlyFirstFailureIsReported() {
        assertFails(ThrowsFromRun.self, "noLeader", nodes: [], says: ["made up"]) { cluster in
            cluster.world.fail(LabFailure(.noLeader, message: "made up"))
            try await cluster.sleep(for: .seconds(10))
        }
    }
}

enum InjectedError: Error { case badLuck }

/// S1's run() fails after a second.
private actor ThrowsFromRun: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }

    func run() async throws {
        try await node.clock.sleep(for: .seconds(1))
        if site.me == 1 { throw InjectedError.badLuck }
    }
}

/// S1's run() throws `CancellationError`, and the others return. Both are harmless.
private actor EndsEarly: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }
    func run() async throws { if site.me == 1 { throw CancellationError() } }
}

/// S2 waits by yielding.
actor NeverSleeps: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }
    func run() async throws { while site.me == 2 { await Task.yield() } }
}

/// S1 uses the real clock.
private actor SleepsForReal: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }
    func run() async throws { if site.me == 1 { try await Task.sleep(for: .milliseconds(10)) } }
}

/// S0 resumes a continuation from a dispatch queue.
private actor UsesDispatch: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }

    func run() async throws {
        guard site.me == 0 else { return }
        await withCheckedContinuation { continuation in
            // Resume only after the task has suspended. Otherwise the other thread would enqueue no job.
            DispatchQueue.global().async {
                usleep(5000)
                continuation.resume()
            }
        }
    }
}
