import Harness
import Lab2RaftGrading
import LabKit

extension LabTestCase {
    /// Runs a scenario against a new key/value store and its clients for every seed.
    ///
    /// A pass prints one line. The first failure is reported in full, with the command that replays it.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - clerk: the clerk under test.
    ///   - servers: how many servers the cluster has.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - maxRaftState: near how many bytes of Raft's state a server takes a snapshot; nil for never.
    ///   - isTimed: whether the scenario measures speed; then it isn't run in weather that makes clients wait.
    ///   - points: what the test is worth, if all its seeds pass.
    ///   - timeLimit: the virtual time in which the scenario must be over (MIT: 120 s).
    ///   - body: the scenario; throws a `LabFailure` when something is wrong.
    public func keyValue<Server: KeyValueServer, Clerk: KeyValueClerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, servers: Int = 5, isUnreliable: Bool = false,
        maxRaftState: Int? = nil, isTimed: Bool = false, points: Int, timeLimit: Duration = .seconds(120),
        file: StaticString = #filePath,
        line: UInt = #line,
        _ body: @escaping @Sendable (KVCluster<Server, Clerk>) async throws -> Void
    ) {
        grade(
            KVCluster<Server, Clerk>.self, .init(servers: servers, maxRaftState: maxRaftState, isTimed: isTimed),
            isUnreliable: isUnreliable, points: points, timeLimit: timeLimit, file: file, line: line, body)
    }
}

extension KVCluster: Cluster {
    /// What a scenario chooses about a cluster.
    package struct Setup: Sendable {
        var servers: Int
        let maxRaftState: Int?
        let isTimed: Bool

        /// - Parameters:
        ///   - servers: how many servers the cluster has.
        ///   - maxRaftState: near how many bytes of Raft's state a server takes a snapshot; nil for never.
        ///   - isTimed: whether the scenario measures speed, and so can't have weather that makes clients wait.
        package init(servers: Int, maxRaftState: Int?, isTimed: Bool) {
            self.servers = servers
            self.maxRaftState = maxRaftState
            self.isTimed = isTimed
        }
    }

    package static var rubric: Rubric { .keyValue }
    package static var hasOwnService: Bool { true }
    package static var serversOfSetup: WritableKeyPath<Setup, Int>? { \.servers }

    package convenience init(_ setup: Setup, in world: World) {
        self.init(size: setup.servers, world: world, maxRaftState: setup.maxRaftState)
        world.begin(
            oneOf: [.fair, .duplicates, .reordering, .powerFailures(0.004), .longPartitions], isTimed: setup.isTimed)
    }

    package func start() { servers.startAll() }

    /// Somebody waited for ever, or many waited long, and that is why the test took so long.
    package var whatWasWaitedFor: LabFailure? {
        unanswered(when: "the time of the test is up") ?? slowProgress ?? servers.whatWasWaitedFor
    }

    package var verdict: LabFailure? { clients.failure ?? servers.missingCompaction }

    package var figures: Figures {
        Figures(
            servers: size, commits: servers.commitCount, paper: raftPaper,
            parts: [.election, .log, .service], begun: begun)
    }
}
