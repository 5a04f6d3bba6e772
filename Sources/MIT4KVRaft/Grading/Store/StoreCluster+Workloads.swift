import Harness
import Lab2RaftGrading
import MIT2KVServerGrading
import MITKit
import Simulation

extension StoreCluster {
    /// Runs MIT's `GenericTest`: three rounds in which new clients race to put, and read after each put.
    /// - Parameters:
    ///   - count: the number of clients.
    ///   - crashes: whether all servers crash and restart after each round.
    ///   - partitions: whether the servers are partitioned at random while the clients work.
    ///   - randomKeys: whether the clients use a hundred keys instead of one.
    /// - Throws: the first failure.
    public func runRounds(
        clients count: Int, crashes: Bool = false, partitions: Bool = false, randomKeys: Bool = false
    ) async throws {
        try world.require("clients", count, atLeast: 1)
        let reader = makeClient()
        let keys = randomKeys ? numberedKeys(100) : ["k"]
        let duration = Duration.seconds(partitions ? 3 : 1)
        var counts = PutCounts()
        for _ in 0..<3 {
            async let faults: Void = partitions ? partition(until: world.now + duration) : ()
            // Pause between operations to save real time. Overlap exposes bugs, and sheer volume does not.
            counts += try await clients.racePuts(
                clients: count, keys: keys, for: duration, pause: duration * count / 15)
            try await faults
            if !randomKeys { try await reader.expectVersion(of: "k", after: counts) }
            if crashes {
                for server in 0..<servers.size { servers.crash(server) }
                try await world.sleep(for: servers.electionTimeout)
                servers.startAll()
            }
            try expectSizes()
        }
    }

    /// After a second, partitions the servers again and again. At the end, heals the network and waits for an election.
    private func partition(until end: VirtualTime) async throws {
        try await world.sleep(for: .seconds(1))
        while world.now < end {
            servers.partitionAtRandom()
            try await world.sleep(for: servers.electionTimeout + .milliseconds(world.random(below: 200)))
        }
        servers.heal()
        try await world.sleep(for: servers.electionTimeout)
    }

    /// Runs MIT's speed test: one client makes a thousand puts, at least three in each heartbeat interval of 100 ms.
    /// - Throws: `wrongValue`, `needlessRetry` or `tooSlow`.
    package func measureSpeed() async throws {
        let client = makeClient()
        let rate = 30
        world.enforces(rate, "operations a second", .tooSlow, citing: Rubric.storeSpeed)
        // After this, there is a leader, and the clerk knows it.
        try await client.get("x")
        let start = world.now
        var puts = 0
        // A slow solution stops early, so that it gets a report on its speed instead of on the test's time limit.
        while puts < 1000, world.now - start < .seconds(60) {
            let version = puts
            puts += 1
            // Only `maybe` is handled here. The linearizability check catches a wrongly refused put.
            guard try await client.put("k", "\(version)", version: version) == .maybe else { continue }
            throw world.endScenario(
                with: LabFailure(
                    .needlessRetry, nodes: [client.machineNumber], section: "8",
                    message: """
                        C\(client.number)'s put with version \(version) returned maybe, although no message was lost \
                        and no other client writes.
                        """,
                    question: """
                        Does the clerk return ok whenever a server says ok? Does it resend a put before the leader \
                        has had time to reply?
                        """))
        }
        try servers.expectSpeed(
            of: puts, taking: world.now - start, within: .seconds(puts) / rate,
            excludingLatency: servers.excusesLatency,
            citing: Rubric.storeSpeed)
        try await client.expect("\(puts - 1)", version: puts, at: "k")
    }
}
