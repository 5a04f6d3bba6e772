import Harness
import LabKit

// How a scenario changes the members.

extension MemberCluster {
    /// Asks a server for other members, in the place of those that it goes by.
    /// - Returns: its answer; `notLeader` if it isn't running.
    public func propose(_ membership: Membership, at leader: Int) -> ProposalAnswer {
        guard let index = self.membership(of: leader)?.index else { return .notLeader }
        return propose(membership, at: leader, after: index)
    }

    /// Asks a server for other members.
    /// - Parameter index: the entry whose membership is to be replaced.
    public func propose(_ membership: Membership, at leader: Int, after index: Int) -> ProposalAnswer {
        let answer = look(at: leader) { $0.propose(membership, after: index) }
        servers.didAsk(leader)
        rules.look(at: leader)
        // If the power failed meanwhile, nobody hears of the answer.
        return servers.isRunning(leader) ? answer ?? .notLeader : .notLeader
    }

    /// A proposal must be answered so, at once.
    /// - Parameter reason: why, to follow "for".
    /// - Throws: `wrongProposalAnswer`, `changeOverwritten`, `lagMisjudged` or `wrongRefusalReason`.
    public func expect(
        _ expected: ProposalAnswer, to membership: Membership, at leader: Int, after index: Int? = nil,
        for reason: String
    ) throws {
        guard let index = index ?? self.membership(of: leader)?.index else { return }
        let answer = propose(membership, at: leader, after: index)
        if case .lagging = expected { world.enforces(100, "entries", .lagMisjudged) }
        guard answer != expected else { return }
        if answer == .notLeader { try expectStillLeader(leader) }
        let kind = harm(of: answer, insteadOf: expected, at: leader)
        let failure = wrongAnswer(answer, expected.words, kind: kind, to: membership, at: leader, for: reason)
        guard kind.severity.isSlip else { throw failure }
        // The rest of the scenario assumes that the members are still the old ones.
        if case .accepted = answer { throw world.endScenario(with: failure) }
        try world.report(failure)
    }

    /// Which kind of failure a wrong answer is. The invariants report an accepted change that is unsafe for Raft.
    private func harm(
        of answer: ProposalAnswer, insteadOf expected: ProposalAnswer, at leader: Int
    ) -> LabFailure.Kind {
        switch (answer, expected) {
        case (.accepted, .outdated): .changeOverwritten
        case (.accepted, .lagging): .lagMisjudged
        // A learner will catch up, but a voter that is down would block every change for ever.
        case (.lagging(let server), .accepted) where membership(of: leader)?.membership.voters.contains(server) != true:
            .lagMisjudged
        case (.accepted, _), (_, .accepted): .wrongProposalAnswer
        default: .wrongRefusalReason
        }
    }

    /// A leader must refuse members that could decide without any that the last ones need.
    /// - Throws: `wrongProposalAnswer` or `wrongRefusalReason`.
    public func expectIncoherent(_ membership: Membership, at leader: Int) throws {
        try expect(
            .notCoherent, to: membership, at: leader,
            for: "some of these and some of the last could decide without each other")
    }

    private func wrongAnswer(
        _ answer: ProposalAnswer, _ expected: String, kind: LabFailure.Kind = .wrongProposalAnswer,
        to membership: Membership, at leader: Int, for reason: String
    ) -> LabFailure {
        LabFailure(
            kind, nodes: [leader], term: servers.status(of: leader)?.term, section: "6",
            message: """
                S\(leader) was asked for these members: \(membership.words). It answered \(answer.words), and should \
                have answered \(expected), for \(reason). \(situation)
                """,
            question: """
                The answers stand in the order in which they are to be tried: which of them did you ask about another \
                membership, or another log, than the leader's last?
                """)
    }

    /// Whoever leads must take other members, as soon as it may: when the last ones are committed, and learners that
    /// are to vote have caught up.
    /// - Returns: the leader, and the entry's index.
    /// - Throws: `wrongProposalAnswer`.
    @discardableResult
    public func accept(
        _ membership: Membership, within limit: Duration = .seconds(5)
    ) async throws -> (leader: Int, index: Int) {
        world.enforces(min(limit, .seconds(2)), .wrongProposalAnswer)
        var (leader, answer) = (try await leader(within: limit), ProposalAnswer.notYet)
        try await world.wait(within: limit, lookingEvery: .milliseconds(5)) {
            leader = leaders.first ?? leader
            answer = propose(membership, at: leader)
            return !answer.mayChange
        }
        guard case .accepted(let index) = answer, self.membership(of: leader)?.index == index else {
            throw wrongAnswer(
                answer, "the index of a new entry, by which it goes", to: membership, at: leader,
                for: "there is nothing in the way any more")
        }
        return (leader, index)
    }

