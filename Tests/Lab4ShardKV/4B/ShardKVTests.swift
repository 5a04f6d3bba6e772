import Lab4ShardKVGrading
import Lab4ShardKVSolution
import Lab4ShardMasterSolution

/// What is under test.
enum Lab4: ShardedSolution {
    typealias Master = ShardMaster
    typealias MasterClerk = Lab4ShardMasterSolution.Clerk
    typealias Server = ShardKV
    typealias Clerk = Lab4ShardKVSolution.Clerk
}

/// Lab 4B: the sharded key/value service. These are MIT's tests. Whatever a test does, groups take the configurations
/// one by one, no two of them serve a shard at the same time, and what clients see must be linearizable.
final class ShardKVTests: LabTestCase {
    /// While one of two groups is down, exactly the other's keys can be read.
    func testStaticShards() {
        shardKV(Lab4.self, isTimed: true, points: 4) { cluster in
            try await cluster.join(100)
            try await cluster.join(101)
            // A clerk may go by the first configuration for as long as group 100 serves all shards.
            try await cluster.settle()
            let client = cluster.makeClient()
            let values = try await cluster.fill(by: client)
            try await cluster.expect(values, by: client)
            cluster[101].crashAll()
            try cluster.expectSizes()
            try await cluster.expectAnswers(to: (0..<10).map { _ in cluster.makeClient() }, exactly: 5)
            cluster[101].startAll()
            try await cluster.expect(values, by: client)
        }
    }

    /// A group joins; another leaves, and is shut down.
    func testJoinLeave() {
        shardKV(Lab4.self, isTimed: true, points: 4) { cluster in
            try await cluster.join(100)
            let client = cluster.makeClient()
            let late = cluster.makeClient()
            var values = try await cluster.fill(by: client, length: 5)
            try await late.expect(values[0], at: "0")
            try await cluster.expect(values, by: client)
            try await cluster.join(101)
            try await cluster.expectAndAppend(&values, by: client, length: 5)
            try await cluster.leave(100)
            try await cluster.expectAndAppend(&values, by: client, length: 5)
            try await cluster.sleep(for: .seconds(1))
            try cluster.expectSizes()
            cluster[100].crashAll()
            try await cluster.expect(values, by: client)
            // A client that has not asked since the beginning asks the group that is down, and hears nothing.
            try await late.expect(values[0], at: "0")
        }
    }

    /// Shards move between groups that take snapshots, and all restart.
    func testSnapshot() {
        shardKV(
            Lab4.self, maxRaftState: 1000, points: 4
        ) { cluster in
            try await cluster.join(100)
            let client = cluster.makeClient()
            var values = try await cluster.fill(30, by: client)
            try await cluster.expect(values, by: client)
            try await cluster.join(101)
            try await cluster.join(102)
            try await cluster.leave(100)
            try await cluster.expectAndAppend(&values, by: client)
            try await cluster.leave(101)
            try await cluster.join(100)
            try await cluster.expectAndAppend(&values, by: client)
            try await cluster.sleep(for: .seconds(1))
            try await cluster.expect(values, by: client)
            try await cluster.sleep(for: .seconds(1))
            try cluster.expectSizes()
            cluster.restartAll()
            try await cluster.expect(values, by: client)
        }
    }

    /// Servers are down while configurations change.
    func testMissChange() {
        shardKV(
            Lab4.self, maxRaftState: 1000, points: 4
        ) { cluster in
            try await cluster.join(100)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            try await cluster.join(101)
            for group in cluster.groupNumbers { cluster[group].crash(0) }
            try await cluster.join(102)
            try await cluster.leave(101)
            try await cluster.leave(100)
            try await cluster.expectAndAppend(&values, by: client)
            try await cluster.join(101)
            try await cluster.expectAndAppend(&values, by: client)
            for group in cluster.groupNumbers { cluster[group].start(0) }
            try await cluster.expectAndAppend(&values, by: client)
            try await cluster.sleep(for: .seconds(2))
            for group in cluster.groupNumbers { cluster[group].crash(1) }
            try await cluster.join(100)
            try await cluster.leave(102)
            try await cluster.expectAndAppend(&values, by: client)
            for group in cluster.groupNumbers { cluster[group].start(1) }
            try await cluster.expect(values, by: client)
        }
    }

    /// Clients append while groups come, go, and restart.
    func testConcurrent1() {
        shardKV(
            Lab4.self, maxRaftState: 100, points: 4
        ) { cluster in
            try await cluster.join(100)
            try await cluster.appendAllTheTime {
                try await cluster.sleep(for: .milliseconds(300))
                try await cluster.join(101)
                try await cluster.join(102)
                try await cluster.leave(100)
                cluster.restartAll()
                try await cluster.sleep(for: .milliseconds(300))
                try await cluster.leave(101)
                try await cluster.leave(102)
                try await cluster.join(100)
                try await cluster.sleep(for: .seconds(2))
            }
        }
    }

