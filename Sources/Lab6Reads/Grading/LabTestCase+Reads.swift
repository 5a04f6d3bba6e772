import Harness
import KeyValueClients
import Lab2RaftGrading
import LabKit
import Linearizability

extension LabTestCase {
    /// Runs a scenario against a new store and its clients for every seed.
    ///
    /// A pass prints one line. The first failure is reported in full, with the command that replays it.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - clerk: the clerk under test.
    ///   - servers: how many there are.
    ///   - clockError: by how much the servers are told that clocks may be wrong.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - hasWeather: whether the seed decides how long messages take and what else goes wrong; else a message takes 5
    ///     ms.
    ///   - points: what the test is worth, if all its seeds pass.
    ///   - timeLimit: the virtual time in which the scenario must be over.
    ///   - body: the scenario; throws a `LabFailure` when something is wrong.
    public func reads<Server: ReadPeer, Clerk: ReadClerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, servers: Int = 5, clockError: Double = 0.05,
        isUnreliable: Bool = false, hasWeather: Bool = false, points: Int, timeLimit: Duration = .seconds(120),
        file: StaticString = #filePath, line: UInt = #line,
        _ body: @escaping @Sendable (ReadCluster<Server, Clerk>) async throws -> Void
    ) {
        grade(
            ReadCluster<Server, Clerk>.self, .init(servers: servers, clockError: clockError, hasWeather: hasWeather),
            isUnreliable: isUnreliable, points: points, timeLimit: timeLimit, file: file, line: line, body)
    }
}

extension ReadCluster: Cluster {
    /// What a scenario chooses about a cluster.
    package struct Setup: Sendable {
        var servers: Int
        let clockError: Double
        let hasWeather: Bool

        /// - Parameters:
        ///   - servers: how many servers there are.
        ///   - clockError: by how much the servers are told that clocks may be wrong.
        ///   - hasWeather: whether the seed decides how long messages take and what else goes wrong; else a message
        ///     takes 5 ms.
        package init(servers: Int, clockError: Double = 0.05, hasWeather: Bool = false) {
            self.servers = servers
            self.clockError = clockError
            self.hasWeather = hasWeather
        }
    }

    package static var rubric: Rubric { .reads }
    package static var hasOwnService: Bool { true }
    package static var serversOfSetup: WritableKeyPath<Setup, Int>? { \.servers }

    package func start() { servers.startAll() }

    package func recover() async throws {
        endFaults()
        _ = try await servers.waitForLeader(within: .seconds(5))
        try await makeClient().expectRecovery(
            of: servers.connectedServers, in: world, section: "8", situation: situation,
            question: """
                Who is told when an entry is executed, and does the clerk go on to the next server when one doesn't \
                answer?
                """)
    }

    /// Ends every fault of the scenario: all servers run, and everybody can talk.
    func endFaults() { servers.endFaults() }

    /// Somebody waited for ever, and that is why the test took so long.
    package var whatWasWaitedFor: LabFailure? {
        guard let waiting = clients.longestWaiting, world.now - waiting.since > .seconds(20) else { return nil }
        return LabFailure(
            .unanswered, nodes: [waiting.machineNumber], section: "8",
            message: """
                the time of the test is up, and \(world.names[waiting.machineNumber]) has waited since \
                \(waiting.since) for an answer to \(KeyValueModel().describe(waiting.input, nil)). \(situation)
                """,
            question: """
                Which server does the clerk ask, and what does it do after silence or a refusal? What does a get wait \
                for in a server that has lost its leadership?
                """)
    }

    package var verdict: LabFailure? { clients.failure }

    package var figures: Figures {
        let reads = Beginning(
            part: "Lab 6A", fact: "no get was answered yet",
            place: "begin with index(for:) in Lab6Reads/ReadServer.swift",
            advice: "which finds out how far the log must be executed before a get is answered")
        let hasRead = clients.history.operations.contains { if case .value = $0.output { true } else { false } }
        return Figures(
            servers: size, commits: servers.commitCount, paper: raftPaper, parts: [.election, .log, reads],
            begun: servers.begun.union(hasRead ? [reads] : []))
    }
}
