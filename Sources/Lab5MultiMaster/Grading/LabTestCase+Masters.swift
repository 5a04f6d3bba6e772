import Harness
import LabKit

extension LabTestCase {
    /// Runs a scenario against three new replicas for every seed.
    ///
    /// A passing test prints one line. The first failure is reported in full, with the command that replays it.
    /// - Parameters:
    ///   - master: the replica under test.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - hasFaultProfile: whether the seed selects a fault profile. Otherwise every message takes 5 ms.
    ///   - points: the points that the test earns if all its seeds pass.
    ///   - timeLimit: the virtual time within which the scenario must finish.
    ///   - body: the scenario, which throws a `LabFailure` to fail.
    public func masters<Master: MasterPeer>(
        _ master: Master.Type, isUnreliable: Bool = false, hasFaultProfile: Bool = false, points: Int,
        timeLimit: Duration = .seconds(120), file: StaticString = #filePath, line: UInt = #line,
        _ body: @escaping @Sendable (MultiMasterCluster<Master>) async throws -> Void
    ) {
        grade(
            MultiMasterCluster<Master>.self, .init(hasFaultProfile: hasFaultProfile), isUnreliable: isUnreliable,
            points: points,
            timeLimit: timeLimit, file: file, line: line, body)
    }
}

extension MultiMasterCluster: Cluster {
    /// The options of a cluster.
    package struct Setup: Sendable {
        let hasFaultProfile: Bool
        let make: @Sendable (Node, [Peer], Int, @escaping ApplySlot) -> Master

        /// - Parameters:
        ///   - hasFaultProfile: whether the seed selects a fault profile. Otherwise every message takes 5 ms.
        ///   - make: creates a replica.
        package init(
            hasFaultProfile: Bool = false,
            make: @escaping @Sendable (Node, [Peer], Int, @escaping ApplySlot) -> Master = {
                Master(node: $0, peers: $1, me: $2, apply: $3)
            }
        ) {
            self.hasFaultProfile = hasFaultProfile
            self.make = make
        }
    }

    package static var rubric: Rubric { .multiMaster }
    package static var hasOwnService: Bool { true }

    package func start() {
        messages.add(self)
        stateRecord = KeyedStateRecord(
            of: replicas, inspect: { [unowned self] in inspect($0, $1) }, variable: { Self.variable(of: $0, $1) })
        replicas.observeLifecycle(by: self)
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
            .notRecovered, nodes: Array(0..<size), section: "step 4",
            message: """
                all faults have ended and all replicas are connected, but a write at each replica, each followed by \
                three reads, took more than 10 seconds.
                """,
            question: """
                Does every replica finish abandoned slots, including holes? Does it retry after a refusal or a \
                timeout? Does synchronize() return once the view is applied?
                """)
    }

    /// Ends all faults: restarts every crashed replica and delivers all further messages.
    func endFaults() {
        world.endFaults(among: replicas.numbers)
        replicas.startAll()
    }

    package var figures: Figures {
        let beginning = Beginning(
            part: "Lab 5B", fact: "no replica has answered another yet",
            place: "begin with accept(_:) in Lab5MultiMaster/Voting.swift",
            advice: "which handles the request, and with write(_:) in Master.swift, which sends it")
        return Figures(
            servers: size, commits: rules.slots.count, paper: "the Lab 5B hand-out",
            parts: [beginning], begun: isBegun ? [beginning] : [])
    }
}
