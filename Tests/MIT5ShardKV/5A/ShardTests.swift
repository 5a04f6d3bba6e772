import MIT2KVServerSolution
import MIT5ShardKVGrading
import MIT5ShardKVSolution

/// The types under test.
typealias Sharded = ShardedStoreCluster<SingleServer, ShardServer, ShardController, ShardClerk>

/// MIT5A: a controller moves shards between groups. These are MIT's tests, and one of 0 points.
///
/// In every test, at most one group may serve a shard, and the clients' history must be linearizable.
final class ShardTests: LabTestCase {
    /// A query returns the first configuration. No group is running.
    func testInitQuery() {
        shardedStore(Sharded.self, points: 2) { cluster in
            let group = cluster.makeGroup()
            try await cluster.controller.initConfig(ShardMap().joining(group, servers: cluster[group].names))
            // No assertion is needed: the grader checks that a query returns a proposed configuration, and
            // there is only one.
            _ = try await cluster.controller.query()
        }
    }

    /// One group serves all keys, before and after its leader crashes.
    func testStaticOneShardGroup() {
        shardedStore(Sharded.self, points: 3) { cluster in
            let keys = try await cluster.setUpWithKeys()
            try await keys.check()
            cluster.crashLeader(of: 1)
            try await keys.check()
        }
    }

    /// A second group joins. While either group is down, some keys cannot be read.
    func testJoinBasic() {
        shardedStore(Sharded.self, points: 4) { cluster in
            let keys = try await cluster.setUpWithKeys()
            try await cluster.joinGroups(1)
            for group in [1, 2] {
                try await cluster.expectUnavailability(of: group, keys)
                try await keys.check()
            }
        }
    }

    /// After a second group has joined, the first one's snapshots no longer hold the shards that it gave away.
    func testDeleteBasic() {
        shardedStore(Sharded.self, maxRaftState: 10_000, points: 4) { cluster in
            let keys = try await cluster.setUpWithKeys(valueSize: 1000)
            // A get adds little to the log, or nothing. Only puts are sure to make every server take a new snapshot.
            func rewrite(_ versions: ClosedRange<Int>) async throws {
                for version in versions {
                    for (key, value) in keys.pairs {
                        try await keys.client.putAtLeastOnce(key, value, version: version)
                    }
                }
            }
            try await rewrite(1...1)
            let before = cluster.snapshotSize(of: 1)
            try await cluster.joinGroups(1)
            for _ in 0..<5 {
                for (key, value) in keys.pairs { try await keys.client.expect(value, version: 2, at: key) }
            }
            try await rewrite(2...4)
            let first = cluster.snapshotSize(of: 1)
            let second = cluster.snapshotSize(of: 2)
            cluster.world.enforces(10_000, "bytes", .stateTooLarge, citing: Rubric.oldShardsAreDeleted)
            guard before == 0 || first + second > before + 10_000 else { return }
            try cluster.world.report(
                LabFailure(
                    .stateTooLarge, nodes: cluster[1].numbers,
                    message: """
                        group 1's snapshot took \(before) bytes before group 2 joined. Now it takes \(first) and group \
                        2's takes \(second), for as many values of the same size; the limit for both is \
                        \(before + 10_000).
                        """,
                    question: before == 0
                        ? "Does the server take snapshots when maxRaftState is set?"
                        : "Does the controller send a deletion after each installation? Does that remove the data?"
                ).citing(Rubric.oldShardsAreDeleted))
        }
    }

    /// A second group joins, and the first one leaves, is shut down, and joins again.
    func testJoinLeaveBasic() {
        shardedStore(Sharded.self, points: 4) { cluster in
            let keys = try await cluster.setUpWithKeys()
            try await cluster.joinGroups(1)
            try await cluster.expectUnavailability(of: 1, keys)
            try await keys.check()
            try await cluster.leave(1)
            try await keys.check()
            try await cluster.join(1)
            try await keys.check()
            try await cluster.expectUnavailability(of: 2, keys)
        }
    }

    /// Eight groups join, and then leave.
    func testManyJoinLeaveReliable() {
        shardedStore(Sharded.self, points: 3, Self.manyJoinLeave)
    }

    /// Eight groups join and leave on an unreliable network.
    func testManyJoinLeaveUnreliable() {
        shardedStore(Sharded.self, isUnreliable: true, points: 3, Self.manyJoinLeave)
    }

