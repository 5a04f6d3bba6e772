import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading
import LabKit

extension LabTestCase {
    /// Runs a scenario against a new shard master, three groups and their clients, once for each seed.
    /// - Parameters:
    ///   - solution: the types under test.
    ///   - extraServers: the number of servers that the last group has beyond the usual three.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - maxRaftState: the size of Raft's state, in bytes, near which a server takes a snapshot; nil disables
    ///     snapshots.
    ///   - isTimed: whether to skip the fault profiles that delay clients.
    ///   - points: the points that the test earns if all its seeds pass.
    ///   - timeLimit: the virtual time within which the scenario must finish (MIT allows 120 s).
    ///   - body: the scenario, which throws a `LabFailure` when a check fails.
    public func shardKV<Solution: ShardedSolution>(
        _ solution: Solution.Type, extraServers: Int = 0, isUnreliable: Bool = false, maxRaftState: Int? = nil,
        isTimed: Bool = false, points: Int, timeLimit: Duration = .seconds(120), file: StaticString = #filePath,
        line: UInt = #line, _ body: @escaping @Sendable (ShardCluster<Solution>) async throws -> Void
    ) {
        let mistake: String? =
            extraServers < -2 ? "'extraServers' is \(extraServers), but must be at least -2." : nil
        grade(
            ShardCluster<Solution>.self,
            .init(extraServers: extraServers, maxRaftState: maxRaftState, isTimed: isTimed),
            isUnreliable: isUnreliable, points: points, timeLimit: timeLimit, mistake: mistake, file: file, line: line,
            body)
    }
}

extension ShardCluster: Cluster {
    /// The parameters of a sharded service that a scenario chooses.
    package struct Setup: Sendable {
        let groups: Int
        var servers: Int
        let extraServers: Int
        let shards: Int
        let maxRaftState: Int?
        let isTimed: Bool
        let isChecked: Bool

        /// - Parameters:
        ///   - groups: the number of groups.
        ///   - servers: the number of servers in each group.
        ///   - extraServers: the number of additional servers in the last group.
        ///   - shards: the number of shards.
        ///   - maxRaftState: the size of Raft's state, in bytes, near which a server takes a snapshot; nil disables
        ///     snapshots.
        ///   - isTimed: whether to skip the fault profiles that delay clerks.
        ///   - isChecked: whether to check the invariants at every step.
        package init(
            groups: Int = 3, servers: Int = 3, extraServers: Int = 0, shards: Int = ShardConfig.shardCount,
            maxRaftState: Int? = nil, isTimed: Bool = false, isChecked: Bool = true
        ) {
            self.groups = groups
            self.servers = servers
            self.extraServers = extraServers
            self.shards = shards
            self.maxRaftState = maxRaftState
            self.isTimed = isTimed
            self.isChecked = isChecked
        }
    }

    package static var rubric: Rubric { .shardKV }
    package static var hasOwnService: Bool { true }
    package static var answersThroughLog: Bool { true }
    package static var serversOfSetup: WritableKeyPath<Setup, Int>? { \.servers }

    package convenience init(_ setup: Setup, in world: World) {
        let sizes = (1...setup.groups).map { setup.servers + ($0 == setup.groups ? setup.extraServers : 0) }
        self.init(sizes: sizes, shards: setup.shards, maxRaftState: setup.maxRaftState, world: world)
        isChecked = setup.isChecked
        world.beginLab4FaultProfile(isTimed: setup.isTimed)
    }

    package func start() {
        if isChecked { followRules() }
        startAll()
    }

    package var verdict: LabFailure? { clients.failure ?? destroyedShard }

    package var figures: Figures {
        Figures(
            servers: groups.values.reduce(master.servers.size) { $0 + $1.size },
            commits: master.latestNumber, paper: raftPaper,
            parts: [.election, .log, .service, .shardMaster, .migration], begun: begun)
    }
}
