import Lab3KVRaftGrading
import Lab3KVRaftSolution

/// Lab 3B: the key/value store takes snapshots, which keep Raft's state within eight times `maxRaftState`. These are
/// MIT's tests.
///
/// Tests/Lab3KVRaft/3A/KeyValueTests.swift describes the rounds of a `ClientLoad`. Here each round also checks the size
/// of Raft's state (`stateTooLarge`).
final class KeyValueSnapshotTests: LabTestCase {
    /// A partitioned server misses entries that the others compact. It must catch up from a snapshot and then serve as
    /// part of the only majority.
    func testSnapshotRPC() {
        keyValue(KVServer.self, Clerk.self, servers: 3, maxRaftState: 1000, isTimed: true, points: 4) { cluster in
            let client = cluster.makeClient()
            try await client.put("a", "A")
            try await client.expect("A", at: "a")

            // Server 2 misses fifty puts, which the other two must compact.
            cluster.servers.partition([[0, 1], [2]])
            let inMajority = cluster.makeClient()
            cluster.setReach(of: inMajority, to: [0, 1])
            for number in 0..<50 { try await inMajority.put("\(number)", "\(number)") }
            try await cluster.sleep(for: cluster.servers.electionTimeout)
            try await inMajority.put("b", "B")
            try cluster.expectSizes()

            // Now every commit needs server 2, so it must install a snapshot. No value may be lost.
            cluster.servers.partition([[0, 2], [1]])
            let inNewMajority = cluster.makeClient()
            cluster.setReach(of: inNewMajority, to: [0, 2])
            try await inNewMajority.put("c", "C")
            try await inNewMajority.put("d", "D")
            for (key, value) in [("a", "A"), ("b", "B"), ("1", "1"), ("49", "49")] {
                try await inNewMajority.expect(value, at: key)
            }

            // The network heals, and the store must still have the values of both partitions.
            cluster.servers.heal()
            try await client.put("e", "E")
            for (key, value) in [("c", "C"), ("e", "E"), ("1", "1")] { try await client.expect(value, at: key) }
        }
    }

    /// One client performs 800 operations on one key. The log and the snapshot must stay small.
    func testSnapshotSize() {
        keyValue(KVServer.self, Clerk.self, servers: 3, maxRaftState: 1000, isTimed: true, points: 4) { cluster in
            let client = cluster.makeClient()

            // The client overwrites and reads one key, within limits on time and RPCs.
            try await cluster.expectCheap(800, within: .seconds(20), excludingLatency: true) {
                for _ in 0..<200 {
                    for value in ["0", "1"] {
                        try await client.put("x", value)
                        try await client.expect(value, at: "x")
                    }
                }
            }

            // The log must have been compacted, and the snapshot must not grow with the number of operations.
            try cluster.expectSizes()
            try cluster.expectSnapshots(atMost: 500)
        }
    }

    /// One client makes a thousand sequential appends while the servers take snapshots, and must complete at least 30 a
    /// second.
    func testSpeed() {
        keyValue(KVServer.self, Clerk.self, servers: 3, maxRaftState: 1000, isTimed: true, points: 3) {
            try await $0.measureSpeed()
        }
    }

    /// All servers restart from snapshots between rounds of one client's operations. No write may be lost.
    func testSnapshotRecover() {
        keyValue(KVServer.self, Clerk.self, maxRaftState: 1000, points: 3) { cluster in
            try await cluster.run(ClientLoad(crashes: true))

            // A service may wait until its log has eight times `maxRaftState`, and one client writes less than that.
            guard !cluster.hasShown(.snapshot) else { return }
            let client = cluster.makeClient()
            for _ in 0..<8 { try await client.put("filler", String(repeating: "v", count: 1000)) }
            try await cluster.run(ClientLoad(crashes: true), isSizeChecked: false)
        }
    }

    /// All servers restart from snapshots between rounds of twenty clients' operations. No write may be lost.
    func testSnapshotRecoverManyClients() {
        keyValue(KVServer.self, Clerk.self, maxRaftState: 1000, points: 3) {
            try await $0.run(ClientLoad(clients: 20, crashes: true))
        }
    }

    /// Five clients work over a network that loses messages while the servers take snapshots. Every write must take
    /// effect once.
    func testSnapshotUnreliable() {
        keyValue(KVServer.self, Clerk.self, isUnreliable: true, maxRaftState: 1000, points: 3) {
            try await $0.run(ClientLoad(clients: 5))
        }
    }

    /// Five clients work through lost messages and restarts from snapshots. No write may be lost or repeated.
    func testSnapshotUnreliableRecover() {
        keyValue(KVServer.self, Clerk.self, isUnreliable: true, maxRaftState: 1000, points: 3) {
            try await $0.run(ClientLoad(clients: 5, crashes: true))
        }
    }

    /// Five clients work through lost messages, partitions and restarts from snapshots. No write may be lost or
    /// repeated.
    func testSnapshotUnreliableRecoverConcurrentPartition() {
        keyValue(KVServer.self, Clerk.self, isUnreliable: true, maxRaftState: 1000, points: 3) {
            try await $0.run(ClientLoad(clients: 5, crashes: true, partitions: true))
        }
    }

    /// Fifteen clients share keys on seven servers, with snapshots, lost messages, partitions and restarts. The history
    /// must be linearizable.
    func testSnapshotUnreliableRecoverConcurrentPartitionLinearizable() {
        keyValue(KVServer.self, Clerk.self, servers: 7, isUnreliable: true, maxRaftState: 1000, points: 5) {
            try await $0.run(ClientLoad(clients: 15, crashes: true, partitions: true, sharedKeys: true))
        }
    }
}
