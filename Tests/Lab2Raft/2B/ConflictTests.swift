import Lab2RaftGrading
import Lab2RaftSolution

/// Lab 2B with conflicting logs that random faults rarely produce.
final class ConflictTests: LabTestCase {
    /// A follower has entries of a newer term than the leader's at the same indexes, as in Figure 7 (f). They must be
    /// replaced.
    ///
    /// Then a candidate with a wrong entry receives a request from the leader of its own term, and must reject it. An
    /// invariant checks Log Matching (`logMismatch`).
    func testAnEntryOfANewerTermIsNoMatch() {
        raft(Raft.self, servers: 5, points: 4, stage: .replication) { cluster in
            try await cluster.agree(on: "with all", servers: 5, retry: true)
            let older = try await cluster.checkOneLeader()
            let others = (0..<5).filter { $0 != older }

            // Two successive leaders are isolated, and each appends entries of its term at the same indexes.
            cluster.partition([[older], others])
            for number in 0..<2 { _ = cluster.submit("of the older term, \(number)", to: older) }
            let newer = try await cluster.checkOneLeader(among: others)
            cluster.partition([[older], [newer], others.filter { $0 != newer }])
            for number in 0..<4 { _ = cluster.submit("of the newer term, \(number)", to: newer) }

            // The older leader joins two of the other servers. Its log is the longest of the three, so it must win.
            let voters = Array(others.filter { $0 != newer }.prefix(2))
            cluster.partition([[older] + voters])
            cluster.partition([[older] + voters, [newer]])
            try await cluster.expectElection(
                of: older, by: voters,
                question: "Does a server vote for a candidate of a newer term whose log is longer than its own?")

            // The older leader commits its entries. When the network heals, they must replace those of the newer
            // leader.
            _ = cluster.submit("of the newest term", to: older)
            try await cluster.sleep(for: .milliseconds(300))
            cluster.heal()
            try await cluster.agree(on: "with all again", servers: 5, retry: true)
            try await cluster.reconnectCandidateWithConflictingEntry()
        }
    }

    /// The only server that can win is in an older term than its voters. It must learn their term and win a later
    /// election.
    ///
    /// The server with the longest log is first a follower that is several terms behind. Then it is one term behind, as
    /// a deposed leader and as a follower.
    func testTheLongestLogIsInAnOlderTerm() {
        raft(Raft.self, servers: 5, points: 4, stage: .replication) { cluster in
            try await cluster.expectElectionFromSeveralTermsBehind()
            for (round, isLeader) in [true, false].enumerated() {
                try await cluster.agree(on: "round \(round), all", servers: 5, retry: true)
                let older = try await cluster.checkOneLeader()
                let follower = (older + 1) % 5
                let others = (2...4).map { (older + $0) % 5 }

                // The leader and a follower append an entry in a minority, while the others move to a newer term.
                cluster.partition([[older, follower], others])
                _ = cluster.submit("round \(round), two", to: older)
                let newer = try await cluster.checkOneLeader(among: others)

                // One of the two joins two servers of the newer term. Only it can win, because its log is longer.
                let longest = isLeader ? older : follower
                let voters = others.filter { $0 != newer }
                cluster.partition([[longest] + voters])
                try await cluster.expectElection(
                    of: longest, by: voters,
                    question: """
                        Do the voters put their current term in the reply when they reject S\(longest)? Does the \
                        election timer run in a leader that has stepped down?
                        """)
                cluster.heal()
            }
        }
    }

    /// A server that rejects an outdated candidate must still vote for another candidate in the same term.
    ///
    /// A solution that ignores candidates while a leader is alive (section 6) is exempt.
    func testWhoRefusesKeepsItsVote() {
        raft(Raft.self, servers: 3, points: 1, stage: .replication) { cluster in
            for round in 0..<8 {
                try await cluster.agree(on: "round \(round), all", servers: 3, retry: true)
                let voter = try await cluster.checkOneLeader()
                let outdated = (voter + 1) % 3
                let upToDate = (voter + 2) % 3

                // One follower receives nothing, so it misses a command. Its requests reach only the leader.
                for server in [voter, upToDate] { cluster.setLink(from: server, to: outdated, isUp: false) }
                cluster.setLink(from: outdated, to: upToDate, isUp: false)
                try await cluster.agree(on: "round \(round), two", servers: 2, retry: true)

                // The other follower stops receiving heartbeats a little later, so it will time out second.
                try await cluster.sleep(for: .milliseconds(150))
                cluster.setLink(from: voter, to: upToDate, isUp: false)

                // The outdated follower starts an election. The leader adopts its term, but rejects it.
                let term = (cluster.status(of: voter)?.term ?? 0) &+ 1
                try await cluster.world.wait(within: .seconds(2), lookingEvery: .milliseconds(1)) {
                    cluster.status(of: voter)?.term == term
                }

                // The up-to-date follower starts an election in the same term, and must get the vote.
                cluster.disconnect(outdated)
                cluster.setLink(from: voter, to: upToDate, isUp: true)
                try await cluster.expectVote(of: voter, for: upToDate, in: term, after: outdated)
                cluster.connect(outdated)
                cluster.heal()
            }
        }
    }

