import LabKit
import LiveSupport
import XCTest

@testable import LiveServer

/// A server stays stable when its state, its messages or its clients' buffers are large.
final class LargeStateTests: XCTestCase {
    /// Lazy, because XCTest creates every test whenever the test program starts.
    private lazy var largeKey = String(repeating: "k", count: Limits.largeMessage + 1)

    func testSnapshotThresholdGrowsUnlessConfigured() throws {
        for (options, expected) in [([:], 1 << 17), (["--max-raft-state": "65536"], nil)] {
            let cluster = try ToyCluster(size: 1) { $0.options = options }
            try cluster.start(0)
            cluster.servers[0]?.node.disk.save(raftState: [], snapshot: [UInt8](repeating: 1, count: 1 << 20))
            _ = try cluster.talk("GET a")
            XCTAssertEqual(cluster.servers[0]?.maxRaftState, expected)
        }
    }

    func testLargeRequestWaitsForConnectionAndDuplicatesAreDropped() throws {
        let cluster = try ToyCluster(size: 2)
        try cluster.start(0)
        let calls = (0..<3).map { _ in cluster.spawn(on: 0) { [largeKey] in await $0.read(largeKey) } }
        try cluster.run { calls.count { $0.value != nil } >= 2 }
        try cluster.start(1)
        try cluster.run { calls.allSatisfy { $0.value != nil } }
        XCTAssertEqual(calls.compactMap { $0.value! }, [""])
        let again = cluster.spawn(on: 0) { [largeKey] in await $0.read(largeKey) }
        try cluster.run { again.value != nil }
        XCTAssertEqual(cluster.servers[1]?.requests, 2)
    }

    func testLargeStateExtendsFollowerTimeout() throws {
        let cluster = try ToyCluster(size: 2)
        cluster.role = "follower"
        for id in 0..<2 { try cluster.start(id) }
        let node = try XCTUnwrap(cluster.servers[1]).node
        node.disk.save(raftState: [], snapshot: [UInt8](repeating: 1, count: 10 << 20))
        XCTAssertEqual(try cluster.talk("SET a 1"), ["+OK", "+OK"])
        let earliest = uptime(after: .milliseconds(200 + 400))
        let woken = cluster.spawn(on: 1) { _ in
            try? await node.clock.sleep(for: .milliseconds(200))
            return uptime()
        }
        try cluster.run { woken.value != nil }
        XCTAssertGreaterThanOrEqual(try XCTUnwrap(woken.value), earliest)
    }

    func testTheLargestBuffersAreDroppedAtTheTotalLimit() throws {
        let loop = EventLoop()
        let budget = BufferBudget(limit: 1000)
        let connections = try (0..<3).map { _ in
            Connection(try Socket.reserving(.loopback(port: 0)), on: loop, budget: budget)
        }
        for (connection, size) in zip(connections, [200, 700, 100]) {
            connection.send(.init(repeating: 0, count: size))
        }
        XCTAssertEqual(connections.map(\.isOpen), [true, true, true])
        connections[2].send([0])
        XCTAssertEqual(connections.map(\.isOpen), [true, false, true])
        connections[0].budget = nil
        XCTAssertEqual(budget.total, 101)
    }
}
