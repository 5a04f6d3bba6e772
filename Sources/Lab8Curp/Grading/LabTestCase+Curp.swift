import Harness
import KeyValueClients
import Lab2RaftGrading
import LabKit
import Linearizability

extension LabTestCase {
    /// Runs a scenario once per seed, each time on a new store with new clients.
    ///
    /// A pass prints one line. The first failure is reported in full, with the command that replays it.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - clerk: the clerk under test.
    ///   - servers: the number of servers.
    ///   - members: the number of initial members, or nil for all servers.
    ///   - maxRaftState: the size in bytes of Raft's state at which servers take a snapshot, or nil for no snapshots.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - hasFaultProfile: whether the seed selects a fault profile. If false, every message takes 5 ms.
    ///   - points: the points awarded if every seed passes.
    ///   - timeLimit: the virtual time within which the scenario must finish.
    ///   - body: the scenario. It throws a `LabFailure` when a check fails.
    public func curp<Server: CurpPeer, Clerk: CurpClerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, servers: Int = 3, members: Int? = nil, maxRaftState: Int? = nil,
        isUnreliable: Bool = false, hasFaultProfile: Bool = false, points: Int, timeLimit: Duration = .seconds(120),
        file: StaticString = #filePath, line: UInt = #line,
        _ body: @escaping @Sendable (CurpCluster<Server, Clerk>) async throws -> Void
    ) {
        let mistake: String? =
            members ?? servers < 1 || members ?? servers > servers ? "there must be 1 to 'servers' members." : nil
        grade(
            CurpCluster<Server, Clerk>.self,
            .init(servers: servers, members: members, maxRaftState: maxRaftState, hasFaultProfile: hasFaultProfile),
            isUnreliable: isUnreliable, points: points, timeLimit: timeLimit, mistake: mistake, file: file, line: line,
            body)
    }
}

extension CurpCluster: Cluster {
    /// The parameters of a cluster.
    package struct Setup: Sendable {
        let servers: Int
        let members: Int
        let maxRaftState: Int?
        let hasFaultProfile: Bool

        /// - Parameters:
        ///   - servers: the number of servers.
        ///   - members: the number of initial members, or nil for all servers.
        ///   - maxRaftState: the size in bytes of Raft's state at which servers take a snapshot, or nil for no
        ///     snapshots.
        ///   - hasFaultProfile: whether the seed selects a fault profile. If false, every message takes 5 ms.
        package init(servers: Int, members: Int? = nil, maxRaftState: Int? = nil, hasFaultProfile: Bool = false) {
            self.servers = servers
            self.members = members ?? servers
            self.maxRaftState = maxRaftState
            self.hasFaultProfile = hasFaultProfile
        }
    }

    package static var rubric: Rubric { .curp }
    package static var hasOwnService: Bool { true }

    package func start() {
        messages.add(rules)
        servers.group.observeLifecycle(by: rules)
        servers.group.observeSteps(by: rules)
        servers.group.recordState { [unowned self] in inspect($0)?.variables }
        servers.startAll()
    }

    package func recover() async throws {
        servers.endFaults()
        // A removed server may be in a newer term than the leader (Lab 7). In that case, only a client can show that a
        // leader exists.
        if !membersMayChange { _ = try await servers.waitForLeader(within: .seconds(5)) }
        try await makeClient().expectRecovery(
            of: servers.connectedServers, in: world, section: "3.4", situation: situation,
            question: """
                Does a new leader collect enough records and append its marker? Does every frozen witness eventually \
                execute a marker? Does the clerk try another server after a refusal or a timeout?
                """)
    }

    /// The failure to report if the test timed out because a client was stuck.
    package var timeLimitFailure: LabFailure? {
        guard let waiting = clients.longestWaiting, world.now - waiting.since > .seconds(20) else { return nil }
        return LabFailure(
            .unanswered, nodes: [waiting.machineNumber], since: waiting.since, section: "3.2",
            message: """
                the test ran out of time. \(world.names[waiting.machineNumber]) had been waiting since \
                \(waiting.since) for the result of \(waiting.call). \(situation)
                """,
            question: """
                If the fast path fails, does the clerk ask for the result with Sync? Does the leader reply to waiting \
                requests when it executes the command, and when it steps down?
                """)
    }

    package var verdict: LabFailure? { clients.failure }

    package var figures: Figures {
        let views = Beginning(
            part: "Lab 8A", fact: "no leader has opened a view yet",
            place: "begin with takeOver(_:) in Lab8Curp/CurpServer+Leaders.swift",
            advice: "which appends the marker that opens a new leader's view")
        return Figures(
            servers: size, commits: servers.commitCount, paper: "the CURP paper", parts: [.election, .log, views],
            begun: servers.begun.union(rules.hasSeenViews ? [views] : []))
    }
}
