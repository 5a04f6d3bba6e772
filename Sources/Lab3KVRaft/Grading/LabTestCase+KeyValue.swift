import Harness
import Lab2RaftGrading
import LabKit
import RunRecord

extension LabTestCase {
    /// Runs a scenario against a new key/value store and its clients, once for each seed.
    ///
    /// A pass prints one line. The first failure is reported in full, with the command that replays it.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - clerk: the clerk under test.
    ///   - servers: the number of servers.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - maxRaftState: the size of Raft's state, in bytes, near which a server takes a snapshot; nil disables
    ///     snapshots.
    ///   - isTimed: whether the scenario measures speed. If so, it skips the fault profiles that delay clients.
    ///   - points: the points that the test earns if all its seeds pass.
    ///   - timeLimit: the virtual time within which the scenario must finish (MIT allows 120 s).
    ///   - body: the scenario, which throws a `LabFailure` when a check fails.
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
    /// The parameters of a cluster that a scenario chooses.
    package struct Setup: Sendable {
        var servers: Int
        let maxRaftState: Int?
        let isTimed: Bool

        /// - Parameters:
        ///   - servers: the number of servers.
        ///   - maxRaftState: the size of Raft's state, in bytes, near which a server takes a snapshot; nil disables
        ///     snapshots.
        ///   - isTimed: whether the scenario measures speed, which excludes the fault profiles that delay clients.
        package init(servers: Int, maxRaftState: Int?, isTimed: Bool) {
            self.servers = servers
            self.maxRaftState = maxRaftState
            self.isTimed = isTimed
        }
    }

    package static var rubric: Rubric { .keyValue }
    package static var hasOwnService: Bool { true }
    package static var answersThroughLog: Bool { true }
    package static var serversOfSetup: WritableKeyPath<Setup, Int>? { \.servers }

    package convenience init(_ setup: Setup, in world: World) {
        self.init(size: setup.servers, world: world, maxRaftState: setup.maxRaftState)
        world.begin(
            oneOf: [.fair, .duplicates, .reordering, .powerFailures(0.004), .longPartitions], isTimed: setup.isTimed)
    }

    package func start() {
        servers.group.recordState { [unowned self] server in
            inspect(server).map {
                [
                    ("waitingRequests", .number($0.waitingRequests)),
                    ("duplicateTableEntries", .number($0.duplicateTableEntries)),
                ]
            }
        }
        servers.startAll()
    }

    /// Explains a run that reached its time limit: either one client hung, or many operations were slow.
    package var timeLimitFailure: LabFailure? {
        unanswered(when: "the test reached its time limit") ?? slowProgress ?? servers.timeLimitFailure
    }

    package var verdict: LabFailure? { clients.failure ?? servers.missingCompaction }

    package func hasShown(_ work: Work) -> Bool { servers.hasShown(work) }
    package func hasNeeded(_ work: Work) -> Bool { servers.hasNeeded(work, maxRaftState: maxRaftState) }

    package var figures: Figures {
        Figures(
            servers: size, commits: servers.commitCount, paper: raftPaper,
            parts: [.election, .log, .service], begun: begun)
    }
}
