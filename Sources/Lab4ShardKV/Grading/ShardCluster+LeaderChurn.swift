import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading
import LabKit

extension ShardCluster {
    /// In each turn, changes one group's leader every few round trips while shards move to or from that group and
    /// clients use the keys `0` and `5`. The last leader must finish the migrations, even if no client calls it.
    /// - Parameter turns: the number of turns. Each usually takes 4 s of the test's time, and at most 30 s.
    /// - Throws: `unanswered` if a migration gets stuck.
    public func runLeaderChurn(turns: Int) async throws {
        let clients = BackgroundClients(for: (0..<4).map { _ in makeClient() }, in: world)
        let administrators = BackgroundClients(for: [administrator], in: world)
        var number = 0
        for _ in 0..<turns {
            let group = groupNumbers[random(below: groupNumbers.count)]
            guard let rules = raftRules[group] else { return }
            let isUsed = world.random.chance(0.6)
            reconfigure(group, by: administrators)
            let leaderChurn = LeaderChurn(of: self[group], watchedBy: rules, crashes: true)
            try await leaderChurn.run(elections: 2 + random(below: 3), lingering: 0.5) { _ in
                if world.random.chance(0.08) { reconfigure(group, by: administrators) }
                guard isUsed else { return }
                number += 1
                let key = random(below: 2) == 0 ? "0" : "5"
                let value = " \(number)"
                let isRead = world.random.chance(0.6)
                clients.give { if isRead { try await $0.get(key) } else { try await $0.append(key, value) } }
            }
            _ = try await administrators.finish(within: .seconds(10))
            try await expectMigrationsToEnd(within: .seconds(12), afterLeadersOf: group)
            // Ignore a timeout here, because `failIfClientsWait` reports stuck clients.
            _ = try await clients.finish(within: .seconds(25))
        }
    }

    /// Requests a configuration in which a group gains or loses shards.
    private func reconfigure(_ group: Int, by administrators: BackgroundClients<Administrator<MasterClerk>>) {
        let latest = master.configurations.log.latest
        let others = latest.groups.keys.filter { $0 != group }.sorted()
        if latest.groups[group] == nil {
            return administrators.give { [names = names(of: [group])] in try await $0.join(names) }
        }
        guard let other = others.randomElement(using: &world.random) else { return }
        if world.random.chance(0.4) { return administrators.give { try await $0.leave([group]) } }
        let shard = shard(of: 5 * random(below: 2))
        administrators.give { try await $0.move(shard: shard, to: latest.shards[shard] == group ? other : group) }
    }

    private func expectMigrationsToEnd(within limit: Duration, afterLeadersOf group: Int) async throws {
        world.enforces(limit, .unanswered)
        let start = world.now
        let haveEnded = try await world.wait(within: limit, lookingEvery: .milliseconds(50)) {
            let latest = master.configurations.log.latest
            return latest.shards.enumerated().allSatisfy { shard, owner in
                reached(by: owner) == latest.number && reports(owner, of: shard)
            }
        }
        if haveEnded { return }
        // The estimate may be wrong, but a client's wait is certain.
        if !showsShards, try await answersForAllShards(within: .seconds(5)) { return }
        var failure = LabFailure(
            .unanswered, nodes: self[group].numbers,
            message: """
                group \(group) went through several short leaderships. All servers have been connected for \
                \(limit.inSeconds) s since then, but some group does not serve all of its shards in the latest \
                configuration. \(situation)
                """,
            question: """
                Does every new leader first commit a command of its own? Does it then find all remaining work in the \
                state machine, instead of relying on what it proposed or sent in an earlier term?
                """)
        // The relevant events are those at the start of the last leader's term.
        failure.lastEvent = start + .seconds(1)
        throw failure
    }
}
