import Harness
import KeyValueClients
import LabKit
import Linearizability

extension LabTestCase {
    /// Runs a scenario against new Paxos servers for every seed.
    ///
    /// A passing test prints one line. The first failure is reported in full, with the command that replays it.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - clerk: the clerk under test.
    ///   - servers: the number of servers.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - hasFaultProfile: whether the seed selects a fault profile. Otherwise every message takes 5 ms.
    ///   - points: the points that the test earns if all its seeds pass.
    ///   - timeLimit: the virtual time within which the scenario must finish.
    ///   - body: the scenario, which throws a `LabFailure` to fail.
    public func paxos<Server: PaxosPeer, Clerk: PaxosClerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, servers: Int = 3, isUnreliable: Bool = false,
        hasFaultProfile: Bool = false, points: Int, timeLimit: Duration = .seconds(120), file: StaticString = #filePath,
        line: UInt = #line, _ body: @escaping @Sendable (PaxosCluster<Server, Clerk>) async throws -> Void
    ) {
        grade(
            PaxosCluster<Server, Clerk>.self, .init(servers: servers, hasFaultProfile: hasFaultProfile),
            isUnreliable: isUnreliable, points: points, timeLimit: timeLimit, file: file, line: line, body)
    }
}

extension PaxosCluster: Cluster {
    /// The options of a cluster.
    package struct Setup: Sendable {
        var servers: Int
        let hasFaultProfile: Bool
        let make: @Sendable (Node, [Peer], Int) -> Server

        /// - Parameters:
        ///   - servers: the number of servers.
        ///   - hasFaultProfile: whether the seed selects a fault profile. Otherwise every message takes 5 ms.
        ///   - make: creates a server.
        package init(
            servers: Int, hasFaultProfile: Bool = false,
            make: @escaping @Sendable (Node, [Peer], Int) -> Server = { Server(node: $0, peers: $1, me: $2) }
        ) {
            self.servers = servers
            self.hasFaultProfile = hasFaultProfile
            self.make = make
        }
    }

    package static var rubric: Rubric { .paxos }
    package static var hasOwnService: Bool { true }
    package static var serversOfSetup: WritableKeyPath<Setup, Int>? { \.servers }

    package func start() {
        messages.add(self)
        stateRecord = KeyedStateRecord(
            of: servers, inspect: { [unowned self] in inspect($0, $1) }, variable: { $1.variable(of: $0) })
        servers.observeLifecycle(by: self)
        servers.startAll()
    }

    package func recover() async throws {
        endFaults()
        try await makeClient().expectRecovery(
            of: Array(0..<size), in: world, section: "2.4",
            question: """
                Does the clerk try another server after a timeout? After a failed attempt, does the proposer retry \
                with a larger ballot, after a bounded pause?
                """)
    }

    /// Ends all faults: restarts every crashed server and delivers all further messages.
    public func endFaults() {
        world.endFaults(among: servers.numbers)
        servers.startAll()
        heal()
    }

    /// The failure to report at the time limit. It names the client that has waited longest.
    package var timeLimitFailure: LabFailure? {
        guard let waiting = clients.longestWaiting else { return nil }
        // A shorter wait means that the run was slow, not that the request was lost.
        let isForgotten = world.now - waiting.since > .seconds(20)
        return LabFailure(
            isForgotten ? .unanswered : .init(rawValue: "timeLimit"), nodes: [waiting.machineNumber],
            since: waiting.since, section: "2.4",
            message: """
                the test reached its time limit, and \(world.names[waiting.machineNumber]) has been waiting since \
                \(waiting.since.seconds.formatted(.number.precision(.fractionLength(3)))) s for a reply to \
                \(waiting.call).
                """,
            question: """
                After a timeout, does the clerk send the same version to another server? Do competing proposers pause \
                for a random time?
                """)
    }

    package var verdict: LabFailure? { checksHistory ? clients.failure : nil }

    package var figures: Figures {
        let beginning = Beginning(
            part: "Lab 5A", fact: "no acceptor has answered yet",
            place: "begin with prepare(_:me:) in Lab5PaxosKV/Acceptor.swift",
            advice: "which makes the promise, and with run() in PaxosServer.swift, which serves the request")
        return Figures(
            servers: size, commits: rules.chosen.count, paper: "Paxos Made Simple",
            parts: [beginning], begun: isBegun ? [beginning] : [])
    }
}
