import Lab3KVRaftGrading
import Lab3KVRaftSolution

/// Lab 3B: the key/value store takes snapshots, so that Raft's state stays below eight times `maxRaftState`. These are
/// MIT's tests.
final class KeyValueSnapshotTests: LabTestCase {
    /// A server that was away gets a snapshot from one that has no log of what it missed.
    func testSnapshotRPC() {
        keyValue(KVServer.self, Clerk.self, servers: 3, maxRaftState: 1000, isTimed: true, points: 4) { cluster in
            let client = cluster.makeClient()
            try await client.put("a", "A")
            try await client.expect("A", at: "a")
            cluster.servers.partition([[0, 1], [2]])
            let inMajority = cluster.makeClient()
            cluster.setReach(of: inMajority, to: [0, 1])
            for number in 0..<50 { try await inMajority.put("\(number)", "\(number)") }
            try await cluster.sleep(for: cluster.servers.electionTimeout)
            try await inMajority.put("b", "B")
            try cluster.expectSizes()

            cluster.servers.partition([[0, 2], [1]])
            let withTheOther = cluster.makeClient()
            cluster.setReach(of: withTheOther, to: [0, 2])
            try await withTheOther.put("c", "C")
            try await withTheOther.put("d", "D")
            for (key, value) in [("a", "A"), ("b", "B"), ("1", "1"), ("49", "49")] {
                try await withTheOther.expect(value, at: key)
            }
            cluster.servers.heal()
            try await client.put("e", "E")
            for (key, value) in [("c", "C"), ("e", "E"), ("1", "1")] { try await client.expect(value, at: key) }
        }
    }

    /// Eight hundred operations on one key: logs and snapshots stay small.
    func testSnapshotSize() {
        keyValue(KVServer.self, Clerk.self, servers: 3, maxRaftState: 1000, isTimed: true, points: 4) { cluster in
            let client = cluster.makeClient()
            try await cluster.expectCheap(800, within: .seconds(20), besidesTravel: true) {
                for _ in 0..<200 {
                    for value in ["0", "1"] {
                        try await client.put("x", value)
                        try await client.expect(value, at: "x")
                    }
                }
            }
            try cluster.expectSizes()
            try cluster.expectSnapshots(atMost: 500)
        }
    }

    /// As fast as without snapshots.
    func testSpeed() {
        keyValue(KVServer.self, Clerk.self, servers: 3, maxRaftState: 1000, isTimed: true, points: 3) {
            try await $0.measureSpeed()
        }
    }

    /// All servers crash and restart, one client.
    func testSnapshotRecover() {
        keyValue(KVServer.self, Clerk.self, maxRaftState: 1000, points: 3) {
            try await $0.run(ClientLoad(crashes: true))
        }
    }

    /// All servers crash and restart, twenty clients.
    func testSnapshotRecoverManyClients() {
        keyValue(KVServer.self, Clerk.self, maxRaftState: 1000, points: 3) {
            try await $0.run(ClientLoad(clients: 20, crashes: true))
        }
    }

    /// Messages are lost.
    func testSnapshotUnreliable() {
        keyValue(KVServer.self, Clerk.self, isUnreliable: true, maxRaftState: 1000, points: 3) {
            try await $0.run(ClientLoad(clients: 5))
        }
    }

    /// Messages are lost, and all servers crash and restart.
    func testSnapshotUnreliableRecover() {
        keyValue(KVServer.self, Clerk.self, isUnreliable: true, maxRaftState: 1000, points: 3) {
            try await $0.run(ClientLoad(clients: 5, crashes: true))
        }
    }

    /// Messages lost, crashes, partitions.
    func testSnapshotUnreliableRecoverConcurrentPartition() {
        keyValue(KVServer.self, Clerk.self, isUnreliable: true, maxRaftState: 1000, points: 3) {
            try await $0.run(ClientLoad(clients: 5, crashes: true, partitions: true))
        }
    }

    /// Fifteen clients that share their keys, seven servers, and everything goes wrong.
    func testSnapshotUnreliableRecoverConcurrentPartitionLinearizable() {
        keyValue(KVServer.self, Clerk.self, servers: 7, isUnreliable: true, maxRaftState: 1000, points: 5) {
            try await $0.run(ClientLoad(clients: 15, crashes: true, partitions: true, sharedKeys: true))
        }
    }
}
