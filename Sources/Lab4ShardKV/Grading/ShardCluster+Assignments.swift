import Harness
import Lab4ShardMasterGrading
import LabKit

// The assignments of shards that scenarios rely on. A shard master that does not balance the shards is a fault of Lab
// 4A, so it must neither crash a test of the groups nor make them look wrong.

extension ShardCluster {
    /// Adds groups in the run's only configuration. No shard moves, even in the final check, so a solution that cannot
    /// move shards yet can pass.
    /// - Throws: `unbalanced` if one of the groups gets no shard.
    package func assignShardsOnce(to groups: Int...) async throws {
        isStatic = true
        try await administrator.join(names(of: groups))
        for group in groups { try require(1, shardsOf: group, in: master.configurations.log.latest) }
    }

    /// If the last join or leave has left the shards unbalanced, moves them until they are balanced. The invariants
    /// have already reported the imbalance.
    package func completeRebalancing() async throws {
        let latest: ShardConfig = master.configurations.log.latest
        guard master.configurations.log.unbalanced.contains(latest.number)
        else { return }
        world.note("configuration \(latest.number) is unbalanced, so the test moves shards", by: MachineNames.tester)
        var owners: [Int] = latest.shards
        let present: [Int] = latest.groups.keys.sorted()
        func share(of group: Int) -> Int { owners.count { $0 == group } }
        while let largest = present.max(by: { share(of: $0) < share(of: $1) }),
            let smallest = present.min(by: { share(of: $0) < share(of: $1) }),
            share(of: largest) - share(of: smallest) > 1, let shard = owners.lastIndex(of: largest)
        {
            owners[shard] = smallest
            try await administrator.move(shard: shard, to: smallest)
        }
    }

    /// Whether the run has needed `completeRebalancing`, whose moves take longer than one configuration would.
    package var hasCompletedRebalancing: Bool {
        !master.configurations.log.unbalanced.isEmpty
    }

    /// Returns the shards that a group owns in the latest configuration.
    /// - Parameter count: how many the scenario needs. Any shard master that balances the shards must provide them.
    /// - Throws: `unbalanced` if there are fewer.
    package func shards(of group: Int, atLeast count: Int) async throws -> [Int] {
        let config: ShardConfig = try await administrator.query()
        try require(count, shardsOf: group, in: config)
        return config.shards.indices.filter { config.shards[$0] == group }
    }

    /// Returns the first shard that a group owns in the latest configuration.
    /// - Throws: `unbalanced` if there is none.
    package func firstShard(of group: Int) async throws -> Int { try await shards(of: group, atLeast: 1)[0] }

    private func require(_ count: Int, shardsOf group: Int, in config: ShardConfig) throws {
        let owned: Int = config.shards.count { $0 == group }
        guard owned < count else { return }
        throw LabFailure(
            .unbalanced, nodes: master.servers.numbers, index: config.number,
            message: """
                this test cannot check the groups, because the shard master has not divided the shards evenly. Group \
                \(group) owns \(owned) of the \(config.shards.count) shards in configuration \(config.number), and \
                the test needs it to own at least \(count).
                """,
            question: "Does the shard master pass the tests of Lab 4A? Does every join and leave rebalance the shards?"
        ).citing("4A.7")
    }
}
