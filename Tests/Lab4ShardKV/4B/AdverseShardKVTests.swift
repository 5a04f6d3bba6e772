import Lab4ShardKVGrading
import Lab4ShardKVSolution
import Lab4ShardMasterSolution

/// Lab 4B under conditions that MIT's tests don't create.
///
/// The checks that `ShardKVTests` describes apply here too. A test also fails if a client waits for 20 s while no group
/// makes progress (`unanswered`), which is how a lost shard or a stuck migration shows.
final class AdverseShardKVTests: LabTestCase {
    /// Groups join and leave again immediately, so a shard must move on as soon as it arrives. No append may be lost or
    /// repeated.
    func testJoinAndLeaveAtOnce() {
        shardKV(Lab4.self, maxRaftState: 1000, points: 4) { cluster in
            try await cluster.join(100)
            try await cluster.appendAllTheTime {
                for _ in 0..<3 {
                    // While clients append, a group leaves before its shards can have arrived.
                    try await cluster.join(101)
                    try await cluster.leave(101)
                    try await cluster.sleep(for: .milliseconds(cluster.random(below: 150)))

                    // Two groups do the same. An invariant checks that no shard is served by two (`twoGroupsServe`).
                    try await cluster.join(102)
                    try await cluster.join(101)
                    try await cluster.leave(102)
                    try await cluster.leave(101)
                    try await cluster.sleep(for: .milliseconds(cluster.random(below: 600)))
                }
            }
        }
    }

    /// Two administrators move shards concurrently while a group joins and leaves. The clients' history must be
    /// linearizable.
    func testConcurrentMoves() {
        shardKV(Lab4.self, points: 4) { cluster in
            try await cluster.join(100, 101)
            let movers = (0..<2).map { _ in cluster.master.makeAdministrator() }
            try await cluster.useRandomKeys {
                try await withThrowingTaskGroup(of: Void.self) { tasks in
                    // While clients use random keys, each administrator moves twelve random shards.
                    for mover in movers {
                        tasks.addTask {
                            for _ in 0..<12 {
                                try await mover.move(
                                    shard: cluster.random(below: 10), to: 100 + cluster.random(below: 2))
                                try await cluster.sleep(for: .milliseconds(cluster.random(below: 300)))
                            }
                        }
                    }

                    // Meanwhile a third group joins and leaves twice, which rebalances the shards.
                    tasks.addTask {
                        for _ in 0..<2 {
                            try await cluster.join(102)
                            try await cluster.sleep(for: .milliseconds(cluster.random(below: 900)))
                            try await cluster.leave(102)
                            try await cluster.sleep(for: .milliseconds(cluster.random(below: 900)))
                        }
                    }
                    try await tasks.waitForAll()
                }
            }
        }
    }

    /// A group restarts many configurations behind and must apply each of them in order. After a longer outage, the
    /// other groups must still retry promptly.
    func testSeveralConfigurationsBehind() {
        shardKV(Lab4.self, maxRaftState: 1000, isTimed: true, points: 2) { cluster in
            try await cluster.join(100, 101)
            let client = cluster.makeClient()
            var values = try await cluster.fill(by: client)

            // Group 101 is down while it gains shards, leaves and joins again.
            cluster[101].crashAll()
            try await cluster.join(102)
            try await cluster.administrator.move(shard: 0, to: 101)
            try await cluster.administrator.move(shard: 1, to: 101)
            // Only the first move changes anything, but each may add a configuration.
            let given = try await cluster.firstShard(of: 100)
            for _ in 0..<13 { try await cluster.administrator.move(shard: given, to: 101) }
            try await cluster.leave(101)
            try await cluster.administrator.move(shard: 1, to: 102)
            try await cluster.join(101)
            try await cluster.sleep(for: .seconds(1))

            // It restarts, and no value may be lost. An invariant checks that it applies every configuration
            // (`configurationSkipped`).
            cluster[101].startAll()
            try await cluster.expectAndAppend(&values, by: client)
            try await cluster.leave(100)
            try await cluster.expectAndAppend(&values, by: client)

            // Two groups are down for 32 s, and one of them has a shard to receive and one to send. Group 101 must keep
            // retrying at a steady rate: the final recovery restarts them, and allows only 15 s (`notRecovered`).
            let (outgoing, incoming) = try await (cluster.firstShard(of: 101), cluster.firstShard(of: 102))
            for group in [100, 102] { cluster[group].crashAll() }
            try await cluster.administrator.move(shard: outgoing, to: 102)
            try await cluster.administrator.move(shard: incoming, to: 101)
            try await cluster.sleep(for: .seconds(32))
        }
    }

