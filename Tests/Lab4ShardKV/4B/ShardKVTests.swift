import Lab4ShardKVGrading
import Lab4ShardKVSolution
import Lab4ShardMasterSolution

/// The types under test.
enum Lab4: ShardedSolution {
    typealias Master = ShardMaster
    typealias MasterClerk = Lab4ShardMasterSolution.Clerk
    typealias Server = ShardKV
    typealias Clerk = Lab4ShardKVSolution.Clerk
}

/// Lab 4B: the sharded key/value service. These are MIT's tests.
///
/// In every test, invariants check that groups apply the configurations in order (`configurationSkipped`), and that no
/// two groups serve a shard at once (`twoGroupsServe`). The clients' history must be linearizable (`notLinearizable`).
///
/// `appendAllTheTime` lets ten clients append to one key each while its closure runs. It then checks that every key
/// holds each of its appends once, in order (`wrongValue`).
final class ShardKVTests: LabTestCase {
    /// One of two groups is down. Exactly the five keys of the other group must remain readable.
    func testStaticShards() {
        shardKV(Lab4.self, isTimed: true, points: 4) { cluster in
            // Two groups share ten keys, one in each shard.
            try await cluster.assignShardsOnce(to: 100, 101)
            let client = cluster.makeClient()
            let values = try await cluster.fill(by: client)
            try await cluster.expect(values, by: client)

            // One group crashes. Of ten gets, exactly the five for the other group must complete.
            cluster[101].crashAll()
            try cluster.expectSizes()
            try await cluster.expectAnswers(to: (0..<10).map { _ in cluster.makeClient() }, onlyFrom: 100)

            // The group restarts, and all values must be readable again.
            cluster[101].startAll()
            try await cluster.expect(values, by: client)
        }
    }

    /// One group joins, and another leaves and is shut down. All values must remain available.
    func testJoinLeave() {
        shardKV(Lab4.self, isTimed: true, points: 4) { cluster in
            // One group stores all keys.
            try await cluster.join(100)
            let client = cluster.makeClient()
            let late = cluster.makeClient()
            var values = try await cluster.fill(by: client, length: 5)
            try await late.expect(values[0], at: "0")
            try await cluster.expect(values, by: client)

            // A second group joins, and must receive half of them.
            try await cluster.join(101)
            try await cluster.expectAndAppend(&values, by: client, length: 5)

            // The first group leaves, and must hand over the rest.
            try await cluster.leave(100)
            try await cluster.expectAndAppend(&values, by: client, length: 5)

            // A second later it is shut down. The second group must have every value.
            try await cluster.sleep(for: .seconds(1))
            try cluster.expectSizes()
            cluster[100].crashAll()
            try await cluster.expect(values, by: client)

            // A client that still has the first configuration gets no reply from group 100, and must find the new
            // owner.
            try await late.expect(values[0], at: "0")
        }
    }

    /// Shards move between groups that take snapshots, and then all groups restart. Logs must stay short, and no value
    /// may be lost.
    func testSnapshot() {
        shardKV(Lab4.self, maxRaftState: 1000, points: 4) { cluster in
            // One group stores thirty keys.
            try await cluster.join(100)
            let client = cluster.makeClient()
            var values = try await cluster.fill(30, by: client)
            try await cluster.expect(values, by: client)

            // Their shards move to the other two groups, while the client checks and extends each value.
            try await cluster.join(101)
            try await cluster.join(102)
            try await cluster.leave(100)
            try await cluster.expectAndAppend(&values, by: client)

            // Some of the shards move back.
            try await cluster.leave(101)
            try await cluster.join(100)
            try await cluster.expectAndAppend(&values, by: client)
            try await cluster.sleep(for: .seconds(1))
            try await cluster.expect(values, by: client)

            // Raft's state must be within eight times `maxRaftState`.
            try await cluster.sleep(for: .seconds(1))
            try cluster.expectSizes()

            // All servers restart, and must restore the values from their snapshots.
            cluster.restartAll()
            try await cluster.expect(values, by: client)
        }
    }

