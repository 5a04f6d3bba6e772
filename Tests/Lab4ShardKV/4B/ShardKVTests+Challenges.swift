import Lab4ShardKVGrading
import Lab4ShardKVSolution
import LabKit

// The two challenges of Lab 4B: delete the shards that were handed over, and keep serving during a migration.
extension ShardKVTests {
    /// Challenge 1: groups must delete the shards that they have handed over, so that nine disks hold at most 117,000
    /// bytes.
    func testChallenge1Delete() {
        shardKV(Lab4.self, maxRaftState: 1, isTimed: true, points: 4) { cluster in
            // One group stores thirty values of 1,000 bytes.
            try await cluster.join(100)
            let client = cluster.makeClient()
            let values = try await cluster.fill(30, by: client, length: 1000)
            for key in 0..<3 { try await client.expect(values[key], at: "\(key)") }

            // All shards move to the other groups and back, twice.
            for _ in 0..<2 {
                try await cluster.join(101)
                try await cluster.leave(100)
                try await cluster.join(102)
                try await cluster.sleep(for: .seconds(3))
                try await cluster.leave(101)
                try await cluster.join(100)
                try await cluster.leave(102)
                try await cluster.sleep(for: .seconds(3))
            }

            // The three groups share the shards, and get three seconds to delete their old copies.
            try await cluster.join(101)
            try await cluster.join(102)
            for _ in 0..<3 {
                try await cluster.sleep(for: .seconds(1))
                try await cluster.expect(values, by: client)
            }
            try await cluster.shortenLastAnswers(to: client)
            // The upper bound is MIT's: three servers each store 27 keys in a snapshot, 3 in the log and in transit,
            // and some overhead. The lower bound is what two of three servers need for 30 values at five bits a
            // character.
            try cluster.expectTotalSize(within: 2 * 30 * 1000 * 5 / 8...3 * (27 * 1000 + 2 * 3 * 1000 + 6000))
            try await cluster.expect(values, by: client)
        }
    }

    /// Challenge 1: clients append while shards move and all groups restart three times. No append may be lost or
    /// repeated.
    func testChallenge1Concurrent() {
        shardKV(Lab4.self, maxRaftState: 300, points: 4) { try await $0.appendThroughRestarts(rounds: 3) }
    }

    /// Challenge 2: a group must keep serving the shards that it retains while it waits for others, whichever
    /// configuration a client knows.
    func testChallenge2Unaffected() {
        shardKV(Lab4.self, isUnreliable: true, maxRaftState: 100, isTimed: true, points: 4) { cluster in
            cluster.demandsService = true

            // Group 101 takes over half of the shards, and the client overwrites their values.
            try await cluster.join(100)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            try await cluster.join(101)
            let owned = try await cluster.shards(of: 101)
            try await cluster.sleep(for: .seconds(1))
            for key in values.indices where owned.contains(cluster.shard(of: key)) {
                values[key] = cluster.word(20)
                try await client.put("\(key)", values[key])
            }

            // Group 100 crashes and leaves, so its shards can never arrive. Group 101 must keep serving its own. An
            // invariant also checks that it never suspends them (`stoppedServing`).
            cluster[100].crashAll()
            try await cluster.leave(100)
            try await cluster.sleep(for: .seconds(1))
            try await cluster.expectService(of: owned, &values, "group 101 has owned these shards throughout")
            // Clients now learn configurations that group 101 cannot apply yet. The group still owns its shards in
            // those configurations.
            try await cluster.join(102)
            let kept = Array(owned.prefix(2))
            for shard in kept { try await cluster.administrator.move(shard: shard, to: 101) }
            try await cluster.expectService(
                of: kept, &values,
                """
                group 101 has owned these shards throughout, in every configuration that a client can know
                """)
        }
    }

    /// Challenge 2: a group must serve the shards that have arrived, even if other shards can never arrive.
    func testChallenge2Partial() {
        shardKV(Lab4.self, isUnreliable: true, maxRaftState: 100, isTimed: true, points: 4) { cluster in
            // Three groups share the keys.
            try await cluster.join(100, 101, 102)
            try await cluster.sleep(for: .seconds(1))
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            let owned = try await cluster.shards(of: 102)

            // Group 100 crashes. One configuration then gives its shards and those of group 102 to group 101.
            cluster[100].crashAll()
            try await cluster.leave(100, 102)
            try await cluster.sleep(for: .seconds(1))

            // Group 101 must serve the shards from group 102, although it still waits for the others.
            try await cluster.expectService(
                of: owned, &values, "their previous owner, group 102, is running and can hand them over to group 101")
        }
    }
}

extension ShardCluster {
    /// Checks that the keys of some shards can be read and written.
    /// - Parameter reason: why they should be available; it follows "However," in the message.
    fileprivate func expectService(of shards: [Int], _ values: inout [String], _ reason: String) async throws {
        let client = makeClient()
        let before = values
        let words = values.map { _ in word(20) }
        let limit = Duration.seconds(10)
        world.enforces(limit, .unanswered)
        // This deadline is an addition: MIT's tester would wait until the whole test times out.
        try await expect(within: limit) {
            for key in before.indices where shards.contains(self.shard(of: key)) {
                try await client.expect(before[key], at: "\(key)")
                try await client.put("\(key)", words[key])
                try await client.expect(words[key], at: "\(key)")
            }
        } orReport: {
            LabFailure(
                .unanswered, nodes: machines(of: [101]),
                message: """
                    a client could not read and write the keys of shards \
                    \(shards.map(String.init).joined(separator: " ")) within 10 s while group 100 is down with other \
                    shards. However, \(reason). \(situation)
                    """,
                question: """
                    Does the group track each shard separately, so that it serves the shards that it holds while it \
                    waits for others (challenge 2)?
                    """)
        }
        for key in values.indices where shards.contains(shard(of: key)) { values[key] = words[key] }
        try expectSizes()
    }
}
