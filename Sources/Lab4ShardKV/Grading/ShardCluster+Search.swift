import Adversary
import Harness
import KeyValueClients
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading
import LabKit

extension LabTestCase {
    /// Lets an adversary search for a schedule in which the sharded store is unsafe, or does not recover when the
    /// faults end.
    /// - Parameters:
    ///   - solution: the types under test.
    ///   - steps: the budget for each seed.
    ///   - points: the points that the test earns if all its seeds pass.
    public func searchShardKV<Solution: ShardedSolution>(
        _ solution: Solution.Type, steps: Int, points: Int, file: StaticString = #filePath, line: UInt = #line
    ) {
        let target = SearchTarget(ShardCluster<Solution>.self) { random in
            // Groups of two servers make migrations cheap.
            .init(
                groups: random.pick(2, 2, 3), servers: random.pick(2, 3, 3),
                maxRaftState: random.pick(nil, 200, 1000), isTimed: true)
        } attack: {
            try await $0.attack()
        }
        let returns = SearchTarget(ShardCluster<Solution>.self) { random in
            .init(groups: 2, servers: random.pick(2, 3, 3), maxRaftState: random.pick(1000, 3000), isTimed: true)
        } attack: {
            try await $0.attack(orFollow: $0.attackReturningShards)
        }
        let transfers = SearchTarget(ShardCluster<Solution>.self) { random in
            .init(groups: 3, servers: random.pick(2, 2, 3), maxRaftState: random.pick(nil, 1000, 1000), isTimed: true)
        } attack: {
            try await $0.attack(orFollow: $0.attackTransfers)
        }
        search([target, target, returns, transfers], steps: steps, points: points, file: file, line: line)
    }
}

extension ShardCluster {
    fileprivate func attack(orFollow script: () async throws -> Void) async throws {
        // Only the adversary injects rare faults.
        guard world.rareFault == nil else { return try await attack() }
        world.findings.circumstances.insert(.underAdversary)
        try await script()
    }

    fileprivate func attack() async throws {
        let targets = groupNumbers.compactMap(target)
        let shardMaster: Target = master.target
        shardMaster.isConfigurationService = true
        var model = FaultModel(.service)
        model.strandsLeaders = true
        // The shard master is attacked too, but less often than a group.
        let adversary = Adversary(
            against: targets + targets + [shardMaster], within: model, hasAdministration: true,
            in: world)
        let keys = ["0", "5", "9"]
        let workload = StoreWorkload(for: adversary, keys: keys, emptiesKeys: true, make: makeClient, restart: restart)
        let administrators = ClientPool(of: 1, for: adversary, make: { self.administrator }, machine: \.machineNumber)
        let dice = adversary.dice
        let mayBeEmpty = adversary.dice.chance(0.3)
        administrators.start(at: nil) { [first = names(of: [groupNumbers[0]])] in try await $0.join(first) }
        let demand = answers(about: keys, after: administrators)
        try await adversary.run(demanding: demand, work: workload.work) { _ in
            administrators.start(at: nil) { [self] in try await reconfigure(by: $0, dice, mayBeEmpty: mayBeEmpty, keys)
            }
        }
        try await administrators.finish()
        // Make sure that some group owns the shards, or the clients would wait forever.
        if master.configurations.log.latest.groups.isEmpty { try await join(groupNumbers[0]) }
        try await workload.finish()
    }

    /// The requirement that a new client can read the keys after the last reconfiguration and its migrations.
    private func answers(about keys: [String], after administrators: ClientPool<Administrator<MasterClerk>>)
        -> ProgressRequirement
    {
        var demand = ProgressRequirement(
            .unanswered, citing: "4B.7", lack: "the migrations stalled, or a client had no answer",
            question: """
                Do clerks, hand-overs and queries of the shard master try every server of a group? Which group is \
                waiting for a shard, and what is the previous owner waiting for?
                """, situation: { self.situation }
        ) { [self] _ in
            try await administrators.finish()
            guard !master.configurations.log.latest.groups.isEmpty else { return }
            let client = makeClient()
            for key in keys { try await client.get(key) }
        }
        demand.milestones = { [self] in
            let states = groupNumbers.flatMap { group in
                self[group].runningServers.compactMap { self[group].look(at: $0) { $0.inspect() } }
            }
            return [master.latestNumber] + states.flatMap { [$0.configuration.number, $0.serves.count] }
        }
        // MIT's own clerk takes a leader's word that its group lacks a shard.
        demand.mayRefuse = { [self] leader in
            groupNumbers.contains { number in
                let group: ReplicaGroup<Server> = self[number]
                guard let server = group.numbers.firstIndex(of: leader) else { return false }
                func shards(of server: Int) -> Set<Int> { Set(group.look(at: server) { $0.inspect().serves } ?? []) }
                func commits(of server: Int) -> Int { raftRules[number]?.lastSeen(server).commitIndex ?? 0 }
                return group.runningServers.contains {
                    showsShards
                        ? !shards(of: $0).isSubset(of: shards(of: server)) : commits(of: $0) > commits(of: server)
                }
            }
        }
        return demand
    }

    private func target(_ group: Int) -> Target? {
        raftRules[group].map { Target(self[group], watchedBy: $0) }
    }

    /// Makes one to three changes that move the shards of some keys.
    private func reconfigure(
        by administrator: Administrator<MasterClerk>, _ dice: Dice, mayBeEmpty: Bool, _ keys: [String]
    ) async throws {
        for _ in 0..<dice.pick(1, 1, 2, 3) {
            let latest = master.configurations.log.latest
            let group = dice.pick(from: groupNumbers) ?? Self.firstGroup
            if latest.groups[group] == nil {
                try await administrator.join(names(of: [group]))
            } else if mayBeEmpty, dice.chance(0.4) {
                try await administrator.leave(latest.groups.keys.sorted())
            } else if latest.groups.count > 1, dice.chance(0.5) {
                try await administrator.leave([group])
            } else if let key = dice.pick(from: keys) {
                try await administrator.move(shard: latest.shard(of: key), to: group)
            }
        }
    }
}
