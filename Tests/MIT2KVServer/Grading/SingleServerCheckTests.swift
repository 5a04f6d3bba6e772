import MIT2KVServer
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import MIT2KVServerGrading

/// Each check of MIT2 detects the bug that it targets.
final class SingleServerCheckTests: XCTestCase {
    private func run<C: VersionedClerk>(
        _ clerk: C.Type, _ body: @escaping @Sendable (SingleServerCluster<KVServer, C>) async throws -> Void
    ) -> LabFailure? {
        Scenario(SingleServerCluster<KVServer, C>.self, (), timeLimit: .seconds(30), body: body).run(seed: 1).failure
    }

    func testPutThatReturnsMaybeWithoutWaitingIsReported() {
        let failure = run(LateClerk.self) { cluster in
            let client = cluster.makeClient()
            try await client.put("k", "maybe", version: 0)
            let early = try await client.get("k")
            XCTAssertNil(early)
            try await cluster.world.sleep(for: .seconds(2))
            try await client.expect("maybe", version: 1, at: "k")
        }
        // The history is linearizable, but the clerk has not waited for the server.
        XCTAssertEqual(failure?.kind, .needlessMaybe)
    }

    func testDelayedDuplicatePutMayTakeEffectAfterNoKey() {
        let failure = run(Clerk.self) { cluster in
            let world = cluster.world
            let writer = cluster.makeClient()
            let other = cluster.makeClient()
            let rule = world.messages.delay(.requests(from: [writer.machineNumber], to: [0]), by: .seconds(2))
            world.after(.milliseconds(100)) { rule.end() }
            let result = try await writer.put("k", "late", version: 1)
            XCTAssertEqual(result, .noKey)
            try await other.put("k", "first", version: 0)
            try await world.sleep(for: .seconds(3))
            try await other.expect("late", version: 2, at: "k")
        }
        XCTAssertNil(failure)
    }

    func testAStallDoesNotHideAViolation() {
        let failure = run(LateClerk.self) { cluster in
            try await cluster.makeClient().put("k", "wrongVersion", version: 0)
            try await cluster.world.sleep(for: .seconds(60))
        }
        XCTAssertEqual(failure?.kind, .notLinearizable)
    }

    func testARejectedPutMustHaveNoEffect() {
        let failure = run(LateClerk.self) { cluster in
            let client = cluster.clients.restart(cluster.makeClient())
            try await client.put("k", "first", version: 0)
            try await client.put("k", "wrongVersion", version: 1)
            try await cluster.world.sleep(for: .seconds(2))
            try await client.get("k")
        }
        XCTAssertEqual(failure?.kind, .notLinearizable)
        // A restarted client has a new number in the history, which the report must not show.
        XCTAssertEqual(failure?.message.lowercased().contains("client 1"), false)
    }

    func testALockThatDoesNothingFailsWithOneClient() {
        let failure = run(Clerk.self) { cluster in
            let lock = cluster.makeLock(OpenLock.self, named: "a", for: cluster.makeClient())
            try await lock.acquire()
            try await lock.release()
        }
        XCTAssertEqual(failure?.kind, .twoHolders)
        XCTAssertEqual(failure?.message.contains("acquired the lock before any put"), true)
    }

    func testUnreleasedLockIsReported() {
        let failure = run(Clerk.self) { try await $0.makeLock(Lock.self, named: "a", for: $0.makeClient()).acquire() }
        XCTAssertEqual(failure?.kind, .lockUnavailable)
    }

    func testReportNamesClientThatReleasesAnotherClientsLock() {
        let failure = run(Clerk.self) { cluster in
            let locks = (0..<3).map { _ in cluster.makeLock(Lock.self, named: "a", for: cluster.makeClient()) }
            try await locks[0].acquire()
            try await locks[1].release()
            try await locks[2].acquire()
        }
        XCTAssertEqual(failure?.message.contains("was C0's, but C1's release() called put"), true)
        XCTAssertEqual(failure?.nodes, [2, 1, 3])
    }

    func testClientWaitingForLockItAlreadyHoldsIsReported() {
        let failure = run(Clerk.self) {
            try await $0.makeLock(ForgetfulLock.self, named: "a", for: $0.makeClient()).acquire()
        }
        XCTAssertEqual(failure?.message.contains("any client has read came from its own put"), true)
    }

    func testReachableBytesCountsEachObjectOnce() {
        final class Link {
            var next: Link?
            let bytes = [UInt8](repeating: 0, count: 1000)
        }
        let link = Link()
        link.next = link
        defer { link.next = nil }
        XCTAssertEqual(reachableBytes(from: [link, link]), 1008)
        XCTAssertEqual(reachableBytes(from: [1: "abc"]), 8 + 16 + 3)
    }
}

/// If a put's value is "maybe" or "wrongVersion", it returns that result at once, and sends the put a second later.
private actor LateClerk: VersionedClerk {
    nonisolated let node: Node
    private let clerk: Clerk

    init(node: Node, server: Peer) {
        self.node = node
        clerk = Clerk(node: node, server: server)
    }

    func get(_ key: String) async throws -> VersionedValue? { try await clerk.get(key) }

    func put(_ key: String, _ value: String, version: Int) async throws -> PutResult {
        guard let result = [PutResult.maybe, .wrongVersion].first(where: { "\($0)" == value }) else {
            return try await clerk.put(key, value, version: version)
        }
        Task {
            try await node.clock.sleep(for: .seconds(1))
            _ = try await clerk.put(key, value, version: version)
        }
        return result
    }
}

private actor OpenLock: DistributedLock {
    nonisolated let node: Node

    init(node: Node, clerk: any VersionedOperations, name: String) { self.node = node }

    func acquire() {}
    func release() {}
}

/// Deadlocks with itself: it takes the lock, and then waits for the lock to become free.
private actor ForgetfulLock: DistributedLock {
    nonisolated let node: Node
    private let clerk: any VersionedOperations

    init(node: Node, clerk: any VersionedOperations, name: String) {
        self.node = node
        self.clerk = clerk
    }

    func acquire() async throws {
        _ = try await clerk.put("a", "mine", version: 0)
        while try await clerk.get("a")?.value != "" { try await node.clock.sleep(for: .seconds(1)) }
    }

    func release() {}
}
