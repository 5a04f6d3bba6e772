import Diagnosis
import Harness
import Lab2RaftGrading
import MIT2KVServerGrading
import MIT4KVRaftGrading
import MITKit

extension LabTestCase {
    /// Runs a scenario against a new sharded store, once for each seed. Each group has three servers.
    /// - Parameters:
    ///   - cluster: the cluster's type, which names the types under test.
    ///   - isUnreliable: whether the network is in MIT's unreliable mode.
    ///   - maxRaftState: the size of Raft's state, in bytes, at which a server takes a snapshot; nil disables
    ///     snapshots.
    ///   - isTimed: whether the scenario has a deadline. A message then takes at most 1 ms.
    ///   - points: the points that the test earns if all its seeds pass.
    ///   - body: the scenario, which throws a `LabFailure` when a check fails.
    public func shardedStore<Store, Server, Controller, Clerk>(
        _ cluster: ShardedStoreCluster<Store, Server, Controller, Clerk>.Type, isUnreliable: Bool = false,
        maxRaftState: Int? = nil, isTimed: Bool = false, points: Int, file: StaticString = #filePath,
        line: UInt = #line,
        _ body: @escaping @Sendable (ShardedStoreCluster<Store, Server, Controller, Clerk>) async throws -> Void
    ) {
        grade(
            cluster, .init(maxRaftState: maxRaftState, isTimed: isTimed), isUnreliable: isUnreliable, points: points,
            file: file, line: line, body)
    }
}

extension ShardedStoreCluster: Cluster {
    /// The parameters that a test chooses.
    package struct Setup: Sendable {
        /// The number of servers in each group.
        var servers: Int = 3
        var maxRaftState: Int?
        var isTimed: Bool = false
    }

    package static var rubric: Rubric { .shardedStore }
    package static var hasOwnService: Bool { true }
    package static var answersThroughLog: Bool { true }
    package static var serversOfSetup: WritableKeyPath<Setup, Int>? { \.servers }

    package var verdict: LabFailure? { clients.failure }

    package var figures: Figures {
        Figures(
            servers: 1 + groups.count * setup.servers, commits: groups.reduce(0) { $0 + $1.rules.commitCount },
            paper: raftPaper, parts: [.storedConfiguration, .election, .stateMachine], begun: begun)
    }
}

extension ShardedStoreCluster: ShardedService {
    package var numberOfShards: Int { ShardMap.shardCount }
    package func shard(holding key: String) -> Int { ShardMap.shard(of: key) }
    /// These groups follow no configurations. A controller tells them which shards to serve.
    package var ownersByConfiguration: [[Int]] { [] }
}
