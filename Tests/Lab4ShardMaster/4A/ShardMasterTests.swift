import Lab4ShardMasterGrading
import Lab4ShardMasterSolution

/// Lab 4A: the shard master. These are MIT's tests.
///
/// In every test, invariants check each configuration that a server holds or returns. It must follow from the previous
/// one by one request (`unexpectedCommit`), and a rebalancing must be even (`unbalanced`) and move as few shards as
/// possible (`needlessMoves`).
final class ShardMasterTests: LabTestCase {
    /// Groups join and leave, and shards are moved. Queries must return the right configurations, including old ones
    /// while a server is down.
    func testBasic() {
        shardMaster(ShardMaster.self, Clerk.self, points: 5) { cluster in
            let administrator = cluster.makeAdministrator()

            // Two groups join and leave. Each configuration must list exactly the groups that are present.
            var remembered = [try await cluster.expectGroups([], by: administrator)]
            try await administrator.join(cluster.names([1]))
            remembered.append(try await cluster.expectGroups([1], by: administrator))
            try await administrator.join(cluster.names([2]))
            remembered.append(try await cluster.expectGroups([1, 2], by: administrator))
            try await administrator.leave([1])
            remembered.append(try await cluster.expectGroups([2], by: administrator))
            try await administrator.leave([2])
            remembered.append(try await cluster.expectGroups([], by: administrator))

            // A number that is too high stands for the latest configuration.
            try await administrator.query(1000)

            // Each server in turn is down. An invariant checks that old configurations stay the same
            // (`configurationsDiffer`).
            for server in 0..<cluster.servers.size {
                cluster.servers.crash(server)
                for config in remembered { try await administrator.query(config.number) }
                cluster.servers.start(server)
            }

            // Two new groups exchange all their shards, one move at a time.
            try await cluster.moveShards(by: administrator)
        }
    }

    /// A single join or leave names several groups, and must take effect for all of them.
    func testMulti() {
        shardMaster(ShardMaster.self, Clerk.self, points: 4) { cluster in
            let administrator = cluster.makeAdministrator()

            // Two groups join in one request, and then a third.
            try await administrator.join(cluster.names([1, 2]))
            try await cluster.expectGroups([1, 2], by: administrator)
            try await administrator.join(cluster.names([3]))
            try await cluster.expectGroups([1, 2, 3], by: administrator)

            // Two groups leave in one request, and then the last.
            try await administrator.leave([1, 3])
            try await cluster.expectGroups([2], by: administrator)
            try await administrator.leave([2])
            try await cluster.expectGroups([], by: administrator)
        }
    }

    /// Ten administrators add and remove groups concurrently. The result must have the right groups and be balanced.
    func testConcurrentJoinAndLeave() {
        shardMaster(ShardMaster.self, Clerk.self, points: 4) { try await $0.joinAndLeaveConcurrently(isMulti: false) }
    }

    /// Ten administrators concurrently add and remove several groups in each request. The result must have the right
    /// groups.
    func testConcurrentMultiJoinAndLeave() {
        shardMaster(ShardMaster.self, Clerk.self, points: 4) { try await $0.joinAndLeaveConcurrently(isMulti: true) }
    }

    /// `rebalanced` is called on 200 random assignments. Its result must be even, move as few shards as possible, and
    /// not depend on dictionary order.
    func testMinimalTransfers() {
        shardMaster(ShardMaster.self, Clerk.self, points: 5) { try await $0.tryRebalancing(divisions: 200) }
    }

    /// The leader crashes repeatedly, and each new leader must return the same configuration as its predecessor.
    func testSameConfigurationOnAllServers() {
        shardMaster(ShardMaster.self, Clerk.self, points: 4) { cluster in
            let takeover = cluster.world.mark("a new leader answers the same query as its predecessor")
            let administrator = cluster.makeAdministrator()

            // Ten shards can be divided among seven groups in many ways, and all servers must choose the same one.
            try await administrator.join(cluster.names(Array(1...7)))
            for _ in 0..<cluster.servers.size {
                // A query must return the same result before and after the leader crashes.
                let before = try await administrator.query()
                guard let leader = cluster.servers.leader else { continue }
                cluster.servers.crash(leader)
                let after = try await administrator.query()
                takeover.reach()
                guard before == after else {
                    throw LabFailure(
                        .configurationsDiffer, nodes: cluster.servers.numbers, index: after.number,
                        message: """
                            the leader crashed, and the next leader answered a query with \(after.shards), although \
                            nothing has changed since the old leader returned \(before.shards).
                            """,
                        question: """
                            Does a configuration depend on anything besides the commands, such as the order of a \
                            dictionary's keys?
                            """)
                }

                // The server restarts, and the shards are rebalanced twice more.
                cluster.servers.start(leader)
                try await administrator.join(cluster.names([8]))
                try await administrator.leave([8])
            }
        }
    }
}

extension MasterCluster {
    /// Moves every shard to the other of two groups. Each move must add a configuration, and change only its own shard.
    fileprivate func moveShards(by administrator: Administrator<Clerk>) async throws {
        try await administrator.join(names([503]))
        try await administrator.join(names([504]))
        let wanted = try await administrator.query().shards.map { $0 == 503 ? 504 : 503 }
        for (shard, group) in wanted.enumerated() {
            let before = try await administrator.query()
            try await administrator.move(shard: shard, to: group)
            let after = try await administrator.query()
            if after.number <= before.number {
                throw LabFailure(
                    .wrongValue, nodes: servers.numbers, index: after.number,
                    message: """
                        the move of shard \(shard) to group \(group) returned, but the latest configuration is still \
                        number \(before.number).
                        """,
                    question: "Does a move add a configuration? Does it return only after it has been executed?")
            }
        }
        let config = try await administrator.query()
        guard config.shards == wanted else {
            throw LabFailure(
                .wrongValue, nodes: servers.numbers, index: config.number,
                message: "after ten moves, configuration \(config.number) is \(config.shards) instead of \(wanted).",
                question: "Does a move change only its own shard, without rebalancing?")
        }
        // There is no group 505. MIT's tester does not try this, so only the invariants check the outcome.
        try await administrator.move(shard: 0, to: 505)
        try await administrator.query()
        try await administrator.leave([503])
        try await administrator.leave([504])
    }

    /// MIT's concurrent joins and leaves: ten administrators at once.
    /// - Parameter isMulti: whether each joins and leaves several groups at a time.
    fileprivate func joinAndLeaveConcurrently(isMulti: Bool) async throws {
        let administrator = makeAdministrator()
        let groups = (0..<10).map { 100 + 10 * $0 }

        // Each administrator adds several groups, and removes all but one. Exactly those ten must remain.
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            for group in groups {
                let own = makeAdministrator()
                tasks.addTask {
                    if isMulti {
                        try await own.join(self.names([group, group + 1000, group + 2000]))
                        try await own.leave([group + 1000, group + 2000])
                    } else {
                        try await own.join(self.names([group + 1000]))
                        try await own.join(self.names([group]))
                        try await own.leave([group + 1000])
                    }
                }
            }
            try await tasks.waitForAll()
        }
        try await expectGroups(groups, by: administrator)

        // Five more groups join and leave. An invariant checks that no shard moves without need (`needlessMoves`).
        let more = (11...15).map { $0 }
        if isMulti {
            try await administrator.join(names(more))
            try await expectGroups(groups + more, by: administrator)
            try await administrator.leave(more)
        } else {
            for group in more { try await administrator.join(names([group])) }
            try await expectGroups(groups + more, by: administrator)
            for group in more { try await administrator.leave([group]) }
        }
        try await expectGroups(groups, by: administrator)
    }
}
