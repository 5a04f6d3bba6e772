import Harness

extension MultiMasterCluster {
    /// How much longer a test waits after a deadline, to distinguish a slow solution from a stuck one.
    static var grace: Duration { .seconds(10) }

    /// The failure to report at the time limit. It names the event that the test was waiting for.
    package var timeLimitFailure: LabFailure? {
        awaited.map { awaited in
            LabFailure(
                .init(rawValue: "timeLimit"), since: awaited.since, section: "step 4",
                message:
                    """
                    the test reached its time limit. Since \(awaited.since) it had been waiting until \
                    \(awaited.fact()).
                    """,
                question: """
                    Is the replica's timeout about four round trips? Does it start to finish an open slot soon after \
                    that?
                    """)
        }
    }

    /// Waits until a condition holds, without reporting a failure.
    /// - Returns: whether it happened in time.
    func wait(roundTrips: Double, until hasHappened: () -> Bool) async throws -> Bool {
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
        // All limits of 30 round trips or more share one requirement, which states only the shortest.
        let requirement = roundTrips >= 30 ? "5B.26" : nil
        world.enforces(min(roundTrips, 30), "round trips", .tooSlow, citing: requirement)
        world.enforces(Self.grace, .notSettled)
        return requirement
    }

    /// Waits for something that is overdue, and reports it as slow if it still happens.
    /// - Parameters:
    ///   - requirement: the requirement that a delay violates.
    ///   - hasHappened: whether it has happened by now.
    ///   - failure: creates a failure of the given kind that describes the current state.
    /// - Throws: `notSettled` if it does not happen.
    func awaitOverdue(
        citing requirement: String?, until hasHappened: () -> Bool, _ failure: (LabFailure.Kind) -> LabFailure
    ) async throws {
        let due = world.now
        var slow = failure(.tooSlow)
        var stuck = failure(.notSettled)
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
