import Harness
import LabKit

// What scenarios expect.

extension PaxosCluster {
    /// Waits until something has happened.
    /// - Parameters:
    ///   - fact: what that is, in words: "S0 asks for its value to be accepted".
    ///   - roundTrips: how long it may take.
    /// - Throws: `tooSlow` if it happens late, and `noDecision` if it doesn't happen.
    public func until(_ fact: String, within roundTrips: Double = 100, _ hasHappened: () -> Bool) async throws {
        let requirement = enforce(roundTrips: roundTrips)
        if try await wait(roundTrips: roundTrips, until: hasHappened) { return }
        try await awaitOverdue(citing: requirement, until: hasHappened) { kind in
            LabFailure(
                kind, section: "2.2",
                message: "in \(roundTrips.formatted()) round trips it didn't happen that \(fact).",
                question: """
                    Whom has the proposer asked, who has answered, and what does it do next? A majority is enough; \
                    after a refusal, or silence, it begins again.
                    """)
        }
    }

    /// A proposal must end in time.
    /// - Returns: the value.
    /// - Throws: `tooSlow` or `noDecision`.
    @discardableResult
    public func end(of proposal: Proposal, within roundTrips: Double = 100) async throws -> PaxosValue? {
        let (end, requirement) = (world.now + roundTrip * (roundTrips + 0.01), enforce(roundTrips: roundTrips))
        let isOver = { proposal.isOver }
        if try await wait(roundTrips: roundTrips + 1, until: isOver), proposal.time <= end { return proposal.value }
        try await awaitOverdue(citing: requirement, until: isOver) { kind in
            LabFailure(
                kind, nodes: [proposal.server], section: "2.4",
                message: """
                    S\(proposal.server) was asked about \(proposal.instance.oneLine), and has not returned after \
                    \(roundTrips.formatted()) round trips, though a majority answers it. \
                    \(situation(of: proposal.instance))
                    """,
                question: """
                    How many acceptors does the proposer wait for, how long for one that is silent, and what does it \
                    do when it is refused: with which ballot does it go on, and when?
                    """)
        }
        return proposal.value
    }

    /// A proposal must end in time with this value, or with none if it is nil.
    /// - Throws: `tooSlow`, `noDecision` or `wrongDecision`.
    public func expect(_ proposal: Proposal, _ expected: String?, within roundTrips: Double = 100) async throws {
        let value = try await end(of: proposal, within: roundTrips)?.content
        guard value != expected else { return }
        throw wrongDecision(
            """
            S\(proposal.server) returned \(value.map { "'\($0)'" } ?? "nothing") for \(proposal.instance.oneLine) \
            where \(expected.map { "'\($0)'" } ?? "nothing") can be chosen. \(situation(of: proposal.instance))
            """, nodes: [proposal.server])
    }

    /// A scenario has come to another end than it can.
    /// - Parameters:
    ///   - message: what was returned or told, and why that can't be.
    ///   - nodes: the servers that did it.
    public func wrongDecision(_ message: String, nodes: [Int] = []) -> LabFailure {
        LabFailure(
            .wrongDecision, nodes: nodes, section: "2.2", message: message,
            question: """
                A proposer may propose what it likes only if a majority, having promised its ballot, has told no vote; \
                else the value of the vote with the largest ballot.
                """)
    }

    /// What all acceptors know of an instance, in words.
    public func situation(of instance: Instance) -> String {
        let parts = (0..<size).map { server in
            guard let state = inspect(server, instance) else { return "S\(server) is down" }
            let vote = state.vote.map { "accepted '\($0.value.content)' in \($0.ballot.oneLine)" } ?? "accepted nothing"
            return "S\(server) promised \(state.promised.oneLine) and \(vote)"
        }
        return parts.joined(separator: "; ") + "."
    }

    /// Acceptors must have answered so.
    /// - Parameters:
    ///   - granted: whether each took part.
    ///   - expected: whether each should have.
    /// - Throws: `brokenPromise` if one took part that should have refused, and otherwise `wrongReply`.
    public func expectGrants(_ granted: [Bool], _ expected: [Bool], of instance: Instance) throws {
        guard granted != expected else { return }
        throw LabFailure(
            zip(granted, expected).contains { $0 && !$1 } ? .brokenPromise : .wrongReply, section: "2.2",
            message: """
                acceptors were asked to take part in a ballot of \(instance.oneLine); they said \(words(granted)), and \
                it should be \(words(expected)). \(situation(of: instance))
                """,
            question: "An acceptor takes part in every ballot that isn't smaller than the largest it has promised.")
    }

    private func words(_ answers: [Bool]) -> String { answers.map { $0 ? "yes" : "no" }.joined(separator: ", ") }
}