    /// Old requests arrive again after a follower's log has grown. They must not remove the later entries.
    ///
    /// The later entries are of a newer term, or of the same term if the follower lacked more than one batch.
    /// Invariants check Log Matching (`logMismatch`), and that no committed entry is removed (`commitWentBack`).
    func testALateRequestEndsWhereTheTermChanges() {
        raft(Raft.self, servers: 5, points: 4, stage: .replication) { cluster in
            for round in 0..<8 {
                try await cluster.agree(on: "round \(round)", servers: 5, retry: true)
                let leader = try await cluster.checkOneLeader()

                // A follower misses three commands, and 150 more in every other round.
                let away = (leader + 1 + cluster.random(below: 4)) % 5
                cluster.disconnect(away)
                for number in 0..<(round.isMultiple(of: 2) ? 0 : 150) {
                    _ = cluster.submit("round \(round), one of many, \(number)", to: leader)
                }
                for number in 0..<3 {
                    try await cluster.agree(on: "round \(round), without S\(away), \(number)", servers: 4, retry: true)
                }

                // The leader changes.
                cluster.disconnect(leader)
                let next = try await cluster.checkOneLeader(among: (0..<5).filter { $0 != leader && $0 != away })

                // The follower catches up while new commands arrive. Every request is duplicated, and up to 400 ms
                // late.
                cluster.conditions.duplication = 1
                cluster.conditions.requestDelay = .zero ... .milliseconds(400)
                cluster.connect(away)
                for number in 0..<12 {
                    try await cluster.sleep(for: .milliseconds(60))
                    if number >= 3 { _ = cluster.submit("round \(round), late, \(number)", to: next) }
                }

                // The faults end before the next round.
                cluster.conditions.duplication = 0
                cluster.conditions.requestDelay = nil
                cluster.connect(leader)
            }
        }
    }
}

extension RaftCluster {
    /// A follower keeps an entry of a disconnected leader, while the others commit a different one. The follower
    /// reaches the new leader's term through its own elections, so it never receives a newer term. It must still reject
    /// that leader's first request.
    fileprivate func reconnectCandidateWithConflictingEntry() async throws {
        let sameTerm = world.mark("a candidate with a wrong entry reaches the leader's term on its own")
        let old = try await checkOneLeader()
        let follower = (old + 1) % 5
        let rest = (2...4).map { (old + $0) % 5 }

        // The follower stores an entry in a minority, and the majority commits another at that index.
        partition([[old, follower], rest])
        _ = submit("on two of five", to: old)
        let second = try await checkOneLeader(among: rest)
        _ = submit("in its place", to: second)
        try await sleep(for: .milliseconds(500))

        // Force another election, so that the leader's first request to the follower begins after that index.
        let voters = rest.filter { $0 != second }
        let secondTerm = status(of: second)?.term ?? 0
        partition([[old, follower], voters])
        try await world.wait(within: .seconds(2)) { voters.contains { status(of: $0)?.term ?? 0 > secondTerm } }
        partition([[old, follower], rest])
        let term = status(of: try await checkOneLeader(among: rest))?.term ?? 0

        // The isolated follower starts elections until it is in the leader's term. With PreVote, it never is.
        partition([rest])
        let hasCaughtUp = try await world.wait(within: .seconds(4), lookingEvery: .milliseconds(10)) {
            status(of: follower)?.term ?? 0 >= term
        }
        sameTerm.reach(if: hasCaughtUp)

        // The follower joins the majority, and must replace its entry instead of committing it.
        partition([rest + [follower]])
        try await sleep(for: .milliseconds(300))
        heal()
        try await agree(on: "with the candidate", servers: 5, retry: true)
    }

