import Harness
import LabKit

// Assertions for scenarios.

extension PaxosCluster {
    /// Waits until a condition holds.
    /// - Parameters:
    ///   - fact: the condition as a clause, such as "S0 sends Accept for its value".
    ///   - roundTrips: the time limit.
    /// - Throws: `tooSlow` if the condition holds late, and `noDecision` if it never holds.
    public func until(_ fact: String, within roundTrips: Double = 100, _ hasHappened: () -> Bool) async throws {
        let requirement = enforce(roundTrips: roundTrips)
        if try await wait(roundTrips: roundTrips, until: hasHappened) { return }
        try await awaitOverdue(citing: requirement, until: hasHappened) { kind in
            LabFailure(
                kind, section: "2.2",
                message: """
                    the test waited \(roundTrips.formatted()) round trips for this event, which did not occur: \
                    \(fact).
                    """,
                question: """
                    Does the proposer send to all acceptors, and continue as soon as a majority has replied? Does it \
                    start a new attempt after a refusal or a timeout?
                    """)
        }
    }

    /// Waits for a proposal or read to return within a time limit.
    /// - Returns: the value that the server returned.
    /// - Throws: `tooSlow` or `noDecision`.
    @discardableResult
    public func end(of proposal: Proposal, within roundTrips: Double = 100) async throws -> PaxosValue? {
        let end = world.now + roundTrip * (roundTrips + 0.01)
        let requirement = enforce(roundTrips: roundTrips)
        let isOver = { proposal.isOver }
        if try await wait(roundTrips: roundTrips + 1, until: isOver), proposal.time <= end { return proposal.value }
        try await awaitOverdue(citing: requirement, until: isOver) { kind in
            LabFailure(
                kind, nodes: [proposal.server], section: "2.4",
                message: """
                    S\(proposal.server) has not returned from a proposal or read of \(proposal.instance.oneLine) after \
                    \(roundTrips.formatted()) round trips, although it can reach a majority. \
                    \(situation(of: proposal.instance))
                    """,
                question: """
                    Does the proposer wait only for a majority, and use a timeout for the other acceptors? After a \
                    refusal, does it retry soon with a larger ballot?
                    """
            ).about([proposal.instance.oneLine])
        }
        return proposal.value
    }

    /// Checks that a proposal or read returns the expected value, which may be nil, within a time limit.
    /// - Throws: `tooSlow`, `noDecision` or `wrongDecision`; `wrongReply` if acceptors refused to set up the scenario.
    public func expect(_ proposal: Proposal, _ expected: String?, within roundTrips: Double = 100) async throws {
        let value = try await end(of: proposal, within: roundTrips)?.content
        guard value != expected else { return }
        // If an acceptor refused the test's own Accept, Paxos allows another result, so report the refusal instead.
        if let acceptor = refusedScripts[proposal.instance] {
            throw LabFailure(
                .wrongReply, section: "2.2",
                message: """
                    S\(acceptor) refused the test's Accept for \(proposal.instance.oneLine), so the scenario did not \
                    reach its expected result. \(situation(of: proposal.instance))
                    """,
                question: """
                    Does the acceptor accept every ballot that is not below its promise for this key, even if it \
                    missed that ballot's Prepare?
                    """
            ).about([proposal.instance.oneLine])
        }
        throw wrongDecision(
            """
            S\(proposal.server) returned \(value.map { "'\($0)'" } ?? "nothing") for \(proposal.instance.oneLine), but \
            the only correct result is \(expected.map { "'\($0)'" } ?? "nothing"). \(situation(of: proposal.instance))
            """, nodes: [proposal.server]
        ).about([proposal.instance.oneLine])
    }

    /// Creates the failure for an outcome that Paxos does not allow.
    /// - Parameters:
    ///   - message: what was returned or reported, and why that is wrong.
    ///   - nodes: the servers involved.
    public func wrongDecision(_ message: String, nodes: [Int] = []) -> LabFailure {
        LabFailure(
            .wrongDecision, nodes: nodes, section: "2.2", message: message,
            question: """
                Does the proposer adopt the value of the vote with the largest ballot, and use its own only if a \
                majority of promises report no vote? Does it return only after a majority has accepted?
                """)
    }

    /// Describes every acceptor's state for an instance.
    public func situation(of instance: Instance) -> String {
        let parts = (0..<size).map { server in
            guard let state = inspect(server, instance) else { return "S\(server) is down" }
            let vote = state.vote.map { "accepted '\($0.value.content)' in \($0.ballot.oneLine)" } ?? "accepted nothing"
            return "S\(server) promised \(state.promised.oneLine) and \(vote)"
        }
        return parts.joined(separator: "; ") + "."
    }

    /// Checks which acceptors granted a request.
    /// - Parameters:
    ///   - granted: whether each acceptor granted it.
    ///   - expected: whether each acceptor should have granted it.
    /// - Throws: `wrongReply`. If a grant breaks a promise, an invariant has already reported `brokenPromise`.
    package func expectGrants(_ granted: [Bool], _ expected: [Bool], of instance: Instance) throws {
        guard granted != expected else { return }
        // After a needless refusal, the later replies may be correct for the state that it left.
        if let refusal = needlessRefusals[instance] {
            throw LabFailure(
                .wrongReply, nodes: [refusal.from].filter((0..<size).contains), section: "2.2",
                message: """
                    S\(refusal.from) refused an Accept in ballot \(refusal.ballot.oneLine) for \(instance.oneLine), \
                    although it reported a promise of only \(refusal.promised.oneLine). The test expected the replies \
                    \(words(expected)) to its last request, and got \(words(granted)). \(situation(of: instance))
                    """,
                question: """
                    Does the acceptor accept every ballot that is not below its promise, even if it missed that \
                    ballot's Prepare? Does a refusal report the larger promise?
                    """
            ).about([instance.oneLine])
        }
        throw LabFailure(
            .wrongReply, section: "2.2",
            message: """
                the test asked acceptors to grant a ballot for \(instance.oneLine). They replied \(words(granted)), \
                but the correct replies are \(words(expected)). \(situation(of: instance))
                """,
            question: """
                Does the acceptor grant exactly the ballots that are not below its promise? Does accepting a ballot \
                also raise the promise?
                """
        ).about([instance.oneLine])
    }

    private func words(_ answers: [Bool]) -> String { answers.map { $0 ? "yes" : "no" }.joined(separator: ", ") }
}
