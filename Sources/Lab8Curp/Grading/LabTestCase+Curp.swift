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
    ///   - members: how many of them take part at first; nil for all.
    ///   - maxRaftState: the bytes of Raft's state near which servers take a snapshot; nil for none.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - hasWeather: whether the seed decides how long messages take and what else goes wrong; else a message takes 5
    ///     ms.
    ///   - points: what the test is worth, if all its seeds pass.
    ///   - timeLimit: the virtual time in which the scenario must be over.
    ///   - body: the scenario; throws a `LabFailure` when something is wrong.
    public func curp<Server: CurpPeer, Clerk: CurpClerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, servers: Int = 3, members: Int? = nil, maxRaftState: Int? = nil,
        isUnreliable: Bool = false, hasWeather: Bool = false, points: Int, timeLimit: Duration = .seconds(120),
        file: StaticString = #filePath, line: UInt = #line,
        _ body: @escaping @Sendable (CurpCluster<Server, Clerk>) async throws -> Void
    ) {
        grade(
            CurpCluster<Server, Clerk>.self,
            .init(servers: servers, members: members, maxRaftState: maxRaftState, hasWeather: hasWeather),
            isUnreliable: isUnreliable, points: points, timeLimit: timeLimit, file: file, line: line, body)
    }
}

extension CurpCluster: Cluster {
    /// What a scenario chooses about a cluster.
    package struct Setup: Sendable {
        let servers: Int
        let members: Int
        let maxRaftState: Int?
        let hasWeather: Bool

        /// - Parameters:
        ///   - servers: how many servers there are.
        ///   - members: how many of them take part at first; nil for all.
        ///   - maxRaftState: the bytes of Raft's state near which servers take a snapshot; nil for none.
        ///   - hasWeather: whether the seed decides how long messages take and what else goes wrong; else a message
        ///     takes 5 ms.
        package init(servers: Int, members: Int? = nil, maxRaftState: Int? = nil, hasWeather: Bool = false) {
            self.servers = servers
            self.members = members ?? servers
            self.maxRaftState = maxRaftState
            self.hasWeather = hasWeather
        }
    }

    package static var rubric: Rubric { .curp }
    package static var hasOwnService: Bool { true }

    package func start() {
        messages.add(rules)
        servers.group.observeLives(by: rules)
        servers.group.observeSteps(by: rules)
        servers.startAll()
    }

    package func recover() async throws {
        servers.endFaults()
        // Who was removed may be in a newer term than the leader (Lab 7). Then only clients can tell that there is one.
        if !membersMayChange { _ = try await servers.waitForLeader(within: .seconds(5)) }
        try await makeClient().expectRecovery(
            of: servers.connectedServers, in: world, section: "3.4", situation: situation,
            question: """
                Does a new leader hear from enough witnesses, and put its marker into the log? Are witnesses frozen \
                that never get one? And whom does the clerk ask when a server refuses, or says nothing?
                """)
    }

    /// Somebody waited for ever, and that is why the test took so long.
    package var whatWasWaitedFor: LabFailure? {
        guard let waiting = clients.longestWaiting, world.now - waiting.since > .seconds(20) else { return nil }
        return LabFailure(
            .unanswered, nodes: [waiting.machineNumber], section: "3.2",
            message: """
                the time of the test is up, and \(world.names[waiting.machineNumber]) has waited since \
                \(waiting.since) for an answer to \(KeyValueModel().describe(waiting.input, nil)). \(situation)
                """,
            question: """
                If too few have a command on record, its result comes from the log: does the clerk ask for it, does \
                the leader tell who waits when it is executed, and who waits when leadership is lost?
                """)
    }

    package var verdict: LabFailure? { clients.failure }

    package var figures: Figures {
        let views = Beginning(
            part: "Lab 8A", fact: "no leader has opened a view yet",
            place: "begin with takeOver(_:) in Lab8Curp/CurpServer+Leaders.swift",
            advice: "which puts a marker into the log before anything else of a new term")
        return Figures(
            servers: size, commits: servers.commitCount, paper: "the CURP paper", parts: [.election, .log, views],
            begun: servers.begun.union(rules.hasSeenViews ? [views] : []))
    }
}
