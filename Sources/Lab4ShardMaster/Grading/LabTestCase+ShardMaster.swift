import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import LabKit

extension LabTestCase {
    /// Runs a scenario against a new shard master and its administrators, once for each seed.
    /// - Parameters:
    ///   - master: the server under test.
    ///   - clerk: the clerk under test.
    ///   - servers: the number of servers.
    ///   - shards: the number of shards.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - isTimed: whether to skip the fault profiles that delay clerks.
    ///   - points: the points that the test earns if all its seeds pass.
    ///   - timeLimit: the virtual time within which the scenario must finish (MIT allows 120 s).
    ///   - body: the scenario, which throws a `LabFailure` when a check fails.
    public func shardMaster<Master: ShardMasterServer, Clerk: ShardMasterClerk>(
        _ master: Master.Type, _ clerk: Clerk.Type, servers: Int = 3, shards: Int = ShardConfig.shardCount,
        isUnreliable: Bool = false, isTimed: Bool = false, points: Int, timeLimit: Duration = .seconds(120),
        file: StaticString = #filePath, line: UInt = #line,
        _ body: @escaping @Sendable (MasterCluster<Master, Clerk>) async throws -> Void
    ) {
        let mistake: String? =
            shards < 1 ? "'shards' is \(shards), but must be at least 1." : nil
        grade(
            MasterCluster<Master, Clerk>.self, .init(servers: servers, shards: shards, isTimed: isTimed),
            isUnreliable: isUnreliable, points: points, timeLimit: timeLimit, mistake: mistake, file: file, line: line,
            body)
    }
}

extension MasterCluster: Cluster {
    /// The parameters of a shard master that a scenario chooses.
    package struct Setup: Sendable {
        var servers: Int
        let shards: Int
        /// Whether to skip the fault profiles that delay clerks.
        let isTimed: Bool
    }

    package static var rubric: Rubric { .shardMaster }
    package static var hasOwnService: Bool { true }
    package static var answersThroughLog: Bool { true }
    package static var serversOfSetup: WritableKeyPath<Setup, Int>? { \.servers }

    package convenience init(_ setup: Setup, in world: World) {
        self.init(size: setup.servers, shards: setup.shards, world: world)
        world.beginLab4FaultProfile(isTimed: setup.isTimed)
    }

    package func start() {
        followRules()
        servers.startAll()
    }

    package var figures: Figures {
        Figures(
            servers: servers.size, commits: configurations.log.latest.number,
            paper: raftPaper, parts: [.election, .log, .service, .shardMaster], begun: begun)
    }
}