    /// An unreachable group or server must not delay the hand-over of shards to a group that can be reached.
    ///
    /// Of two groups that gain shards, one is unreachable, and so is one server of the other. Later, a group that is
    /// down must not delay a shard that the next configuration gives to another group.
    func testAGroupThatCannotBeReachedHoldsUpNobody() {
        shardKV(Lab4.self, isTimed: true, points: 2) { cluster in
            try await cluster.join(100)
            let client = cluster.makeClient()
            let values = try await cluster.fill(by: client)
            for group in cluster.groupNumbers { try await cluster.deposeFirstServer(of: group) }
            for (cut, reached) in [(101, 102), (102, 101)] {
                // Let earlier hand-overs be acknowledged, because a solution may wait for that before it continues.
                try await cluster.sleep(for: .seconds(1))
                // Messages to this group take longer than any sensible timeout.
                cluster.setLatency(.seconds(4), from: cluster.machines(of: [100]), to: cluster.machines(of: [cut]))
                // The same delay applies to messages to the first server of each group, which is not its leader.
                for (some, other) in [(100, reached), (reached, 100)] {
                    cluster.setLatency(.seconds(4), from: cluster.machines(of: [some]), to: [cluster[other].numbers[0]])
                }

                // Both groups join. The reachable one must serve its shards within 3 s.
                try await cluster.join(101, 102)
                let shards = try await cluster.shards(of: reached)
                let start = cluster.world.now
                let limit = Duration.seconds(3)
                let heal = {
                    cluster.setLatency(nil, from: cluster.machines(of: [100]), to: cluster.machines(of: [101, 102]))
                    cluster.setLatency(nil, from: cluster.machines(of: [101, 102]), to: cluster.machines(of: [100]))
                }
                cluster.world.enforces(limit, .tooSlow)
                try await cluster.expect(within: limit) {
                    for key in values.indices where shards.contains(cluster.shard(of: key)) {
                        try await cluster.makeClient().expect(values[key], at: "\(key)")
                    }
                } orReport: {
                    heal()
                    return cluster.delayedShardsFailure(shards, of: reached, by: cut, since: start)
                }

                // The shards return to group 100 for the next round.
                heal()
                try await cluster.leave(101, 102)
                try await cluster.expect(values, by: client)
            }

            // Finally, a shard must not wait behind an earlier one whose receiver is down.
            try await cluster.join(101, 102)
            try await cluster.expect(values, by: client)
            try await cluster.expectLaterShardToOvertake(values, by: client)
        }
    }
}

extension ShardCluster {
    /// Checks that a blocked hand-over does not delay a later one. Group 100 must send a shard to group 101, which is
    /// down, and in the next configuration another shard to group 102.
    fileprivate func expectLaterShardToOvertake(_ values: [String], by client: KVClient<Clerk>) async throws {
        let overtaking = world.mark("a group applies the next configuration while a hand-over is blocked")
        let owned = try await shards(of: 100, atLeast: 2)
        guard let key = values.indices.first(where: { shard(of: $0) == owned[1] }) else { return }
        self[101].crashAll()
        try await administrator.move(shard: owned[0], to: 101)
        try await administrator.move(shard: owned[1], to: 102)
        let number = master.latestNumber
        // Skip the check for a solution that finishes its hand-overs before it applies the next configuration.
        let haveApplied = try await world.wait(within: .seconds(2)) {
            [100, 102].allSatisfy { reached(by: $0) >= number }
        }
        overtaking.reach(if: haveApplied)
        let limit = Duration.seconds(10)
        world.enforces(limit, .unanswered)
        guard haveApplied,
            try await !world.ends(within: limit, { try await client.expect(values[key], at: "\(key)") })
        else { return }
        throw LabFailure(
            .unanswered, nodes: machines(of: [100, 102]),
            message: """
                groups 100 and 102 have been in configuration \(number) for 10 s. It moves shard \(owned[1]) from \
                group 100 to group 102, and the two are connected, but a client still has no answer for that shard. \
                Group 101, which gains shard \(owned[0]) in the previous configuration, is down. \(situation)
                """,
            question: "Does each shard move independently, or can it wait behind a shard whose receiver is down?")
    }

    /// Restarts a group's first server if it is the leader.
    fileprivate func deposeFirstServer(of group: Int) async throws {
        guard [nil, 0].contains(self[group].leader) else { return }
        self[group].crash(0)
        try await world.wait(within: .seconds(5)) { self[group].leader != nil }
        self[group].start(0)
    }

    fileprivate func delayedShardsFailure(_ shards: [Int], of group: Int, by cut: Int, since start: VirtualTime)
        -> LabFailure
    {
        let list = shards.map(String.init).joined(separator: " ")
        if hasCompletedRebalancing {
            return LabFailure(
                .unbalanced, nodes: master.servers.numbers,
                message: """
                    group \(group) did not serve shards \(list) in time, but the groups may not be the cause. The \
                    shard master did not divide the shards evenly, so the test had to move them one at a time.
                    """,
                question: "Does every join and leave rebalance the shards?"
            ).citing("4A.7")
        }
        return LabFailure(
            .tooSlow, nodes: machines(of: [100, group]),
            message: """
                group 100 gave shards to groups 101 and 102. Its messages to group \(cut) and to \
                \(self[group].names[0]) are delayed, and so are those of group \(group) to \(self[100].names[0]). The \
                other servers of groups 100 and \(group) reply. Group \(group) still \
                did not serve shards \(list) after \((world.now - start).inSeconds) s. \(situation)
                """,
            question: """
                Does each push or pull of a shard run concurrently? Does a call to another group have a timeout, \
                after which the next server is tried?
                """)
    }
}
