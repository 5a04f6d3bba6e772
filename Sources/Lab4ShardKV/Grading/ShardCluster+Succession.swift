import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading
import LabKit

extension ShardCluster {
    /// The groups take turns: in one of them a few leaders follow each other, each for a few round trips, while shards
    /// come to it or leave it, and clients use the keys `0` and `5`. Whoever leads last must finish what the others
    /// began, though no client may ask it for anything.
    /// - Parameter turns: how many there are; each takes up to 30 s of the test's time, and usually 4.
    /// - Throws: `unanswered` if a migration comes to a standstill.
    public func runSuccessions(turns: Int) async throws {
        let clients = Errands(for: (0..<4).map { _ in makeClient() }, in: world)
        let administrators = Errands(for: [administrator], in: world)
        var number = 0
        for _ in 0..<turns {
            let group = groupNumbers[random(below: groupNumbers.count)]
            guard let rules = raftRules[group] else { return }
            let isUsed = world.random.chance(0.6)
            reconfigure(group, by: administrators)
            let succession = Succession(of: self[group], watchedBy: rules, crashes: true)
            try await succession.run(elections: 2 + random(below: 3), lingering: 0.5) { _ in
                if world.random.chance(0.08) { reconfigure(group, by: administrators) }
                guard isUsed else { return }
                number += 1
                let (key, value, isRead) = (random(below: 2) == 0 ? "0" : "5", " \(number)", world.random.chance(0.6))
                clients.give { if isRead { try await $0.get(key) } else { try await $0.append(key, value) } }
            }
            _ = try await administrators.finish(within: .seconds(10))
            try await expectMigrationsToEnd(within: .seconds(12), afterLeadersOf: group)
            // Who waits longer than that is found by the look at all clients.
            _ = try await clients.finish(within: .seconds(25))
        }
    }

    /// Asks for a configuration in which a group gets shards, or loses some.
    private func reconfigure(_ group: Int, by administrators: Errands<Administrator<MasterClerk>>) {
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
        guard !haveEnded else { return }
        var failure = LabFailure(
            .unanswered, nodes: self[group].numbers,
            message: """
                group \(group) had some leaders in a row, each for a moment. All servers have been able to talk for \
                \(limit.inSeconds) seconds since, but not every shard is where it belongs. \(situation)
                """,
            question: """
                Does a new leader commit a command of its own first, always, and then find all that is left to do in \
                the state machine? What a server remembers outside it, of what it has proposed or sent, may be of a \
                term whose entries are lost.
                """)
        // The cause lies where the last leader began, not here.
        failure.lastEvent = start + .seconds(1)
        throw failure
    }
}
