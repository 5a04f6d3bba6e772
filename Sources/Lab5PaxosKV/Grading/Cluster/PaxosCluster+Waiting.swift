import Harness

extension PaxosCluster {
    /// How much longer a test waits after a deadline, to distinguish a slow solution from a stuck one.
    private static var grace: Duration { .seconds(10) }

    /// Waits until a condition holds, without reporting a failure.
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

    /// Declares the time limit that a wait enforces.
    /// - Returns: the number of the requirement to cite if the limit is exceeded, or nil to cite the one that the
    ///   rubric lists for the current test.
    func enforce(roundTrips: Double) -> String? {
        // All limits of 100 round trips or more share one requirement, which states only the shortest.
        let requirement = roundTrips >= 100 ? "5A.20" : nil
        world.enforces(min(roundTrips, 100), "round trips", .tooSlow, citing: requirement)
        world.enforces(Self.grace, .noDecision)
        return requirement
    }

    /// Waits for something that is overdue, and reports it as slow if it still happens.
    /// - Parameters:
    ///   - requirement: the requirement that a delay violates.
    ///   - hasHappened: whether it has happened by now.
    ///   - failure: creates a failure of the given kind that describes the current state.
    /// - Throws: `noDecision` if it does not happen.
    func awaitOverdue(
        citing requirement: String?, until hasHappened: () -> Bool, _ failure: (LabFailure.Kind) -> LabFailure
    ) async throws {
        let due = world.now
        var slow = failure(.tooSlow)
        var stuck = failure(.noDecision)
        slow.lastEvent = due
        stuck.lastEvent = due
        guard try await wait(roundTrips: Self.grace / roundTrip, until: hasHappened) else {
            stuck.message += " It did not happen in the next \(Self.grace.inSeconds) s either."
            throw stuck
        }
        if world.now > due { slow.message += " It took \((world.now - due).inSeconds) s more." }
        try world.report(slow.citing(requirement))
    }
}