    /// One server of each group is down while configurations change. It must catch up, and no value may be lost.
    func testMissChange() {
        shardKV(Lab4.self, maxRaftState: 1000, points: 4) { cluster in
            try await cluster.join(100)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            try await cluster.join(101)

            // Server 0 of each group is down during four changes. The values must be right after each migration.
            for group in cluster.groupNumbers { cluster[group].crash(0) }
            try await cluster.join(102)
            try await cluster.leave(101)
            try await cluster.leave(100)
            try await cluster.expectAndAppend(&values, by: client)
            try await cluster.join(101)
            try await cluster.expectAndAppend(&values, by: client)

            // These servers restart, and get time to catch up.
            for group in cluster.groupNumbers { cluster[group].start(0) }
            try await cluster.expectAndAppend(&values, by: client)
            try await cluster.sleep(for: .seconds(2))

            // Server 1 of each group crashes, so the next migrations depend on the servers that were down.
            for group in cluster.groupNumbers { cluster[group].crash(1) }
            try await cluster.join(100)
            try await cluster.leave(102)
            try await cluster.expectAndAppend(&values, by: client)

            // All servers run again, and no value may be missing.
            for group in cluster.groupNumbers { cluster[group].start(1) }
            try await cluster.expect(values, by: client)
        }
    }

    /// Ten clients append while groups join, leave and restart. No append may be lost or repeated.
    func testConcurrent1() {
        shardKV(Lab4.self, maxRaftState: 100, points: 4) { cluster in
            try await cluster.join(100)
            try await cluster.appendAllTheTime {
                // Two groups join, and the first one leaves.
                try await cluster.sleep(for: .milliseconds(150))
                try await cluster.join(101)
                try await cluster.sleep(for: .milliseconds(500))
                try await cluster.join(102)
                try await cluster.sleep(for: .milliseconds(500))
                try await cluster.leave(100)

                // The groups crash one by one during that migration, and miss the next configuration.
                cluster[100].crashAll()
                try await cluster.sleep(for: .milliseconds(100))
                cluster[101].crashAll()
                try await cluster.sleep(for: .milliseconds(100))
                cluster[102].crashAll()
                try await cluster.leave(102)

                // They restart, and must finish both migrations and three more.
                try await cluster.sleep(for: .milliseconds(100))
                cluster[100].startAll()
                cluster[101].startAll()
                cluster[102].startAll()
                try await cluster.sleep(for: .milliseconds(100))
                try await cluster.join(100)
                try await cluster.leave(101)
                try await cluster.sleep(for: .milliseconds(500))
                try await cluster.join(101)
                try await cluster.sleep(for: .seconds(1))
            }
        }
    }

    /// Ten clients append while groups exchange shards and two groups are briefly down. No append may be lost or
    /// repeated.
    func testConcurrent2() {
        shardKV(Lab4.self, points: 4) { cluster in
            try await cluster.join(101)
            try await cluster.join(100)
            try await cluster.join(102)
            try await cluster.appendAllTheTime {
                // Group 101 must collect shards from both other groups.
                try await cluster.leave(100)
                try await cluster.leave(102)
                try await cluster.sleep(for: .seconds(3))

                // Group 101 gives all its shards away, and then gets them back.
                try await cluster.join(100)
                try await cluster.join(102)
                try await cluster.leave(101)
                try await cluster.sleep(for: .seconds(3))
                try await cluster.join(101)
                try await cluster.leave(100)
                try await cluster.leave(102)
                try await cluster.sleep(for: .seconds(3))

                // Two groups are down for a second. They have no snapshots, so they execute all these migrations again.
                cluster[101].crashAll()
                cluster[102].crashAll()
                try await cluster.sleep(for: .seconds(1))
                cluster[101].startAll()
                cluster[102].startAll()
                try await cluster.sleep(for: .seconds(2))
            }
        }
    }

    /// Ten clients append while configurations change and all groups restart twice. No append may be lost or repeated.
    func testConcurrent3() {
        shardKV(Lab4.self, maxRaftState: 300, points: 4) { try await $0.appendThroughRestarts(rounds: 2) }
    }

