import Lab3KVRaftGrading
import Lab3KVRaftSolution

// Workloads under which a server must still take snapshots and keep its log short.
extension AdverseSnapshotTests {
    /// A client only reads, also across restarts. Gets fill the log too, so the servers must still take snapshots.
    func testSnapshotsWhileClientsOnlyRead() {
        keyValue(KVServer.self, Clerk.self, servers: 3, maxRaftState: 300, isTimed: true, points: 2) { cluster in
            let client = cluster.makeClient()
            try await client.put("k", "v")

            // After 300 gets, Raft's state must still be within eight times `maxRaftState`.
            for _ in 0..<300 { try await client.get("k") }
            try cluster.expectSizes()

            // The same must hold if the servers restart before they have added `maxRaftState` bytes to their logs.
            for _ in 0..<24 {
                for server in 0..<cluster.size { cluster.servers.restart(server) }
                try await client.get(String(repeating: "k", count: 90))
            }
            try await cluster.sleep(for: .seconds(1))
            try cluster.expectSizes()
        }
    }

    /// The store grows to thirty times `maxRaftState`, and then gets long keys. The log must stay short.
    func testALargeStoreHasAShortLog() {
        keyValue(KVServer.self, Clerk.self, servers: 3, maxRaftState: 500, isTimed: true, points: 2) { cluster in
            let client = cluster.makeClient()
            let value = String(repeating: "v", count: 150)

            // After each put, Raft's state must be within eight times `maxRaftState`, however large the snapshot is.
            for number in 0..<100 {
                try await client.put("\(number)", value)
                try await cluster.sleep(for: .milliseconds(20))
                try cluster.expectSizes()
            }

            // The same must hold when the keys are long and the values are empty.
            for _ in 0..<30 {
                try await client.put(String(repeating: "k", count: 350), "")
                try await cluster.sleep(for: .milliseconds(20))
                try cluster.expectSizes()
            }
        }
    }

    /// Clients put long values, and some request is always waiting. The servers must still take snapshots.
    func testSnapshotsWhileOthersWait() {
        keyValue(KVServer.self, Clerk.self, servers: 3, maxRaftState: 2000, isTimed: true, points: 3) { cluster in
            let value = String(repeating: "v", count: 1000)

            // Six clients write without a pause. Raft's state must stay within eight times `maxRaftState`.
            try await cluster.each((0..<6).map { _ in cluster.makeClient() }) { client in
                for number in 0..<20 {
                    try await client.put("\(client.number)", "\(number) " + value)
                    try cluster.expectSizes()
                }
            }
        }
    }
}