    /// Checks that a server with an unused vote grants it to a candidate.
    /// - Parameter refused: the candidate that the voter has rejected in that term.
    fileprivate func expectVote(of voter: Int, for candidate: Int, in term: Int, after refused: Int) async throws {
        let secondCandidate = world.mark("a server rejects one candidate, and another asks it in the same term")
        let hasVoteLeft = inspect(voter).map { $0.term == term && [nil, refused].contains($0.votedFor) } ?? false
        // The voter may time out first, and move to a newer term.
        try await world.wait(within: .seconds(2), lookingEvery: .milliseconds(1)) {
            status(of: candidate)?.term == term || status(of: voter)?.term != term
        }
        try await sleep(for: .milliseconds(100))
        secondCandidate.reach(if: hasVoteLeft && [voter, candidate].allSatisfy { inspect($0)?.term == term })
        guard let candidateState = inspect(candidate), let voterState = inspect(voter),
            candidateState.role == .candidate, candidateState.term == term,
            voterState.term == term, [nil, refused].contains(voterState.votedFor),
            // The voter may have appended a no-op that the candidate lacks.
            (candidateState.lastTerm, candidateState.lastIndex) >= (voterState.lastTerm, voterState.lastIndex)
        else { return }
        var failure = LabFailure(
            .voteRefused, nodes: [voter, candidate], term: term, since: world.now, section: "5.2",
            message: """
                S\(voter) does not vote for S\(candidate) in term \(term), though it has not voted in that term and \
                the candidate's log is up-to-date. Earlier, it rejected S\(refused), whose log is shorter. \
                \(situation)
                """,
            question: """
                Does the vote depend only on the term, votedFor and the two logs (Figure 2)? The server may have \
                entered the term before this candidate's request arrived. Does a refusal leave votedFor unchanged?
                """)
        // A server may ignore candidates while it believes that a leader is alive, itself included (section 6).
        let time = world.now
        guard try await deposedLeadersGrantVotes() else { return }
        failure.message +=
            " It does not ignore candidates while a leader may be alive (section 6): later in this run, a leader that "
            + "had just been deposed voted for a candidate that brought a newer term."
        failure.lastEvent = time
        try world.report(failure)
    }

    /// Whether a leader that has only just been deposed votes for an up-to-date candidate of a newer term.
    private func deposedLeadersGrantVotes() async throws -> Bool {
        heal()
        startAll()
        try await agree(on: "with all, at \(world.now)", servers: size, retry: true)
        let leader = try await checkOneLeader()
        let candidate = (leader + 1) % size
        let third = (leader + 2) % size
        let messages = world.messages
        let term = status(of: leader)?.term ?? 0
        defer { messages.endAll() }
        messages.drop(.requests(from: [leader], to: [candidate]))
        messages.drop(.requests(from: [candidate], to: [third]))
        // Hold the vote requests of two elections: the first deposes the leader, and the second tests its vote.
        let requests = messages.hold(.requests(from: [candidate], to: [leader]))
        try await world.wait(within: .seconds(5)) { status(of: candidate)?.term ?? 0 >= term + 2 }
        try await sleep(for: .milliseconds(50))
        requests.release(1)
        try await sleep(for: .milliseconds(10))
        requests.end()
        return try await world.wait(within: .milliseconds(60), lookingEvery: .milliseconds(1)) {
            inspect(leader).map { $0.term >= term + 2 && $0.votedFor == candidate } ?? false
        }
    }

    /// Checks that `server` is elected by `voters`, which have shorter logs and can reach no other server. The voters
    /// have already voted in a term newer than `server`'s, so `server` must win a still later term.
    fileprivate func expectElection(of server: Int, by voters: [Int], question: String) async throws {
        let term = voters.compactMap { status(of: $0)?.term }.max() ?? 0
        // The voters got no command in their newer term, so any entry of that term is an extra, such as a no-op.
        let ahead = voters.first { inspect($0)?.lastTerm ?? 0 > inspect(server)?.lastTerm ?? 0 }
        world.enforces(.seconds(5), .noLeader)
        let isElected = { self.status(of: server).map { $0.isLeader && $0.term > term } ?? false }
        if try await world.wait(within: .seconds(5), until: isElected) { return }
        // A voter can win only with this server's vote. The invariants allow that vote only if a hidden no-op entry
        // could make the voter's log up to date.
        let winner: Int? = voters.first { status(of: $0).map { $0.isLeader && $0.term > term } ?? false }
        if let rival = ahead ?? winner {
            let fact: String =
                ahead == nil ? "won its vote" : "had an entry of a newer term, in which no command reached it"
            throw world.endScenario(
                with: LabFailure(
                    .extraEntry, nodes: [rival, server], section: "5.3",
                    message: "S\(server) should have the most up-to-date log, but S\(rival) \(fact). \(situation)",
                    question: "Does a new leader append a no-op? MIT's tester expects only commands in the log."))
        }
        if try excusesSlowElection(among: [server] + voters, sinceTerm: term),
            try await world.wait(within: Self.grace, until: isElected)
        {
            return
        }
        throw LabFailure(
            .noLeader, nodes: [server] + voters, section: "5.4.1",
            message: """
                S\(server) has more entries than \(names(voters)), which can reach no other server, but it was not \
                elected within 5 seconds. \(situation)
                """,
            question: question)
    }
}
