import Harness
import LabKit

// Membership changes in scenarios.

extension MemberCluster {
    /// Proposes a membership to a server, as the replacement for the one that it currently uses.
    /// - Returns: the server's answer, or `notLeader` if it is not running.
    public func propose(_ membership: Membership, at leader: Int) -> ProposalAnswer {
        servers.group.check([leader] + membership.servers)
        guard let index = self.membership(of: leader)?.index else { return .notLeader }
        return propose(membership, at: leader, after: index)
    }

    /// Proposes a membership to a server.
    /// - Parameter index: the log index of the membership to replace.
    public func propose(_ membership: Membership, at leader: Int, after index: Int) -> ProposalAnswer {
        let didReturn = world.recordCall("propose(\(membership.words), after: \(index))", on: leader)
        let answer = look(at: leader) { $0.propose(membership, after: index) }
        didReturn?(answer.map { "\($0)" })
        servers.didAsk(leader)
        rules.look(at: leader)
        if case .accepted(let index) = answer { lastProposed = index }
        // A server that lost power during the call never returns its answer.
        return servers.isRunning(leader) ? answer ?? .notLeader : .notLeader
    }

    /// Proposes a membership and checks that the server immediately gives the expected answer.
    /// - Parameter reason: why that answer is correct. It follows "because" in the report.
    /// - Throws: `wrongProposalAnswer`, `changeOverwritten`, `lagMisjudged` or `wrongRefusalReason`.
    public func expect(
        _ expected: ProposalAnswer, to membership: Membership, at leader: Int, after index: Int? = nil,
        for reason: String
    ) throws {
        guard let index = index ?? self.membership(of: leader)?.index else { return }
        let isOutdated = index != self.membership(of: leader)?.index
        let answer = propose(membership, at: leader, after: index)
        if case .lagging = expected { world.enforces(100, "entries", .lagMisjudged) }
        guard answer != expected else { return }
        if answer == .notLeader { try expectStillLeader(leader) }
        let kind = harm(of: answer, insteadOf: expected, at: leader, isOutdated: isOutdated)
        let failure = wrongAnswer(answer, expected.words, kind: kind, to: membership, at: leader, for: reason)
        guard kind.severity.isSlip else { throw failure }
        // The rest of the scenario assumes that the members are still the old ones.
        if case .accepted = answer { throw world.endScenario(with: failure) }
        try world.report(failure)
    }

    /// Classifies a wrong answer to a proposal. Unsafe changes are reported separately, by the membership invariants.
    private func harm(
        of answer: ProposalAnswer, insteadOf expected: ProposalAnswer, at leader: Int, isOutdated: Bool
    ) -> LabFailure.Kind {
        switch (answer, expected) {
        case (.accepted, .outdated) where isOutdated: .changeOverwritten
        case (.accepted, .lagging): .lagMisjudged
        // Wrongly waiting for a learner is minor, because it will catch up. Waiting for an existing voter is not: one
        // that is down would block every change for ever.
        case (.lagging(let server), .accepted) where membership(of: leader)?.membership.voters.contains(server) != true:
            .lagMisjudged
        case (.accepted, _), (_, .accepted): .wrongProposalAnswer
        default: .wrongRefusalReason
        }
    }

    /// Checks that the leader refuses a membership that is not coherent with its last one.
    /// - Throws: `wrongProposalAnswer` or `wrongRefusalReason`.
    package func expectIncoherent(_ membership: Membership, at leader: Int) throws {
        try expect(
            .notCoherent, to: membership, at: leader,
            for: "a quorum of the proposed voters and a quorum of the current voters can be disjoint")
    }

    func wrongAnswer(
        _ answer: ProposalAnswer, _ expected: String, kind: LabFailure.Kind = .wrongProposalAnswer,
        to membership: Membership, at leader: Int, for reason: String
    ) -> LabFailure {
        LabFailure(
            kind, nodes: [leader], term: servers.status(of: leader)?.term, section: "6",
            message: """
                S\(leader) received a proposal for this membership: \(membership.words). It answered \(answer.words). \
                It should have answered \(expected), because \(reason). \(situation)
                """,
            question: """
                Does propose test its conditions in the order of the cases of ProposalAnswer? Does each test use the \
                last membership in the leader's log, and the current progress of each server?
                """)
    }

