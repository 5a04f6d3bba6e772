import Harness
import KeyValueClients
import Lab2RaftGrading
import LabKit
import Linearizability
import RunRecord

extension LabTestCase {
    /// Runs a scenario against a new store and its clients for every seed.
    ///
    /// A passing test prints one line. The first failure is reported in full, with the command that replays it.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - clerk: the clerk under test.
    ///   - servers: the number of servers.
    ///   - clockError: the bound on clock error that the servers are given.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - hasFaultProfile: whether the seed selects a fault profile. Otherwise every message takes 5 ms.
    ///   - points: the points that the test earns if all its seeds pass.
    ///   - timeLimit: the virtual time within which the scenario must finish.
    ///   - body: the scenario, which throws a `LabFailure` to fail.
    public func reads<Server: ReadPeer, Clerk: ReadClerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, servers: Int = 5, clockError: Double = 0.05,
        isUnreliable: Bool = false, hasFaultProfile: Bool = false, points: Int, timeLimit: Duration = .seconds(120),
        file: StaticString = #filePath, line: UInt = #line,
        _ body: @escaping @Sendable (ReadCluster<Server, Clerk>) async throws -> Void
    ) {
        let mistake: String? =
            (0..<1).contains(clockError) ? nil : "'clockError' is \(clockError), but must be at least 0 and below 1."
        grade(
            ReadCluster<Server, Clerk>.self,
            .init(servers: servers, clockError: clockError, hasFaultProfile: hasFaultProfile),
            isUnreliable: isUnreliable, points: points, timeLimit: timeLimit, mistake: mistake, file: file, line: line,
            body)
    }
}

extension ReadCluster: Cluster {
    /// The options of a cluster.
    package struct Setup: Sendable {
        var servers: Int
        let clockError: Double
        let hasFaultProfile: Bool

        /// - Parameters:
        ///   - servers: the number of servers.
        ///   - clockError: the bound on clock error that the servers are given.
        ///   - hasFaultProfile: whether the seed selects a fault profile. Otherwise every message takes 5 ms.
        package init(servers: Int, clockError: Double = 0.05, hasFaultProfile: Bool = false) {
            self.servers = servers
            self.clockError = clockError
            self.hasFaultProfile = hasFaultProfile
        }
    }

    package static var rubric: Rubric { .reads }
    package static var hasOwnService: Bool { true }
    package static var serversOfSetup: WritableKeyPath<Setup, Int>? { \.servers }

    package func start() {
        messages.add(effects)
        servers.group.recordState { [unowned self] in lastApplied(on: $0).map { [("executed", .number($0))] } }
        servers.startAll()
    }

    package func recover() async throws {
        endFaults()
        _ = try await servers.waitForLeader(within: .seconds(5))
        try await makeClient().expectRecovery(
            of: servers.connectedServers, in: world, section: "8", situation: situation,
            question: """
                Does executing an entry wake the requests that wait for it? Does the clerk try the next server after a \
                timeout?
                """)
    }

    /// Ends all faults: restarts every crashed server and heals the network.
    func endFaults() { servers.endFaults() }

    /// The failure to report at the time limit if a client's request was never answered.
    package var timeLimitFailure: LabFailure? {
        guard let waiting = clients.longestWaiting, world.now - waiting.since > .seconds(20) else { return nil }
        return LabFailure(
            .unanswered, nodes: [waiting.machineNumber], since: waiting.since, section: "8",
            message: """
                the test reached its time limit, and \(world.names[waiting.machineNumber]) has been waiting since \
                \(waiting.since) for a reply to \(waiting.call). \(situation)
                """,
            question: """
                Does the clerk try another server after a timeout or a refusal? When a leader steps down, does it fail \
                its pending reads?
                """)
    }

    package var verdict: LabFailure? { clients.failure }

    package func hasShown(_ work: Work) -> Bool { effects.shown.contains(work) }
    package func hasNeeded(_ work: Work) -> Bool { effects.needed.contains(work) }

    package var figures: Figures {
        let reads = Beginning(
            part: "no get has been answered yet", fact: "no get was answered yet",
            place: "begin with index(for:) in Lab6Reads/ReadServer.swift",
            advice: "which finds how far the log must be executed before a get is answered")
        let hasRead = clients.history.operations.contains { if case .value = $0.output { true } else { false } }
        return Figures(
            servers: size, commits: servers.commitCount, paper: raftPaper, parts: [.election, .log, reads],
            begun: servers.begun.union(hasRead ? [reads] : []))
    }
}
