import Harness
import LabKit

extension LabTestCase {
    /// Runs a scenario against three new replicas for every seed.
    ///
    /// A pass prints one line. The first failure is reported in full, with the command that replays it.
    /// - Parameters:
    ///   - master: the replica under test.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - hasWeather: whether the seed decides how long messages take and what else goes wrong; else a message takes 5
    ///     ms.
    ///   - points: what the test is worth, if all its seeds pass.
    ///   - timeLimit: the virtual time in which the scenario must be over.
    ///   - body: the scenario; throws a `LabFailure` when something is wrong.
    public func masters<Master: MasterPeer>(
        _ master: Master.Type, isUnreliable: Bool = false, hasWeather: Bool = false, points: Int,
        timeLimit: Duration = .seconds(120), file: StaticString = #filePath, line: UInt = #line,
        _ body: @escaping @Sendable (MultiMasterCluster<Master>) async throws -> Void
    ) {
        grade(
            MultiMasterCluster<Master>.self, .init(hasWeather: hasWeather), isUnreliable: isUnreliable, points: points,
            timeLimit: timeLimit, file: file, line: line, body)
    }
}

extension MultiMasterCluster: Cluster {
    /// What a scenario chooses about a cluster.
    package struct Setup: Sendable {
        let hasWeather: Bool
        let make: @Sendable (Node, [Peer], Int, @escaping ApplySlot) -> Master

        /// - Parameters:
        ///   - hasWeather: whether the seed decides how long messages take and what else goes wrong; else a message
        ///     takes 5 ms.
        ///   - make: creates a replica.
        package init(
            hasWeather: Bool = false,
            make: @escaping @Sendable (Node, [Peer], Int, @escaping ApplySlot) -> Master = {
                Master(node: $0, peers: $1, me: $2, apply: $3)
            }
        ) {
            self.hasWeather = hasWeather
            self.make = make
        }
    }

    package static var rubric: Rubric { .multiMaster }
    package static var hasOwnService: Bool { true }

    package func start() {
        messages.add(self)
        replicas.observeLives(by: self)
        replicas.observeSteps(by: self)
        replicas.startAll()
    }

    package func recover() async throws {
        endFaults()
        let limit = Duration.seconds(10)
        world.enforces(limit, .notRecovered)
        let isDone = try await world.ends(within: limit) {
            for replica in 0..<self.size {
                try await self.end(of: self.append("recovered ", to: "recovered", by: replica), within: 900)
                for reader in 0..<self.size { try await self.end(of: self.read(by: reader), within: 900) }
            }
        }
        if isDone { return }
        throw LabFailure(
            .notRecovered, nodes: Array(0..<size), section: "rule 9",
            message: """
                all faults of the scenario have ended, all replicas run and can talk, but a write and three reads at \
                each took more than 10 seconds.
                """,
            question: """
                Who finishes a slot that somebody has left behind, also if it is nobody's but a hole? And what does a \
                replica do that is refused, or hears nothing?
                """)
    }

    /// Ends every fault of the scenario: all replicas run, and all messages arrive.
    func endFaults() {
        world.endFaults(among: replicas.numbers)
        replicas.startAll()
    }

    package var figures: Figures {
        let beginning = Beginning(
            part: "Lab 5B", fact: "no replica has answered another yet",
            place: "begin with accept(_:) in Lab5MultiMaster/Voting.swift",
            advice: "which accepts, and with write(_:) in Master.swift, which asks for it")
        return Figures(
            servers: size, commits: rules.slots.count, paper: "the hand-out's chapter on Lab 5B",
            parts: [beginning], begun: isBegun ? [beginning] : [])
    }
}
