import MIT4KVRaftGrading
import MIT4KVRaftSolution

/// MIT4B: the versioned store on the replicated state machine, without snapshots. These are MIT's tests.
final class StoreTests: LabTestCase {
    /// One client puts and reads one key.
    func testBasic() {
        replicatedStore(KVServer.self, Clerk.self, points: 2) { try await $0.runRounds(clients: 1) }
    }

    /// One client makes a thousand sequential puts on three servers, and must complete at least 30 a second.
    func testSpeed() {
        replicatedStore(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 2) { try await $0.measureSpeed() }
    }

    /// Five clients race to put one key. Its version must match the number of puts that succeeded.
    func testConcurrent() {
        replicatedStore(KVServer.self, Clerk.self, points: 3) { try await $0.runRounds(clients: 5) }
    }

    /// Five clients race over a network that loses messages. A put that took effect must not be reported as refused.
    func testUnreliable() {
        replicatedStore(KVServer.self, Clerk.self, isUnreliable: true, points: 3) { try await $0.runRounds(clients: 5) }
    }

    /// Servers in a minority partition must not answer. The put that waits there must complete after the network heals.
    func testOnePartition() {
        replicatedStore(KVServer.self, Clerk.self, isUnreliable: true, isTimed: true, points: 2) { cluster in
            let world = cluster.world
            let servers = cluster.servers
            let reader = cluster.makeClient()
            let first = try await reader.putAtLeastOnce("1", "13")
            let leader = try await servers.checkOneLeader()
            let others = (0..<servers.size).filter { $0 != leader }
            let minority = [leader] + others.prefix(1)
            let majority = Array(others.dropFirst())
            servers.partition([minority, majority])
            let inMajority = cluster.makeClient(reaching: majority)
            let second = try await inMajority.putAtLeastOnce("1", "14", version: first)
            try await inMajority.expect("14", version: second, at: "1")

            let writer = cluster.makeClient(reaching: minority)
            let asker = cluster.makeClient(reaching: minority)
            let isWritten = Flag()
            let isRead = Flag()
            async let written: Int = {
                defer { isWritten.isSet = true }
                return try await writer.putAtLeastOnce("1", "15", version: second)
            }()
            async let read: Void = {
                defer { isRead.isSet = true }
                try await asker.get("1")
            }()
            try await world.sleep(for: .seconds(1))
            if isWritten.isSet || isRead.isSet { throw answered(isWritten.isSet ? "put" : "get", by: minority) }
            try await inMajority.expect("14", version: second, at: "1")
            let third = try await inMajority.putAtLeastOnce("1", "16", version: second)
            try await inMajority.expect("16", version: third, at: "1")

            servers.heal()
            for client in [writer, asker] { servers.setReach(ofMachine: client.machineNumber, to: minority + majority) }
            let limit = Duration.seconds(4)
            world.enforces(limit, .tooSlow, citing: Rubric.clerksMoveOn)
            if try await !world.wait(within: limit, until: { isWritten.isSet }) {
                try world.report(latePut(at: minority, after: limit))
            }
            try await read
            try await reader.expect("15", version: written, at: "1")
        }
    }

    /// One client puts and reads while the partitions keep changing.
    func testManyPartitionsOneClient() {
        replicatedStore(KVServer.self, Clerk.self, points: 3) { try await $0.runRounds(clients: 1, partitions: true) }
    }

    /// Five clients race while the partitions keep changing.
    func testManyPartitionsManyClients() {
        replicatedStore(KVServer.self, Clerk.self, points: 3) { try await $0.runRounds(clients: 5, partitions: true) }
    }

    /// All servers crash and restart between rounds of one client's operations. No put may be lost.
    func testPersistOneClient() {
        replicatedStore(KVServer.self, Clerk.self, points: 3) { try await $0.runRounds(clients: 1, crashes: true) }
    }

    /// All servers crash and restart between rounds of five clients' operations.
    func testPersistConcurrent() {
        replicatedStore(KVServer.self, Clerk.self, points: 3) { try await $0.runRounds(clients: 5, crashes: true) }
    }

    /// Five clients work through lost messages and restarts of all servers.
    func testPersistConcurrentUnreliable() {
        replicatedStore(KVServer.self, Clerk.self, isUnreliable: true, points: 3) {
            try await $0.runRounds(clients: 5, crashes: true)
        }
    }

    /// Five clients work through partitions and restarts of all servers.
    func testPersistPartition() {
        replicatedStore(KVServer.self, Clerk.self, points: 3) {
            try await $0.runRounds(clients: 5, crashes: true, partitions: true)
        }
    }

    /// Five clients work through lost messages, partitions and restarts of all servers.
    func testPersistPartitionUnreliable() {
        replicatedStore(KVServer.self, Clerk.self, isUnreliable: true, points: 3) {
            try await $0.runRounds(clients: 5, crashes: true, partitions: true)
        }
    }

    /// Fifteen clients share a hundred keys on seven servers, with lost messages, partitions and restarts.
    func testPersistPartitionUnreliableLinearizable() {
        replicatedStore(KVServer.self, Clerk.self, servers: 7, isUnreliable: true, points: 3) {
            try await $0.runRounds(clients: 15, crashes: true, partitions: true, randomKeys: true)
        }
    }
}

private func names(of servers: [Int]) -> String { servers.sorted().map { "S\($0)" }.joined(separator: " and ") }

private func answered(_ operation: String, by minority: [Int]) -> LabFailure {
    LabFailure(
        .unexpectedAnswer, nodes: minority, section: "8",
        message: "a \(operation) returned, although its clerk could reach only \(names(of: minority)), a minority.",
        question: """
            Does every request, including a get, go through the log before the server answers it? Does the clerk keep \
            trying for as long as it has no answer?
            """)
}

private func latePut(at minority: [Int], after limit: Duration) -> LabFailure {
    LabFailure(
        .tooSlow, nodes: minority, section: "8",
        message: """
            a client was waiting on \(names(of: minority)), a minority. Neither its put nor a retry with a newer \
            version had returned ok \(limit.inSeconds) s after the network healed.
            """,
        question: """
            Does the clerk leave a server that has not replied for a few hundred milliseconds? Does it pause only \
            briefly between rounds?
            """
    ).citing(Rubric.clerksMoveOn)
}