    /// Whoever leads must take other members, and commit them.
    /// - Throws: `wrongProposalAnswer` or `goalNotReached`.
    public func commit(_ membership: Membership, within limit: Duration = .seconds(10)) async throws {
        world.enforces(.seconds(2), .goalNotReached)
        waiting = (membership, world.now)
        defer { waiting = nil }
        let end = world.now + limit
        while world.now < end {
            let (leader, index) = try await accept(membership, within: limit)
            // A newer leader may have removed the entry: then it is asked. If it has kept it, it commits it along with
            // an entry of its own term.
            var term = servers.status(of: leader)?.term
            try await world.wait(within: limit, lookingEvery: .milliseconds(2)) {
                if let newest = leaders.first, let newer = servers.status(of: newest)?.term, newer != term {
                    term = newer
                    _ = submit(to: newest)
                }
                return rules.isCommitted(index, membership) || self.membership(of: leader)?.index != index
            }
            if rules.isCommitted(index, membership) { return }
        }
        throw notReached(membership, within: limit)
    }

    /// Brings the cluster to other members, whichever they are, and whoever leads it on the way.
    /// - Parameter leader: who was asked for them before, and need not be asked again as long as it leads.
    /// - Throws: `goalNotReached`.
    public func change(
        to goal: Membership, within limit: Duration = .seconds(20), alreadyAsked leader: Int? = nil
    ) async throws {
        world.enforces(.seconds(5), .goalNotReached)
        waiting = (goal, world.now)
        defer { waiting = nil }
        var asked = leader.flatMap { leader in servers.status(of: leader).map { (leader: leader, term: $0.term) } }
        let isDone = try await world.wait(within: limit) {
            guard let leader = leaders.first, let term = servers.status(of: leader)?.term,
                let entry = membership(of: leader)
            else { return false }
            if entry.membership == goal {
                if entry.index == 0 || rules.isCommitted(entry.index, goal) { return true }
                // Old entries are committed along with one of the leader's own term.
                _ = submit(to: leader)
            } else if asked?.leader != leader || asked?.term != term {
                asked = (leader, term)
                change(to: goal, at: leader)
            }
            return false
        }
        if !isDone { throw notReached(goal, within: limit) }
    }

    /// Asks a server to bring the cluster to other members.
    public func change(to goal: Membership, at leader: Int) {
        _ = look(at: leader) { $0.change(to: goal) }
        servers.didAsk(leader)
        rules.look(at: leader)
    }

    /// The cluster has reached its goal, and its leader must leave it at that.
    /// - Throws: `goalNotReached`.
    public func expectNoChange(for duration: Duration = .milliseconds(500)) async throws {
        let leader = try await leader()
        guard let before = membership(of: leader) else { return }
        try await sleep(for: duration)
        guard let after = membership(of: leader), after.index > before.index else { return }
        throw LabFailure(
            .goalNotReached, nodes: [leader], index: after.index, section: "6",
            message: """
                the cluster has had the members that it was to have since index \(before.index), and nobody has asked \
                for others. But S\(leader) goes on: it has appended a membership at index \(after.index). \(situation)
                """,
            question: "When is the way over: does the leader compare its members with its goal before the next step?")
    }

    private func notReached(_ goal: Membership, within limit: Duration) -> LabFailure {
        LabFailure(
            .goalNotReached, nodes: leaders, section: "6",
            message: """
                the cluster was to have these members: \(goal.words). They were not in effect, and committed, after \
                \(limit.inSeconds) s. \(situation)
                """,
            question: """
                Which step comes next, and what does it wait for: an entry that must be committed, a learner that \
                lacks entries, somebody else's goal? Does the way end when both the old and the new voters have \
                decided together?
                """)
    }
}

extension ProposalAnswer {
    /// Whether to ask again may help.
    fileprivate var mayChange: Bool {
        switch self {
        case .notLeader, .outdated, .notYet, .lagging: true
        case .notCoherent, .accepted: false
        }
    }

    /// As people say it, after "answered".
    var words: String {
        switch self {
        case .notLeader: "that it doesn't lead"
        case .outdated: "that another membership has come meanwhile"
        case .notYet: "that something must be committed first"
        case .notCoherent: "that these and the last ones could decide without each other"
        case .lagging(let server): "that S\(server) lacks too many entries"
        case .accepted(let index): "that they are in its log at index \(index)"
        }
    }
}
