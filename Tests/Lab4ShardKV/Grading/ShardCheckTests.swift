import Lab2Raft
import Lab4ShardKV
import Lab4ShardMaster
import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab4ShardKVGrading
@testable import Lab4ShardMasterGrading
@testable import SimulatedWorld

/// Each check of Lab 4B detects and explains the bug that it targets.
final class ShardCheckTests: XCTestCase {
    /// The reference shard master, combined with the given server and clerk.
    private enum Lab4<Server: ShardKVServer, Clerk: ShardKVClerk>: ShardedSolution {
        typealias Master = ShardMaster
        typealias MasterClerk = Lab4ShardMaster.Clerk
    }

    private func run<Server: ShardKVServer, Client: ShardKVClerk>(
        _ server: Server.Type, _ clerk: Client.Type, maxRaftState: Int? = nil,
        _ body: @escaping @Sendable (ShardCluster<Lab4<Server, Client>>) async throws -> Void
    ) -> LabFailure? {
        Scenario(
            ShardCluster<Lab4<Server, Client>>.self, .init(groups: 1, maxRaftState: maxRaftState, isTimed: true),
            timeLimit: .seconds(60), body: body
        ).run(seed: 1).failure
    }

    private func assert(
        _ failure: LabFailure?, _ kind: LabFailure.Kind, says words: String, asks question: String, line: UInt = #line
    ) {
        guard let failure else { return XCTFail("the run passed", line: line) }
        XCTAssertEqual(failure.kind, kind, failure.message, line: line)
        XCTAssert(failure.message.contains(words), failure.message, line: line)
        XCTAssert(failure.question?.contains(question) == true, failure.question ?? "no question", line: line)
    }

    func testTheReferencePasses() {
        XCTAssertNil(
            run(ShardKV.self, Lab4ShardKV.Clerk.self) { cluster in
                try await cluster.join(100)
                let client = cluster.makeClient()
                try await client.put("k", "a")
                try await client.expect("a", at: "k")
                try cluster.expectSizes()
                try cluster.expectBoundedMemory(clients: 1)
            })
    }

    func testTotalDiskSizeOutsideBoundsIsReported() {
        let large = run(ShardKV.self, Lab4ShardKV.Clerk.self) { cluster in
            // Let the servers save their terms and votes.
            try await cluster.sleep(for: .seconds(1))
            try cluster.expectTotalSize(within: 0...0)
        }
        assert(large, .stateTooLarge, says: "the limit is 0,", asks: "Does a group delete a shard")
        let small = run(ShardKV.self, Lab4ShardKV.Clerk.self) { try $0.expectTotalSize(within: 1_000_000...2_000_000) }
        assert(small, .stateTooSmall, says: "at least 1000000", asks: "in the log or the snapshot")
    }

    func testOversizedDuplicateTableIsReported() {
        let failure = run(RemembersTooMany.self, Lab4ShardKV.Clerk.self) { try $0.expectBoundedMemory(clients: 3) }
        assert(
            failure, .memoryGrows, says: "S100.0's duplicate tables have 100 entries for 3 clients",
            asks: "one entry for each client and shard")
    }

    func testUnrequestedSnapshotIsReported() {
        let failure = run(SavesASnapshot.self, Lab4ShardKV.Clerk.self) { try $0.expectSizes() }
        assert(failure, .unrequestedSnapshot, says: "S100.0 saved a snapshot", asks: "skip snapshots")
    }

    func testInspectThatOmitsServedShardsIsReported() {
        let failure = run(ReportsNoShards.self, Lab4ShardKV.Clerk.self) { _ in }
        assert(
            failure, .misuse, says: "but no server's inspect() reports that group 100 serves shard 0",
            asks: "Does inspect() compute the served shards")
    }

    func testServiceThatDoesNotRecoverIsReported() {
        let failure = run(ShardKV.self, WaitsForEver.self) { _ in }
        assert(
            failure, .notRecovered, says: "could not write and read a key of each shard within 15 s",
            asks: "Which group is waiting for a shard")
    }

    func testStuckClientIsReported() {
        let failure = run(ShardKV.self, WaitsForEver.self) { cluster in
            try await cluster.join(100)
            try await cluster.makeClient().append("k", "a")
        }
        assert(
            failure, .unanswered, says: "C0 has waited",
            asks: "The group serves the shard. Does it mistake the command")
    }
}

/// Wraps the reference server. A conforming type changes only `inspect()` or the initialiser.
private protocol WrappedServer: ShardKVServer where Raft == Lab2Raft.Raft {
    nonisolated var server: ShardKV { get }
}

extension WrappedServer {
    nonisolated var node: Node { server.node }
    nonisolated var raft: Lab2Raft.Raft { server.raft }
    func run() async throws { try await server.run() }
    func inspect() -> ShardKVState { server.assumeIsolated { $0.inspect() } }
}

private actor RemembersTooMany: WrappedServer {
    nonisolated let server: ShardKV
    init(
        node: Node, peers: [Peer], me: Int, maxRaftState: Int?, group: Int, masters: [Peer], connect: @escaping Connect
    ) {
        server = ShardKV(
            node: node, peers: peers, me: me, maxRaftState: maxRaftState, group: group, masters: masters,
            connect: connect)
    }
    func inspect() -> ShardKVState {
        var state = server.assumeIsolated { $0.inspect() }
        state.duplicateTableEntries = 100
        return state
    }
}

private actor ReportsNoShards: WrappedServer {
    nonisolated let server: ShardKV
    init(
        node: Node, peers: [Peer], me: Int, maxRaftState: Int?, group: Int, masters: [Peer], connect: @escaping Connect
    ) {
        server = ShardKV(
            node: node, peers: peers, me: me, maxRaftState: maxRaftState, group: group, masters: masters,
            connect: connect)
    }
    func inspect() -> ShardKVState {
        var state = server.assumeIsolated { $0.inspect() }
        state.serves = []
        return state
    }
}

private actor SavesASnapshot: WrappedServer {
    nonisolated let server: ShardKV
    init(
        node: Node, peers: [Peer], me: Int, maxRaftState: Int?, group: Int, masters: [Peer], connect: @escaping Connect
    ) {
        node.disk.save(raftState: node.disk.raftState, snapshot: [1, 2, 3])
        server = ShardKV(
            node: node, peers: peers, me: me, maxRaftState: maxRaftState, group: group, masters: masters,
            connect: connect)
    }
}

/// The reference clerk, except that appends hang.
private actor WaitsForEver: ShardKVClerk {
    nonisolated let node: Node
    private let clerk: Lab4ShardKV.Clerk
    init(node: Node, masters: [Peer], connect: @escaping Connect) {
        self.node = node
        clerk = Lab4ShardKV.Clerk(node: node, masters: masters, connect: connect)
    }
    func get(_ key: String) async throws -> String { try await clerk.get(key) }
    func put(_ key: String, _ value: String) async throws { try await clerk.put(key, value) }
    func append(_ key: String, _ value: String) async throws { try await node.clock.sleep(for: .seconds(1000)) }
}
