import Harness
import Lab2RaftGrading
import LabKit

extension LabTestCase {
    /// Runs a scenario once per seed, each time on a new cluster whose membership can change.
    ///
    /// A pass prints one line. The first failure is reported in full, with the command that replays it.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - servers: the number of servers, including those that are not members.
    ///   - first: the initial voters; by default a majority of the first three servers.
    ///   - learners: the initial learners.
    ///   - hasFaultProfile: whether the seed selects a fault profile. If false, every message takes 5 ms.
    ///   - points: the points awarded if every seed passes.
    ///   - timeLimit: the virtual time within which the scenario must finish.
    ///   - body: the scenario. It throws a `LabFailure` when a check fails.
    public func members<Server: MemberPeer>(
        _ server: Server.Type, servers: Int, first: Voters = .majority([0, 1, 2]), learners: [Int] = [],
        hasFaultProfile: Bool = false, points: Int, timeLimit: Duration = .seconds(120), file: StaticString = #filePath,
        line: UInt = #line,
        _ body: @escaping @Sendable (MemberCluster<Server>) async throws -> Void
    ) {
        let mistake: String? =
            first.servers.isEmpty || (first.servers + learners).contains { $0 < 0 || $0 >= servers }
            ? "'first' and 'learners' must name servers from 0 to \(servers - 1)." : nil
        grade(
            MemberCluster<Server>.self,
            .init(servers: servers, first: first, learners: learners, hasFaultProfile: hasFaultProfile), points: points,
            timeLimit: timeLimit, mistake: mistake, file: file, line: line, body)
    }
}

extension MemberCluster: Cluster {
    /// The parameters of a cluster.
    package struct Setup: Sendable {
        let servers: Int
        let first: Membership
        let hasFaultProfile: Bool

        /// - Parameters:
        ///   - servers: the number of servers, including those that are not members.
        ///   - first: the initial voters.
        ///   - learners: the initial learners.
        ///   - hasFaultProfile: whether the seed selects a fault profile. If false, every message takes 5 ms.
        package init(
            servers: Int, first: Voters = .majority([0, 1, 2]), learners: [Int] = [], hasFaultProfile: Bool = false
        ) {
            self.servers = servers
            self.first = Membership(voters: first, learners: learners)
            self.hasFaultProfile = hasFaultProfile
        }
    }

    package static var rubric: Rubric { .membership }
    package static var hasOwnService: Bool { false }

    package func start() { servers.startAll() }

    /// Ends all faults and checks that every member soon applies a new command.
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
            // A newer leader may have overwritten the command. If so, retry as a client would.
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
                all faults have ended and all servers are running and connected, but for 15 seconds no new command was \
                applied by all members within 2 seconds of its submission. \(situation)
                """,
            question: """
                Can a candidate get the votes that its own last membership requires? Does the leader send entries to \
                every member? Can a removed server keep disrupting elections?
                """)
    }

    package var timeLimitFailure: LabFailure? {
        guard let waiting else { return nil }
        let subject = waiting.goal.map { "this membership: \($0.words)" } ?? "a new command to be committed"
        return LabFailure(
            waiting.goal == nil ? .noAgreement : .goalNotReached, nodes: leaders, since: waiting.since, section: "6",
            message: """
                the test ran out of time. It had been waiting since \(waiting.since) for \(subject). \(situation)
                """,
            question: "Which step is slow: an election, a learner catching up, or a commit?")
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
