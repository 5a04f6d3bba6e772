import Harness
import LabKit

/// The paper whose sections are cited by failures in Raft and in the services built on it.
package let raftPaper = "the Raft paper"

extension LabTestCase {
    /// Runs a scenario against a new cluster for every seed.
    ///
    /// A test that passes prints one line. The first failure is reported in full, with the command that replays it.
    /// - Parameters:
    ///   - type: the Raft implementation under test.
    ///   - servers: how many servers the cluster has.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - points: the points that the test earns if all its seeds pass.
    ///   - stage: which invariants are checked at every step.
    ///   - timeLimit: the virtual time in which the scenario must end (MIT: 120 s).
    ///   - body: the scenario, which throws a `LabFailure` if a check fails.
    public func raft<Raft: RaftPeer>(
        _ type: Raft.Type, servers: Int, isUnreliable: Bool = false, points: Int,
        stage: Stage = .persistence, timeLimit: Duration = .seconds(120), file: StaticString = #filePath,
        line: UInt = #line,
        _ body: @escaping @Sendable (RaftCluster<Raft>) async throws -> Void
    ) {
        grade(
            RaftCluster<Raft>.self, .init(servers: servers, stage: stage), isUnreliable: isUnreliable, points: points,
            timeLimit: timeLimit, file: file, line: line, body)
    }
}

extension RaftCluster: Cluster {
    /// The parameters of a cluster that a scenario chooses.
    package struct Setup: Sendable {
        var servers: Int
        let stage: Stage?
        /// See `RaftRules.renumbering`.
        var renumbering: [String: String] = [:]

        /// - Parameters:
        ///   - servers: how many servers the cluster has.
        ///   - stage: selects the invariants to check; nil for none.
        package init(servers: Int, stage: Stage?) {
            self.servers = servers
            self.stage = stage
        }
    }

    package static var rubric: Rubric { .raft }
    package static var hasOwnService: Bool { false }
    package static var serversOfSetup: WritableKeyPath<Setup, Int>? { \.servers }

    package convenience init(_ setup: Setup, in world: World) {
        self.init(size: setup.servers, world: world, stage: setup.stage)
        rules.renumbering = setup.renumbering
        world.network.conditions.setLongDelays(true)
    }

    package func start() { startAll() }

    package func recover() async throws {
        if let stage { try await recover(to: stage) }
    }

    package var figures: Figures {
        Figures(servers: size, commits: lastApplied, paper: raftPaper, parts: [.election, .log], begun: begun)
    }
}
