import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading
import LabKit

extension LabTestCase {
    /// Runs a scenario against a new shard master, three groups, and their clients for every seed.
    /// - Parameters:
    ///   - solution: what is under test.
    ///   - extraServers: how many servers the last group has beyond the three that each has.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - maxRaftState: near how many bytes of Raft's state a server takes a snapshot; nil for never.
    ///   - isTimed: whether it can't stand weather that makes clients wait.
    ///   - points: what the test is worth, if all its seeds pass.
    ///   - timeLimit: the virtual time in which the scenario must be over (MIT: 120 s).
    ///   - body: the scenario; throws a `LabFailure` when something is wrong.
    public func shardKV<Solution: ShardedSolution>(
        _ solution: Solution.Type, extraServers: Int = 0, isUnreliable: Bool = false, maxRaftState: Int? = nil,
        isTimed: Bool = false, points: Int, timeLimit: Duration = .seconds(120), file: StaticString = #filePath,
        line: UInt = #line, _ body: @escaping @Sendable (ShardCluster<Solution>) async throws -> Void
    ) {
        grade(
            ShardCluster<Solution>.self,
            .init(extraServers: extraServers, maxRaftState: maxRaftState, isTimed: isTimed),
            isUnreliable: isUnreliable, points: points, timeLimit: timeLimit, file: file, line: line, body)
    }
}

extension ShardCluster: Cluster {
    /// What a scenario chooses about a sharded service.
    package struct Setup: Sendable {
        let groups: Int
        var servers: Int
        let extraServers: Int
        let shards: Int
        let maxRaftState: Int?
        let isTimed: Bool
        let isChecked: Bool

        /// - Parameters:
        ///   - groups: how many groups there are.
        ///   - servers: how many servers each has.
        ///   - extraServers: how many more the last one has.
        ///   - shards: how many shards there are.
        ///   - maxRaftState: near how many bytes of Raft's state a server takes a snapshot; nil for never.
        ///   - isTimed: whether the scenario can't stand weather that makes clerks wait.
        ///   - isChecked: whether the servers are held to the rules at every step.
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
    package static var serversOfSetup: WritableKeyPath<Setup, Int>? { \.servers }

    package convenience init(_ setup: Setup, in world: World) {
        let sizes = (1...setup.groups).map { setup.servers + ($0 == setup.groups ? setup.extraServers : 0) }
        self.init(sizes: sizes, shards: setup.shards, maxRaftState: setup.maxRaftState, world: world)
        isChecked = setup.isChecked
        world.beginWeatherOfLab4(isTimed: setup.isTimed)
    }

    package func start() {
        if isChecked { followRules() }
        startAll()
    }

    package var verdict: LabFailure? { clients.failure }

    package var figures: Figures {
        Figures(
            servers: groups.values.reduce(master.servers.size) { $0 + $1.size },
            commits: master.latestNumber, paper: raftPaper,
            parts: [.election, .log, .service, .shardMaster, .migration], begun: begun)
    }
}
