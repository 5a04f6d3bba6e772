import Harness
import Lab2RaftGrading
import LabKit

extension LabTestCase {
    /// Runs a scenario against a new cluster whose members change, for every seed.
    ///
    /// A pass prints one line. The first failure is reported in full, with the command that replays it.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - servers: how many there are, of which some take part.
    ///   - first: who votes at the beginning; by default a majority of the first three.
    ///   - learners: who learns at the beginning.
    ///   - hasWeather: whether the seed decides how long messages take and what else goes wrong; else a message takes 5
    ///     ms.
    ///   - points: what the test is worth, if all its seeds pass.
    ///   - timeLimit: the virtual time in which the scenario must be over.
    ///   - body: the scenario; throws a `LabFailure` when something is wrong.
    public func members<Server: MemberPeer>(
        _ server: Server.Type, servers: Int, first: Voters = .majority([0, 1, 2]), learners: [Int] = [],
        hasWeather: Bool = false, points: Int, timeLimit: Duration = .seconds(120), file: StaticString = #filePath,
        line: UInt = #line,
        _ body: @escaping @Sendable (MemberCluster<Server>) async throws -> Void
    ) {
        grade(
            MemberCluster<Server>.self,
            .init(servers: servers, first: first, learners: learners, hasWeather: hasWeather), points: points,
            timeLimit: timeLimit, file: file, line: line, body)
    }
}

extension MemberCluster: Cluster {
    /// What a scenario chooses about a cluster.
    package struct Setup: Sendable {
        let servers: Int
        let first: Membership
        let hasWeather: Bool

        /// - Parameters:
        ///   - servers: how many servers there are, of which some take part.
        ///   - first: who votes at the beginning.
        ///   - learners: who learns at the beginning.
        ///   - hasWeather: whether the seed decides how long messages take and what else goes wrong; else a message
        ///     takes 5 ms.
        package init(
            servers: Int, first: Voters = .majority([0, 1, 2]), learners: [Int] = [], hasWeather: Bool = false
        ) {
            self.servers = servers
            self.first = Membership(voters: first, learners: learners)
            self.hasWeather = hasWeather
        }
    }

    package static var rubric: Rubric { .membership }
    package static var hasOwnService: Bool { false }

    package func start() { servers.startAll() }

    /// All servers that take part must soon have a new command.
    package func recover() async throws {
        isWriting = false
        servers.endFaults()
        world.enforces(.seconds(15), .notRecovered)
        let end = world.now + .seconds(15)
        while world.now < end {
            guard let leader = leaders.first, let (command, place) = submit(to: leader), place.isLeader else {
                try await sleep(for: .milliseconds(50))
                continue
            }
            // Another leader may have taken its place: then ask again, as a client would.
            let isEverywhere = try await world.wait(within: .seconds(2)) {
                let members = membership(of: leader)?.membership.servers ?? []
                return servers.command(at: place.index) == command && !members.isEmpty
                    && members.allSatisfy { servers.lastApplied(on: $0) >= place.index }
            }
            if isEverywhere { return }
        }
        throw LabFailure(
            .notRecovered, nodes: servers.connectedServers, section: "6",
            message: """
                all faults of the scenario have ended, all servers run and are connected, but in 15 seconds no new \
                command was applied by all members of the cluster. \(situation)
                """,
            question: """
                Whose votes does a candidate need by the membership in its own log, and do they give them? Who is sent \
                entries? And can somebody who was removed keep the others from an election for ever?
                """)
    }

    package var whatWasWaitedFor: LabFailure? {
        guard let waiting else { return nil }
        let subject = waiting.goal.map { "these members: \($0.words)" } ?? "a new command to be committed"
        return LabFailure(
            waiting.goal == nil ? .noAgreement : .goalNotReached, nodes: leaders, since: waiting.since, section: "6",
            message: """
                the time of the test is up, and the tester has waited since \(waiting.since) for \(subject). \
                \(situation)
                """,
            question: "Which step takes so long: an election, a learner that catches up, or a commit?")
    }

    package var figures: Figures {
        let changes = Beginning(
            part: "Lab 7A", fact: "no server has changed the members of its cluster yet",
            place: "begin with propose(_:after:) in Lab7Membership/MemberServer.swift",
            advice: "which appends a membership to the leader's log")
        return Figures(
            servers: size, commits: servers.commitCount, paper: raftPaper, parts: [.election, .log, changes],
            begun: servers.begun.union(rules.hasSeenChanges ? [changes] : []))
    }
}
