import Harness
import KeyValueClients
import LabKit
import Linearizability

extension LabTestCase {
    /// Runs a scenario against new Paxos servers for every seed.
    ///
    /// A pass prints one line. The first failure is reported in full, with the command that replays it.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - clerk: the clerk under test.
    ///   - servers: how many there are.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - hasWeather: whether the seed decides how long messages take and what else goes wrong; else a message takes 5
    ///     ms.
    ///   - points: what the test is worth, if all its seeds pass.
    ///   - timeLimit: the virtual time in which the scenario must be over.
    ///   - body: the scenario; throws a `LabFailure` when something is wrong.
    public func paxos<Server: PaxosPeer, Clerk: PaxosClerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, servers: Int = 3, isUnreliable: Bool = false,
        hasWeather: Bool = false, points: Int, timeLimit: Duration = .seconds(120), file: StaticString = #filePath,
        line: UInt = #line, _ body: @escaping @Sendable (PaxosCluster<Server, Clerk>) async throws -> Void
    ) {
        grade(
            PaxosCluster<Server, Clerk>.self, .init(servers: servers, hasWeather: hasWeather),
            isUnreliable: isUnreliable, points: points, timeLimit: timeLimit, file: file, line: line, body)
    }
}

extension PaxosCluster: Cluster {
    /// What a scenario chooses about a cluster.
    package struct Setup: Sendable {
        var servers: Int
        let hasWeather: Bool
        let make: @Sendable (Node, [Peer], Int) -> Server

        /// - Parameters:
        ///   - servers: how many servers there are.
        ///   - hasWeather: whether the seed decides how long messages take and what else goes wrong; else a message
        ///     takes 5 ms.
        ///   - make: creates a server.
        package init(
            servers: Int, hasWeather: Bool = false,
            make: @escaping @Sendable (Node, [Peer], Int) -> Server = { Server(node: $0, peers: $1, me: $2) }
        ) {
            self.servers = servers
            self.hasWeather = hasWeather
            self.make = make
        }
    }

    package static var rubric: Rubric { .paxos }
    package static var hasOwnService: Bool { true }
    package static var serversOfSetup: WritableKeyPath<Setup, Int>? { \.servers }

    package func start() {
        messages.add(self)
        servers.observeLives(by: self)
        servers.startAll()
    }

    package func recover() async throws {
        endFaults()
        try await makeClient().expectRecovery(
            of: Array(0..<size), in: world, section: "2.4",
            question: """
                Which server does the clerk ask, and what does it do after silence? And what does a proposer do when \
                an attempt has failed: how long does it wait, and with which ballot does it go on?
                """)
    }

    /// Ends every fault of the scenario: all servers run, and all messages arrive.
    public func endFaults() {
        world.endFaults(among: servers.numbers)
        servers.startAll()
        mend()
    }

    /// Somebody waited for ever, and that is why the test took so long.
    package var whatWasWaitedFor: LabFailure? {
        guard let waiting = clients.longestWaiting else { return nil }
        // Who has waited for less was not forgotten: all went slowly.
        let isForgotten = world.now - waiting.since > .seconds(20)
        return LabFailure(
            isForgotten ? .unanswered : .init(rawValue: "timeLimit"), nodes: [waiting.machineNumber], section: "2.4",
            message: """
                the time of the test is up, and \(world.names[waiting.machineNumber]) has waited since \
                \(waiting.since.seconds.formatted(.number.precision(.fractionLength(3)))) s for an answer to \
                \(KeyValueModel().describe(waiting.input, nil)).
                """,
            question: """
                Which server does the clerk ask, for which version, and what does it do after silence? And how long do \
                proposers thwart each other?
                """)
    }

    package var verdict: LabFailure? { clients.failure }

    package var figures: Figures {
        let beginning = Beginning(
            part: "Lab 5A", fact: "no acceptor has answered yet",
            place: "begin with prepare(_:me:) in Lab5PaxosKV/Acceptor.swift",
            advice: "which promises, and with run() in PaxosServer.swift, which answers with it")
        return Figures(
            servers: size, commits: rules.chosen.count, paper: "Paxos Made Simple",
            parts: [beginning], begun: isBegun ? [beginning] : [])
    }
}
