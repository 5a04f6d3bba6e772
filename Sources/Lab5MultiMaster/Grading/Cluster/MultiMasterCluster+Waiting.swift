import Harness

extension MultiMasterCluster {
    /// How much longer a test waits for what is late, to tell a slow solution from one that is stuck.
    private static var grace: Duration { .seconds(10) }

    /// What the test was waiting for when its time was up.
    package var whatWasWaitedFor: LabFailure? {
        awaited.map { awaited in
            LabFailure(
                .init(rawValue: "timeLimit"), since: awaited.since, section: "rule 9",
                message:
                    "the time of the test is up, and since \(awaited.since) it has waited until \(awaited.fact()).",
                question: "How long does a replica wait for a silent one, and before it finishes an open slot?")
        }
    }

    /// Waits until something has happened, without judging.
    /// - Returns: whether it happened in time.
    func wait(roundTrips: Double, until hasHappened: () -> Bool) async throws -> Bool {
        let end = world.now + roundTrip * roundTrips
        while !hasHappened() {
            guard world.now < end else { return false }
            try await world.sleep(for: .microseconds(500))
        }
        return true
    }

    /// Declares the bound of a wait.
    /// - Returns: the requirement that a delay breaks; nil for the one that is about this test.
    func enforce(roundTrips: Double) -> String? {
        // Of the generous bounds the requirement states the shortest.
        let requirement = roundTrips >= 30 ? "5B.26" : nil
        world.enforces(min(roundTrips, 30), "round trips", .tooSlow, citing: requirement)
        world.enforces(Self.grace, .notSettled)
        return requirement
    }

    /// Waits for something that is overdue, and reports it as slow if it still happens.
    /// - Parameters:
    ///   - requirement: what a delay cites.
    ///   - hasHappened: whether it has happened by now.
    ///   - failure: describes the present situation as a failure of a kind.
    /// - Throws: `notSettled` if it does not happen.
    func awaitOverdue(
        citing requirement: String?, until hasHappened: () -> Bool, _ failure: (LabFailure.Kind) -> LabFailure
    ) async throws {
        let due = world.now
        var (slow, stuck) = (failure(.tooSlow), failure(.notSettled))
        (slow.lastEvent, stuck.lastEvent) = (due, due)
        guard try await wait(roundTrips: Self.grace / roundTrip, until: hasHappened) else {
            stuck.message += " It did not happen in the next \(Self.grace.inSeconds) s either."
            throw stuck
        }
        if world.now > due { slow.message += " It took \((world.now - due).inSeconds) s more." }
        try world.report(slow.citing(requirement))
    }
}