    /// Shards move over a network that loses messages. Every key must keep its value.
    func testUnreliable1() {
        shardKV(Lab4.self, isUnreliable: true, maxRaftState: 100, points: 4) { cluster in
            // One group stores ten keys.
            try await cluster.join(100)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)

            // Their shards move to the other two groups, while the client checks and extends each value twice.
            try await cluster.join(101)
            try await cluster.join(102)
            try await cluster.leave(100)
            for _ in 0..<2 { try await cluster.expectAndAppend(&values, by: client, length: 5) }

            // Some of the shards move back, and all values must still be right.
            try await cluster.join(100)
            try await cluster.leave(101)
            for _ in 0..<2 { try await cluster.expect(values, by: client) }
        }
    }

    /// Ten clients append while messages are lost and groups join and leave. No append may be lost or repeated.
    func testUnreliable2() {
        shardKV(Lab4.self, isUnreliable: true, maxRaftState: 100, points: 4) { cluster in
            try await cluster.join(100)
            try await cluster.appendAllTheTime { try await cluster.changeGroups() }
        }
    }

    /// Ten clients write and read shared keys while messages are lost and groups join and leave. The history must be
    /// linearizable.
    func testUnreliable3() {
        shardKV(Lab4.self, isUnreliable: true, maxRaftState: 100, points: 5) { cluster in
            try await cluster.join(100)
            try await cluster.useRandomKeys { try await cluster.changeGroups() }
        }
    }

    /// Clients with a wrong configuration send all keys to one group. That group must refuse the keys that it does not
    /// own.
    func testRejection() {
        shardKV(Lab4.self, isTimed: true, points: 4) { cluster in
            // Two groups share ten keys, one in each shard.
            try await cluster.assignShardsOnce(to: 100, 101)
            let client = cluster.makeClient()
            let values = try await cluster.fill(by: client)

            // Ten clients use a second shard master, which assigns every shard to group 100.
            let misled = try await cluster.misledClients(10)
            // A group that refuses a key may name its owner, so cut these clients off from the other groups.
            cluster.setLinksBetween(
                misled.map(\.machineNumber), cluster.machines(of: [101, 102]), areUp: false)

            // Group 100 must answer only the five gets for its own shards, and the other client must be unaffected.
            try await cluster.expectAnswers(to: misled, onlyFrom: 100)
            try await cluster.expect(values, by: client)
        }
    }
}

extension ShardCluster {
    /// Each client reads a key of a different shard, and exactly those whose shards the group owns must get an
    /// answer within two seconds. All clients then leave.
    fileprivate func expectAnswers(to clients: [KVClient<Clerk>], onlyFrom group: Int) async throws {
        let wanted = master.configurations.log.latest.shards.count { $0 == group }
        let answers = Counter()
        let work = clients.enumerated().map { key, client in
            Task {
                // These keys differ only in their last character, which is enough to put them in different shards.
                try await client.get("key \(key)")
                answers.count += 1
            }
        }
        let limit = Duration.seconds(2)
        world.enforces(limit, .unanswered)
        try await sleep(for: limit)
        let answered = answers.count
        for (client, task) in zip(clients, work) {
            client.leave()
            task.cancel()
        }
        guard answered != wanted else { return }
        throw LabFailure(
            answered > wanted ? .unexpectedAnswer : .unanswered, nodes: machines(of: [group]),
            message: """
                ten clients each read a key of a different shard, and \(answered) had an answer within 2 s. Group \
                \(group) owns \(wanted) of the ten shards, and no other group can answer.
                """,
            question: """
                Does the group serve exactly the shards that it owns in its current configuration? Does it check this \
                when the command is executed, not only when the request arrives?
                """)
    }

    /// Adds or removes a group every half second, as in MIT's Unreliable2 and Unreliable3.
    fileprivate func changeGroups() async throws {
        try await sleep(for: .milliseconds(150))
        try await join(101)
        try await sleep(for: .milliseconds(500))
        try await join(102)
        try await sleep(for: .milliseconds(500))
        try await leave(100)
        try await sleep(for: .milliseconds(500))
        try await leave(101)
        try await sleep(for: .milliseconds(500))
        try await join(101)
        try await join(100)
        try await sleep(for: .seconds(2))
    }

    /// Lets clients append while configurations change and all groups restart repeatedly.
    /// - Parameter rounds: the number of restarts.
    func appendThroughRestarts(rounds: Int) async throws {
        try await join(100)
        try await appendAllTheTime {
            for _ in 0..<rounds {
                // Two groups join, and all servers restart, perhaps in the middle of the migration.
                try await join(102)
                try await join(101)
                try await sleep(for: .milliseconds(random(below: 900)))
                restartAll()
                try await sleep(for: .milliseconds(random(below: 900)))

                // The two groups leave, so their shards must move back.
                try await leave(101)
                try await leave(102)
                try await sleep(for: .milliseconds(random(below: 900)))
            }
            try await sleep(for: .seconds(2))
        }
    }
}