    /// Clients append while groups swap their shards, and two of them are away for a while.
    func testConcurrent2() {
        shardKV(Lab4.self, points: 4) { cluster in
            try await cluster.join(100, 102)
            try await cluster.appendAllTheTime {
                try await cluster.leave(102)
                try await cluster.join(101)
                try await cluster.sleep(for: .seconds(2))
                try await cluster.leave(100)
                try await cluster.join(102)
                try await cluster.leave(101)
                try await cluster.join(100)
                try await cluster.sleep(for: .seconds(2))
                cluster[101].crashAll()
                cluster[102].crashAll()
                try await cluster.sleep(for: .seconds(1))
                cluster[101].startAll()
                cluster[102].startAll()
                try await cluster.sleep(for: .seconds(2))
            }
        }
    }

    /// Configurations change while all groups restart.
    func testConcurrent3() {
        shardKV(
            Lab4.self, maxRaftState: 300, points: 4
        ) { try await $0.appendThroughRestarts(rounds: 2) }
    }

    /// Shards move while messages are lost.
    func testUnreliable1() {
        shardKV(
            Lab4.self, isUnreliable: true, maxRaftState: 100,
            points: 4
        ) { cluster in
            try await cluster.join(100)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)
            try await cluster.join(101)
            try await cluster.join(102)
            try await cluster.leave(100)
            for _ in 0..<2 { try await cluster.expectAndAppend(&values, by: client, length: 5) }
            try await cluster.join(100)
            try await cluster.leave(101)
            for _ in 0..<2 { try await cluster.expect(values, by: client) }
        }
    }

    /// Clients append while messages are lost and groups come and go.
    func testUnreliable2() {
        shardKV(
            Lab4.self, isUnreliable: true, maxRaftState: 100,
            points: 4
        ) { cluster in
            try await cluster.join(100)
            try await cluster.appendAllTheTime { try await cluster.changeGroups() }
        }
    }

    /// Clients write and read keys that they share, while messages are lost and groups come and go.
    func testUnreliable3() {
        shardKV(
            Lab4.self, isUnreliable: true, maxRaftState: 100,
            points: 5
        ) { cluster in
            try await cluster.join(100)
            try await cluster.useRandomKeys { try await cluster.changeGroups() }
        }
    }

    /// A group refuses keys of shards that it doesn't have, whatever a client was told.
    func testRejection() {
        shardKV(Lab4.self, isTimed: true, points: 4) { cluster in
            try await cluster.join(100)
            try await cluster.join(101)
            // A clerk may go by the first configuration for as long as group 100 serves all shards.
            try await cluster.settle()
            let client = cluster.makeClient()
            let values = try await cluster.fill(by: client)
            let misled = try await cluster.misledClients(10)
            // A group that refuses may say who has the key.
            cluster.setLinksBetween(
                misled.map(\.machineNumber), cluster.machines(of: [101, 102]), areUp: false)
            try await cluster.expectAnswers(to: misled, exactly: 5)
            try await cluster.expect(values, by: client)
        }
    }
}

extension ShardCluster {
    /// Each client asks for a key of its own; only some may be answered in two seconds. Then all clients leave.
    fileprivate func expectAnswers(to clients: [KVClient<Clerk>], exactly wanted: Int) async throws {
        let answers = Counter()
        let work = clients.enumerated().map { key, client in
            Task {
                // The last letter decides, too.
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
            answered > wanted ? .unexpectedAnswer : .unanswered, nodes: machines(of: [100]),
            message: """
                of ten clients, each with a key of another shard, \(answered) had an answer in two seconds; group 100 \
                has \(wanted) of the ten shards, and nobody else can answer.
                """,
            question: """
                A group answers for the shards that are its own in its configuration, and refuses all other keys: \
                where is that looked up, when the request comes in or when it is executed?
                """)
    }

    /// Groups come and go every half second; of MIT's Unreliable2 and 3.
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

    /// Clients append while configurations change and all groups restart, again and again.
    /// - Parameter rounds: how often.
    func appendThroughRestarts(rounds: Int) async throws {
        try await join(100)
        try await appendAllTheTime {
            for _ in 0..<rounds {
                try await join(102)
                try await join(101)
                try await sleep(for: .milliseconds(random(below: 900)))
                restartAll()
                try await sleep(for: .milliseconds(random(below: 900)))
                try await leave(101)
                try await leave(102)
                try await sleep(for: .milliseconds(random(below: 900)))
            }
            try await sleep(for: .seconds(2))
        }
    }
}
