import GradePolicy
import Lab2Raft
import Lab3KVRaft
import Lab4ShardKV
import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab4ShardKVGrading
@testable import Lab4ShardMaster
@testable import Lab4ShardMasterGrading
@testable import SimulatedWorld

/// Lab 4B's scenarios demand no later step's work, and do not blame the groups for a weak shard master.
final class UnfinishedWorkTests: XCTestCase {
    private enum Solution<Master: ShardMasterServer, Server: ShardKVServer>: ShardedSolution {
        typealias MasterClerk = Lab4ShardMaster.Clerk
        typealias Clerk = Lab4ShardKV.Clerk
    }

    private func run<Master: ShardMasterServer, Server: ShardKVServer>(
        _ master: Master.Type, _ server: Server.Type,
        _ body: @escaping @Sendable (ShardCluster<Solution<Master, Server>>) async throws -> Void
    ) -> RunResult {
        let judge = Judge(
            test: "Lab4BTests.ShardKVTests/testJoinLeave", rubric: .shardKV, profile: .standard)
        return Scenario(
            ShardCluster<Solution<Master, Server>>.self, .init(isTimed: true), timeLimit: .seconds(60), judge: judge,
            body: body
        ).run(seed: 1)
    }

    func testTheAdministratorsClerkCanDrawItsIDFromARange() {
        let judge = Judge(test: "", rubric: .shardKV, profile: .standard)
        let result = Scenario(
            ShardCluster<WithRangedIDs>.self, .init(isTimed: true), timeLimit: .seconds(60), judge: judge
        ) { try await $0.join(100) }.run(seed: 1)
        XCTAssertNil(result.failure)
    }

    func testStaticShardsNeedNoMigration() {
        let result = run(ShardMaster.self, MovesNoShards.self) { cluster in
            try await cluster.assignShardsOnce(to: 100, 101)
            let client = cluster.makeClient()
            try await cluster.expect(cluster.fill(by: client), by: client)
        }
        XCTAssertNil(result.failure)
    }

    func testTheFinalCheckOfOtherScenariosMovesShards() {
        let usual = run(ShardMaster.self, MovesNoShards.self) { try await $0.join(100, 101) }
        XCTAssertEqual(usual.failure?.kind, .notRecovered)
    }

    func testScenarioBalancesTheShardsIfTheMasterDoesNot() {
        let result = run(NeverBalances.self, ShardKV.self) { cluster in
            try await cluster.join(100, 101, 102)
            var shares: [Int] = []
            for group in 100...102 { shares.append(try await cluster.shards(of: group).count) }
            try await cluster.leave(101)
            for group in [100, 102] { shares.append(try await cluster.shards(of: group).count) }
            XCTAssertEqual(shares, [4, 3, 3, 5, 5])
        }
        XCTAssertNil(result.failure)
        XCTAssertEqual(result.warnings.map(\.citation.requirement), ["4A.7"])
    }

    func testScenarioThatLacksAShardCitesTheMaster() {
        let result = run(NeverBalances.self, ShardKV.self) { try await $0.assignShardsOnce(to: 100, 101) }
        XCTAssertEqual(result.finding?.citation.requirement, "4A.7")
        XCTAssertEqual(result.failure?.severity, .efficiency)
        XCTAssertEqual(result.failure?.message.contains("Group 101 owns 0 of the 10 shards"), true)
    }
}

/// The reference server, except that it sends each hand-over to itself, so that no shard reaches another group.
private actor MovesNoShards: ShardKVServer {
    private nonisolated let server: ShardKV
    nonisolated var node: Node { server.node }
    nonisolated var raft: Lab2Raft.Raft { server.raft }

    init(
        node: Node, peers: [Peer], me: Int, maxRaftState: Int?, group: Int, masters: [Peer], connect: @escaping Connect
    ) {
        server = ShardKV(
            node: node, peers: peers, me: me, maxRaftState: maxRaftState, group: group, masters: masters,
            connect: { _ in peers[me] })
    }

    func run() async throws { try await server.run() }
    func inspect() -> ShardKVState { server.assumeIsolated { $0.inspect() } }
}

private enum WithRangedIDs: ShardedSolution {
    typealias Master = ShardMaster
    typealias Server = ShardKV
    typealias Clerk = Lab4ShardKV.Clerk

    actor MasterClerk: ShardMasterClerk {
        nonisolated let node: Node
        private let clerk: Lab4ShardMaster.Clerk

        init(node: Node, servers: [Peer]) {
            self.node = node
            _ = Int.random(in: 1..<Int.max, using: &node.random)
            clerk = Lab4ShardMaster.Clerk(node: node, servers: servers)
        }

        func join(_ groups: [Int: [String]]) async throws { try await clerk.join(groups) }
        func leave(_ groups: [Int]) async throws { try await clerk.leave(groups) }
        func move(shard: Int, to group: Int) async throws { try await clerk.move(shard: shard, to: group) }
        func query(_ number: Int) async throws -> ShardConfig { try await clerk.query(number) }
    }
}

/// A shard master that gives every shard without an owner to the first group, and moves no other.
private actor NeverBalances: ShardMasterServer {
    private struct History: StateMachine {
        var configurations: [ShardConfig]

        mutating func apply(_ command: ConfigurationHistory.Command) -> ShardConfig? {
            let latest = configurations[configurations.count - 1]
            var (shards, groups) = (latest.shards, latest.groups)
            switch command {
            case .join(let joining): groups.merge(joining) { $1 }
            case .leave(let leaving): groups = groups.filter { !leaving.contains($0.key) }
            case .move(let shard, let group): shards[shard] = group
            case .query(let number): return configurations.indices.contains(number) ? configurations[number] : latest
            }
            configurations.append(
                ShardConfig(number: latest.number + 1, shards: rebalanced(shards, among: groups), groups: groups))
            return configurations.last
        }
    }

    nonisolated let node: Node
    private let replica: Replica<ExactlyOnce<History>>
    nonisolated var raft: Lab2Raft.Raft { replica.raft }

    init(node: Node, peers: [Peer], me: Int, shards: Int) {
        self.node = node
        let history = History(configurations: [ShardConfig(shards: shards)])
        replica = Replica(ExactlyOnce(history), node: node, peers: peers, me: me, maxRaftState: nil)
    }

    func run() async throws {
        node.serve(ShardMasterRequest.self) { await self.replica.execute($0.request) }
        node.serve(ConfigurationRequest.self) { request in
            .init(config: await self.replica.machine.machine.configurations.first { $0.number == request.number })
        }
        try await replica.run()
    }

    func inspect() -> ShardMasterState {
        replica.assumeIsolated {
            ShardMasterState(
                configurations: $0.machine.machine.configurations, duplicateTableEntries: 0, waitingRequests: 0)
        }
    }

    static func rebalanced(_ shards: [Int], among groups: [Int: [String]]) -> [Int] {
        shards.map { groups[$0] == nil ? groups.keys.min() ?? ShardConfig.nobody : $0 }
    }
}
