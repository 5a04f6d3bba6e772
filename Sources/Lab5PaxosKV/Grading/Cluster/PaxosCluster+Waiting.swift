import Harness

extension PaxosCluster {
    /// How much longer a test waits for what is late, to tell a slow solution from one that is stuck.
    private static var grace: Duration { .seconds(10) }

    /// Waits until something has happened, without judging.
    /// - Returns: whether it happened in time.
    @discardableResult
    package func wait(roundTrips: Double, until hasHappened: () -> Bool) async throws -> Bool {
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
        let requirement = roundTrips >= 100 ? "5A.20" : nil
        world.enforces(min(roundTrips, 100), "round trips", .tooSlow, citing: requirement)
        world.enforces(Self.grace, .noDecision)
        return requirement
    }

    /// Waits for something that is overdue, and reports it as slow if it still happens.
    /// - Parameters:
    ///   - requirement: what a delay cites.
    ///   - hasHappened: whether it has happened by now.
    ///   - failure: describes the present situation as a failure of a kind.
    /// - Throws: `noDecision` if it does not happen.
    func awaitOverdue(
        citing requirement: String?, until hasHappened: () -> Bool, _ failure: (LabFailure.Kind) -> LabFailure
    ) async throws {
        let due = world.now
        var (slow, stuck) = (failure(.tooSlow), failure(.noDecision))
        (slow.lastEvent, stuck.lastEvent) = (due, due)
        guard try await wait(roundTrips: Self.grace / roundTrip, until: hasHappened) else {
            stuck.message += " It did not happen in the next \(Self.grace.inSeconds) s either."
            throw stuck
        }
        if world.now > due { slow.message += " It took \((world.now - due).inSeconds) s more." }
        try world.report(slow.citing(requirement))
    }
}