    @Sendable private static func manyJoinLeave(_ cluster: Sharded) async throws {
        let keys = try await cluster.setUpWithKeys()
        let groups = try await cluster.joinGroups(8)
        try await cluster.expectUnavailability(of: groups[0], keys)
        try await keys.check()
        for group in groups { try await cluster.leave(group) }
        try await keys.check()
    }

    /// All servers of three groups crash and restart. No key may be lost.
    func testShutdown() {
        shardedStore(Sharded.self, points: 3) { cluster in
            let keys = try await cluster.setUpWithKeys()
            try await cluster.joinGroups(2)
            try await cluster.expectUnavailability(of: 2, keys)
            try await keys.check()
            for group in 1...3 { cluster[group].crashAll() }
            for group in 1...3 { cluster[group].startAll() }
            try await keys.check()
        }
    }

    /// Two of five groups are down. The keys of two others must be read within 2 s.
    func testProgressShutdown() {
        shardedStore(Sharded.self, isTimed: true, points: 3) { cluster in
            let keys = try await cluster.setUpWithKeys()
            try await cluster.joinGroups(4)
            for group in [2, 3] { cluster[group].crashAll() }
            let config = try await cluster.controller.query()
            let available = keys.inShards { [4, 5].contains(config.shards[$0]) }
            try await cluster.expectGets(within: .seconds(2), citing: Rubric.runningGroupsAnswer, available.check)
        }
    }

    /// While groups keep joining and leaving, a client completes 100 gets in 4 s. Its shards stay at groups from which
    /// other shards move.
    func testProgressJoin() {
        shardedStore(Sharded.self, isTimed: true, points: 3) { cluster in
            let keys = try await cluster.setUpWithKeys()
            try await cluster.joinGroups(4)
            let joined = try await cluster.controller.query().joining(6, servers: [])
            let left = joined.leaving(6)
            let involved = left.shards.indices.filter { joined.shards[$0] != left.shards[$0] }.map { left.shards[$0] }
            let unmoved = keys.inShards { joined.shards[$0] == left.shards[$0] && involved.contains(left.shards[$0]) }

            let isOver = Flag()
            let gets = Counter()
            let world = cluster.world
            let changes = cluster.inBackground {
                while !isOver.isSet { try await cluster.leave(cluster.joinGroups(1)[0]) }
            }
            let start = world.now
            try await cluster.expectGets(within: .seconds(8), citing: Rubric.unmovedShardsAnswer) {
                while world.now - start < .seconds(4) {
                    try await unmoved.check()
                    gets.count += unmoved.pairs.count
                    // To keep the run short, limit each client to three times the required rate of gets.
                    let due = start + .seconds(4) * gets.count / 300
                    if world.now < due { try await world.sleep(for: due - world.now) }
                }
            }
            world.enforces(100, "gets", .tooSlow, citing: Rubric.unmovedShardsAreFast)
            world.enforces(.seconds(4), .tooSlow, citing: Rubric.unmovedShardsAreFast)
            if gets.count < 100 {
                try world.report(
                    LabFailure(
                        .tooSlow, nodes: [keys.client.machineNumber],
                        message: "only \(gets.count) gets of shards that do not move ended in 4 s; 100 are required.",
                        question: "Does a move affect only its own shard? Does the clerk remember each group's leader?"
                    ).citing(Rubric.unmovedShardsAreFast))
            }
            isOver.isSet = true
            try await cluster.finish([changes])
        }
    }

    /// One client writes a key while eight groups join and leave.
    func testOneConcurrentClerkReliable() {
        shardedStore(Sharded.self, points: 3) { try await $0.joinAndLeave(withClients: 1) }
    }

    /// Ten clients compete to write a key while eight groups join and leave.
    func testManyConcurrentClerkReliable() {
        shardedStore(Sharded.self, points: 3) { try await $0.joinAndLeave(withClients: 10) }
    }

    /// One client writes a key while eight groups join and leave, on an unreliable network.
    func testOneConcurrentClerkUnreliable() {
        shardedStore(Sharded.self, isUnreliable: true, points: 3) { try await $0.joinAndLeave(withClients: 1) }
    }

    /// Ten clients compete to write a key while eight groups join and leave, on an unreliable network.
    func testManyConcurrentClerkUnreliable() {
        shardedStore(Sharded.self, isUnreliable: true, points: 3) { try await $0.joinAndLeave(withClients: 10) }
    }

    /// A shard's deletion is delayed. One client writes at its new owner, and another then asks the old one, which must
    /// not return the frozen value (MIT5A.6).
    func testDelayedDeletion() {
        shardedStore(Sharded.self, points: 0) { try await $0.readWhileDeletionIsDelayed() }
    }
}