    /// Repeats a proposal until the leader accepts it, which it must do once the last membership is committed and all
    /// new voters have caught up.
    /// - Returns: the leader and the index of the new entry.
    /// - Throws: `wrongProposalAnswer`.
    @discardableResult
    public func accept(
        _ membership: Membership, within limit: Duration = .seconds(5)
    ) async throws -> (leader: Int, index: Int) {
        world.enforces(min(limit, .seconds(2)), .wrongProposalAnswer)
        var leader = try await leader(within: limit)
        var answer = ProposalAnswer.notYet
        try await world.wait(within: limit, lookingEvery: .milliseconds(5)) {
            leader = leaders.first ?? leader
            answer = propose(membership, at: leader)
            return !answer.mayChange
        }
        guard case .accepted(let index) = answer, self.membership(of: leader)?.index == index else {
            let reason: String =
                answer.mayChange
                ? "the test repeated the proposal for \(limit.inMilliseconds) ms, the limit for accepting it"
                : "the change is allowed"
            throw wrongAnswer(
                answer, "that it appended the membership and now uses it", to: membership, at: leader, for: reason)
        }
        return (leader, index)
    }

    /// Proposes a membership and waits until it is committed, even if the leader changes.
    /// - Throws: `wrongProposalAnswer` or `goalNotReached`.
    public func commit(_ membership: Membership, within limit: Duration = .seconds(10)) async throws {
        servers.group.check(membership.servers)
        world.enforces(.seconds(2), .goalNotReached)
        waiting = (membership, world.now)
        defer { waiting = nil }
        let end = world.now + limit
        while world.now < end {
            let (leader, index) = try await accept(membership, within: limit)
            // If a newer leader has removed the entry, propose it again. If that leader has kept the entry, it commits
            // it together with an entry of its own term.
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

    /// Moves the cluster to any membership by calling `change(to:)` on each successive leader.
    /// - Parameter leader: a leader that already has this goal. It is not asked again during its term.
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

    /// Calls `change(to:)` on a server and returns immediately.
    public func change(to goal: Membership, at leader: Int) {
        guard servers.group.has(leader) else { return }
        servers.group.check(goal.servers)
        lastProposed = nil
        rules.server(leader, wasGivenGoalOf: goal.servers)
        let didReturn = world.recordCall("change(to: \(goal.words))", on: leader)
        _ = look(at: leader) { $0.change(to: goal) }
        didReturn?(nil)
        servers.didAsk(leader)
        rules.look(at: leader)
    }

    /// Checks that the leader appends no further membership after it has reached its goal.
    /// - Throws: `goalNotReached`.
    package func expectNoChange(for duration: Duration = .milliseconds(500)) async throws {
        let leader = try await leader()
        guard let before = membership(of: leader) else { return }
        try await sleep(for: duration)
        guard let after = membership(of: leader), after.index > before.index else { return }
        throw LabFailure(
            .goalNotReached, nodes: [leader], index: after.index, section: "6",
            message: """
                the cluster reached the requested membership at index \(before.index), and no other change was \
                requested. S\(leader) still appended another membership at index \(after.index). \(situation)
                """,
            question: "Before each step, does the leader check whether its last membership already equals the goal?")
    }

    private func notReached(_ goal: Membership, within limit: Duration) -> LabFailure {
        LabFailure(
            .goalNotReached, nodes: leaders, section: "6",
            message: """
                the test requested this membership: \(goal.words). It was not committed after \(limit.inSeconds) s. \
                \(situation)
                """,
            question: """
                What is the next step waiting for: a commit, a learner that lacks entries, or an older goal? After \
                the joint configuration is committed, does the leader go on to the new voters alone?
                """)
    }
}

extension ProposalAnswer {
    /// Whether a retry could get a different answer.
    fileprivate var mayChange: Bool {
        switch self {
        case .notLeader, .outdated, .notYet, .lagging: true
        case .notCoherent, .accepted: false
        }
    }

    /// The answer in words, to follow "answered".
    var words: String {
        switch self {
        case .notLeader: "that it is not the leader"
        case .outdated: "that the proposal is outdated"
        case .notYet: "that an earlier entry must be committed first"
        case .notCoherent: "that the change is not coherent"
        case .lagging(let server): "that S\(server) lacks too many entries"
        case .accepted(let index): "that it appended the membership at index \(index)"
        }
    }
}
