import Harness
import LabKit
import Simulation

// Latency checks.

extension CurpCluster {
    /// Checks that `body` finishes within the given number of round trips.
    /// - Parameters:
    ///   - most: the number of round trips allowed.
    ///   - reason: why that is enough. It follows "because" in the report.
    /// - Throws: `tooSlow`.
    public func expect(roundTrips most: Int, since reason: String, _ body: () async throws -> Void) async throws {
        let start = world.now
        let term = newestTerm
        try await body()
        guard let failure = slowness(world.now - start, roundTrips: most, since: reason) else { return }
        // The rest of the scenario assumes the same leader.
        guard newestTerm == term else { throw world.endScenario(with: failure) }
        try world.report(failure)
    }

    /// Checks that a background operation finishes within the given number of round trips. A limit of 1,000 or more
    /// only checks that it finishes.
    /// - Throws: `tooSlow`, `unanswered`, or the operation's own failure.
    public func expect(_ attempt: Attempt, roundTrips most: Int, since reason: String) async throws {
        let grace = Duration.seconds(10)
        world.enforces(grace, .unanswered)
        try await wait(for: attempt, within: .seconds(2))
        if most >= 1000 {
            guard exceeds(duration(of: attempt), roundTrips: most) else { return }
        } else {
            guard slowness(duration(of: attempt), roundTrips: most, since: reason) != nil else { return }
            if try await wait(for: attempt, within: grace) {
                let failure = slowness(duration(of: attempt), roundTrips: most, since: reason, nodes: [attempt.client])
                if let failure { try world.report(failure) }
                return
            }
        }
        throw LabFailure(
            .unanswered, nodes: [attempt.client], since: attempt.start, section: "3.2",
            message: """
                \(world.names[attempt.client]) had no result for its command after \(duration(of: attempt).inSeconds) \
                s, although \(reason). \(situation)
                """,
            question: """
                If too few witnesses accept a command, does the clerk get the result with Sync? Does it retry after a \
                timeout?
                """)
    }

    /// Checks that a command completes in one round trip while the test prevents the leader from committing.
    /// - Throws: `tooSlow`, or `noFastPath` if only another leader completes it.
    package func expectFastPath(since reason: String, _ body: () async throws -> Void) async throws {
        // Leftover records may conflict with the command, so `noFastPath` applies only if all records were empty.
        let start = world.now
        let term = newestTerm
        let wasQuiet = isQuiet
        try await expect(roundTrips: 1, since: reason) {
            try await body()
            guard wasQuiet, newestTerm != term, exceeds(world.now - start, roundTrips: 1) else { return }
            throw LabFailure(
                .noFastPath, since: start, section: "3.2",
                message: """
                    a command did not complete while its leader could not commit, although \(reason) and every member \
                    was reachable. It completed only after an election, \((world.now - start).inMilliseconds) ms \
                    later. \(situation)
                    """,
                question: """
                    Does the leader return a result before the command is committed? Do the witnesses accept the \
                    command? Does the clerk return as soon as it has a superquorum?
                    """)
        }
    }

    /// Checks that a command completes once it has reached a superquorum, although the leader cannot commit it.
    /// - Throws: `tooSlow`.
    func expectEnoughRecords(for attempt: Attempt, at key: String) async throws {
        let holders = (0..<size).filter { inspect($0)?.commands.contains { $0.key == key } == true }
        let enough = superquorum(of: size)
        if !attempt.isOver { try await wait(for: attempt, within: .seconds(2)) }
        world.enforces(enough, "records", .tooSlow)
        guard exceeds(duration(of: attempt), roundTrips: size) else { return }
        let failure = LabFailure(
            .tooSlow, nodes: [attempt.client], since: attempt.start, section: "3.2",
            message: """
                \(holders.count) of \(size) servers had recorded \(world.names[attempt.client])'s command \
                (\(holders.isEmpty ? "none" : servers.names(holders))), and \(enough) of \(size) are enough, the \
                leader included. The test let the command reach \(enough) servers and held back the leader's log. The \
                client did not return in time: it \(attempt.isOver ? "took" : "was still waiting after") \
                \(duration(of: attempt).inMilliseconds) ms.
                """,
            question: holders.count < enough
                ? "Is the command sent to all members at once, and why did one that received it not record it?"
                : """
                How many records does the clerk wait for? Of n servers, n / 4 may be silent, rounded down. Does it \
                count the leader's own record?
                """)
        // By now the followers may have elected another leader.
        throw world.endScenario(with: failure)
    }

    /// A failure if the duration exceeds the given number of round trips; otherwise nil.
    /// - Parameter requirement: the requirement to cite. The default is the fast-path requirement if the limit is one
    ///   round trip, and the slow-path requirement otherwise.
    func slowness(
        _ duration: Duration, roundTrips most: Int, since reason: String, nodes: [Int] = [],
        citing requirement: String? = nil
    ) -> LabFailure? {
        let requirement = requirement ?? (most == 1 ? "8A.4" : "8A.11")
        world.enforces(most, most == 1 ? "round trip" : "round trips", .tooSlow, citing: requirement)
        guard exceeds(duration, roundTrips: most) else { return nil }
        return LabFailure(
            .tooSlow, nodes: nodes, section: "3.2",
            message: """
                a command took \((duration / (latency * 2)).formatted(.number.precision(.fractionLength(1)))) round \
                trips; \(most == 1 ? "one is" : "\(most) are") enough, because \(reason). \(situation)
                """,
            question: """
                Does the clerk send to the leader and all witnesses at the same time? Does it return as soon as it \
                has a superquorum? Does it start the slow path without waiting for silent witnesses?
                """
        ).citing(requirement)
    }

    /// Whether Raft itself needs more than a round trip to commit an entry. That violates a requirement of Lab 2.
    func isRaftSlow(at leader: Int) async throws -> Bool {
        var late = 0
        for _ in 0..<5 {
            guard let entry = servers.submit("", to: leader), entry.isLeader else { return false }
            try await sleep(for: latency * 2.8)
            if servers.inspect(leader)?.commitIndex ?? 0 < entry.index { late += 1 }
        }
        // Allow two late entries, which may have waited for the reply to a heartbeat.
        return late > 2
    }

    /// Allows a margin of 0.4 round trips, because waiting for one more message adds at least half a round trip.
    private func exceeds(_ duration: Duration, roundTrips most: Int) -> Bool {
        duration / (latency * 2) > Double(most) + 0.4
    }

    private func duration(of attempt: Attempt) -> Duration { (attempt.end ?? world.now) - attempt.start }

    private var newestTerm: Int { (0..<size).compactMap { servers.status(of: $0)?.term }.max() ?? 0 }

    /// - Returns: whether the attempt is over.
    /// - Throws: the attempt's own failure.
    @discardableResult
    private func wait(for attempt: Attempt, within limit: Duration) async throws -> Bool {
        try await world.wait(within: limit, lookingEvery: .milliseconds(1)) {
            if let failure = attempt.failure { throw failure }
            return attempt.isOver
        }
    }
}
