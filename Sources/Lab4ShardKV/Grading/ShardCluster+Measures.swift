import Experiments
import Harness
import Lab3KVRaftGrading
import Simulation

// The metrics of a sharded service for `labs compare`, on a reliable network with a round trip of 10 ms.

extension ShardCluster: MeasuredCluster {
    package static var measuredSetups: [Setup] { [Setup(groups: 2, servers: 3, isTimed: true)] }

    private static var migration: String { "a group joins and serves its shards" }
    private static var departure: String { "it leaves, and the other serves them again" }

    package static var yardstick: Yardstick {
        let file = "Sources/Lab4ShardKV/Reference/ShardKV.swift"
        return Yardstick(
            subject: "A sharded store, 3 servers a group, 10 ms a round trip",
            figures: ServiceFigures.all + [
                .init(migration, "ms", grain: 100), .init(departure, "ms", grain: 100),
            ],
            reasons: ServiceFigures.reasons + [
                .init(
                    [migration], and: [departure],
                    """
                    Shards move late, or one at a time. Poll for the next configuration every 50 to 100 ms, and move \
                    all shards concurrently.
                    """,
                    section: "8", file: file),
                .init(
                    [departure],
                    """
                    A group that leaves is slow to hand over its shards. It should move them as a remaining group does.
                    """,
                    section: "8", file: file),
            ])
    }

    package func measure(with meter: Meter) async throws {
        world.setLatency(.milliseconds(5) ... .milliseconds(5))
        // End the seed's fault profile.
        world.endFaults(among: machines(of: groupNumbers) + master.servers.numbers)
        try await join(groupNumbers[0])
        try await measureService(meter, in: world, client: makeClient, restart: restartAll)
        let client = makeClient()
        _ = try await fill(by: client)
        meter.note(try await time { try await join(groupNumbers[1]) }, as: Self.migration)
        meter.note(try await time { try await leave(groupNumbers[1]) }, as: Self.departure)
    }

    /// Measures the time from the shard master's acceptance of a change until all keys can be read.
    private func time(of change: () async throws -> Void) async throws -> Duration {
        try await change()
        let start = world.now
        let latest = master.latestNumber
        // Wait for every group to apply the change, or the old owners would answer the reads before any shard moves.
        try await world.wait(within: .seconds(30), lookingEvery: .milliseconds(1)) {
            groupNumbers.allSatisfy { reached(by: $0) >= latest }
        }
        let clients = (0..<10).map { _ in makeClient() }
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            for (key, client) in clients.enumerated() { tasks.addTask { try await client.get("\(key)") } }
            try await tasks.waitForAll()
        }
        return world.now - start
    }
}
