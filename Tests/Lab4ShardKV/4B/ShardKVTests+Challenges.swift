import Lab4ShardKVGrading
import Lab4ShardKVSolution
import LabKit

// The two challenges of Lab 4B: what was handed over is deleted, and what does not move is served.
extension ShardKVTests {
    /// Challenge 1: what was handed over is deleted.
    func testChallenge1Delete() {
        shardKV(
            Lab4.self, maxRaftState: 1, isTimed: true, points: 4
        ) { cluster in
            try await cluster.join(100)
            let client = cluster.makeClient()
            let values = try await cluster.fill(30, by: client, length: 1000)
            for key in 0..<3 { try await client.expect(values[key], at: "\(key)") }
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
            try await cluster.join(101)
            try await cluster.join(102)
            for _ in 0..<3 {
                try await cluster.sleep(for: .seconds(1))
                try await cluster.expect(values, by: client)
            }
            try await cluster.shortenLastAnswers(to: client)
            // MIT's bound: on three servers each 27 keys in snapshots, 3 in the log and in what is on its way, and some
            // more. And no less than what two servers of three need for 30 keys of letters and digits, five bits each.
            try cluster.expectTotalSize(within: 2 * 30 * 1000 * 5 / 8...3 * (27 * 1000 + 2 * 3 * 1000 + 6000))
            try await cluster.expect(values, by: client)
        }
    }

    /// Challenge 1: the same while clients append and all groups restart, again and again.
    func testChallenge1Concurrent() {
        shardKV(
            Lab4.self, maxRaftState: 300, points: 4
        ) { try await $0.appendThroughRestarts(rounds: 3) }
    }

    /// Challenge 2: shards that don't move go on being served, also when there are newer configurations.
    func testChallenge2Unaffected() {
        shardKV(
            Lab4.self, isUnreliable: true, maxRaftState: 100,
            isTimed: true, points: 4
        ) { cluster in
            cluster.demandsService = true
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
            cluster[100].crashAll()
            try await cluster.leave(100)
            try await cluster.sleep(for: .seconds(1))
            try await cluster.expectService(of: owned, &values, "group 101 had them all the time")
            // Clients come to know configurations that group 101 can't take yet. These shards are its own in them, too.
            try await cluster.join(102)
            let kept = Array(owned.prefix(2))
            for shard in kept { try await cluster.administrator.move(shard: shard, to: 101) }
            try await cluster.expectService(
                of: kept, &values, "group 101 had them all the time, whatever configuration a client knows")
        }
    }

    /// Challenge 2: shards that have arrived are served, though others can't come.
    func testChallenge2Partial() {
        shardKV(
            Lab4.self, isUnreliable: true, maxRaftState: 100,
            isTimed: true, points: 4
        ) { cluster in
            try await cluster.join(100, 101, 102)
            try await cluster.sleep(for: .seconds(1))
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            let owned = try await cluster.shards(of: 102)
            cluster[100].crashAll()
            try await cluster.leave(100, 102)
            try await cluster.sleep(for: .seconds(1))
            try await cluster.expectService(
                of: owned, &values, "group 102, which had them, runs and can hand them over to group 101")
        }
    }
}

extension ShardCluster {
    /// Keys of some shards must be readable and writable.
    /// - Parameter reason: why, to follow "but".
    fileprivate func expectService(of shards: [Int], _ values: inout [String], _ reason: String) async throws {
        let client = makeClient()
        let before = values
        let words = values.map { _ in word(20) }
        let limit = Duration.seconds(10)
        world.enforces(limit, .unanswered)
        // MIT's tester waits for as long as the test may take.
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
                    \(shards.map(String.init).joined(separator: " ")) in 10 seconds, while group 100 is down with \
                    shards of its own; but \(reason). \(situation)
                    """,
                question: """
                    Does a group that waits for some shards stop serving those that it has? Each shard by itself is \
                    here or is not (challenge 2).
                    """)
        }
        for key in values.indices where shards.contains(shard(of: key)) { values[key] = words[key] }
        try expectSizes()
    }
}
