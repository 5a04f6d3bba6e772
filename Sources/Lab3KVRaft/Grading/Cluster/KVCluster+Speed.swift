import Harness
import Lab2RaftGrading
import LabKit
import LabRPC

// What operations cost.

extension KVCluster {
    /// Has one client append a thousand times, at least three times for each heartbeat interval of 100 ms (MIT's
    /// SpeedHelper).
    /// - Parameter appends: how often instead of that.
    /// - Throws: what `expectCheap` throws.
    public func measureSpeed(appends: Int = 1000) async throws {
        let client = makeClient()
        try await client.put("x", "")
        let expected = (0..<appends).map { " \($0)" }.joined()
        // The strict profile tolerates no slip, and counts the network's time against the solution.
        let isLenient = world.findings.isTolerated(LabFailure(.tooSlow, message: ""))
        try await expectCheap(appends, within: .seconds(Double(appends) / 30), besidesTravel: isLenient) {
            for number in 0..<appends { try await client.append("x", " \(number)") }
        }
        try await client.expect(expected, at: "x")
    }

    /// Operations that are done one after the other, while nothing goes wrong, may take only so long and so many RPCs.
    /// - Parameters:
    ///   - operations: how many there are.
    ///   - limit: how long all may take.
    ///   - body: does them.
    /// - Throws: `tooSlow`, `tooManyRPCs` or `tooFewRPCs`.
    public func expectCheap(_ operations: Int, within limit: Duration, _ body: () async throws -> Void) async throws {
        try await expectCheap(operations, within: limit, besidesTravel: false, body)
    }

    /// - Parameter besidesTravel: whether the time that messages travel is added to the limit. MIT's limits are for a
    ///   network that takes no time, whereas on the slowest one here an operation travels for twenty milliseconds.
    package func expectCheap(
        _ operations: Int, within limit: Duration, besidesTravel: Bool, _ body: () async throws -> Void
    ) async throws {
        let rate = (Double(operations) / (limit / .seconds(1))).rounded()
        world.enforces(rate, "operations a second", .tooSlow, citing: Rubric.speed)
        let (start, before) = (world.now, world.network.traffic)
        try await body()
        let (duration, latency) = (world.now - start, world.faults.latency)
        // Each operation takes a round trip from the clerk to the leader, and one from there to a follower.
        let travel = besidesTravel ? (latency.lowerBound + latency.upperBound) * 2 * operations : .zero
        if duration > limit + travel {
            let allowance = besidesTravel ? ", and \(travel.inSeconds) more for the travel of their messages" : ""
            try world.report(
                LabFailure(
                    .tooSlow, section: "8",
                    message: """
                        \(operations) operations one after the other took \(duration.inSeconds) s; \
                        \(limit.inSeconds) are allowed\(allowance).
                        """,
                    question: """
                        Does start() wait for the next heartbeat until it sends, does the server poll for what was \
                        applied, or does a snapshot make clients wait?
                        """
                ).citing(Rubric.speed))
        }
        try expectFewRPCs(for: operations, in: duration, since: before)
    }

    private func expectFewRPCs(for operations: Int, in duration: Duration, since before: Traffic) throws {
        // For each operation the client's request and one to each follower, and half as many to spare.
        world.enforces(Double(size) * 1.5, "RPCs", .tooManyRPCs)
        let bound = operations * size * 3 / 2 + Int(duration / .milliseconds(100) + 1) * (size - 1)
        let count = world.network.traffic.calls - before.calls
        // The shared check has the words for a failure, but would declare this run's figure as a bound.
        guard !(operations...bound).contains(count) else { return }
        try servers.expectRPCs(
            count, within: operations...bound, to: "do \(operations) operations", since: before,
            question: """
                Does the clerk ask one server at a time, first the one that answered last? And do followers learn of a \
                commit with the next entries or the next heartbeat, not in a message of its own?
                """)
    }

    /// How many requests these clients have sent so far.
    package func requests(by clients: [KVClient<Clerk>]) -> Int {
        let calls = world.network.traffic.callsMade
        return clients.map(\.machineNumber).filter(calls.indices.contains).reduce(0) { $0 + calls[$1] }
    }
}
