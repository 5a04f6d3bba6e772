import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading
import LabKit

// Schedules in which a shard leaves its group and returns while clients' commands wait.
//
// A server that restarts from a snapshot is behind its own log. It may serve a shard in that state, although the log
// already gives the shard away and takes it back. A command that it accepts then is executed when the group owns the
// shard again, but does not have the data. Independent faults seldom line up like this.

extension ShardCluster {
    /// Sends a few shards away and back, and interrupts their groups before they have arrived.
    func attackReturningShards() async throws {
        try await join(groupNumbers)
        let writer: KVClient<Clerk> = makeClient()
        let clients: BackgroundClients<KVClient<Clerk>> = BackgroundClients(
            for: (0..<3).map { _ in makeClient() }, in: world)
        var operations: Int = 0
        for round in 0...random(below: 3) where !world.leavesOut("faults") {
            let key: Int = random(below: ShardConfig.shardCount)
            func startOperation() {
                operations += 1
                let value: String? = world.random.chance(0.5) ? "\(operations);" : nil
                clients.give {
                    if let value { try await $0.append("\(key)", value) } else { try await $0.get("\(key)") }
                }
            }
            try await writer.append("\(key)", "round \(round);")
            if world.random.chance(0.8) { try await provokeSnapshot(of: shard(of: key), by: writer) }
            if world.random.chance(0.5) { startOperation() }
            guard let owner = try await moveAwayAndBack(shard(of: key)) else { return }
            interrupt(owner)
            for _ in 0..<4 {
                startOperation()
                try await sleep(for: .milliseconds(random(below: 500)))
            }
            setLatency(nil, from: self[owner].numbers, to: self[owner].numbers)
            setLinksBetween(machines(of: groupNumbers), master.servers.numbers, areUp: true)
            // If a client is stuck, the run reaches its time limit, and the report says why.
            while try await !clients.finish(within: .seconds(10)) {}
            try await writer.get("\(key)")
        }
    }

    /// Writes so much to a shard that its group takes a snapshot now, and has room in its log for what follows.
    func provokeSnapshot(of shard: Int, by client: KVClient<Clerk>) async throws {
        guard let maxRaftState, let key = (10..<100).first(where: { self.shard(of: $0) == shard }) else { return }
        try await client.put("\(key)", String(repeating: "x", count: maxRaftState))
    }

    /// Gives a shard to another group and takes it back, and waits until its owner has applied both configurations. The
    /// other group is usually cut off from the shard master in between, so that it keeps the data.
    /// - Returns: the owner; nil if the shard has none.
    private func moveAwayAndBack(_ shard: Int) async throws -> Int? {
        let owner: Int = master.configurations.log.latest.shards[shard]
        guard groups[owner] != nil, let other = groupNumbers.first(where: { $0 != owner }) else { return nil }
        for group in [other, owner] {
            try await administrator.move(shard: shard, to: group)
            try await world.wait(within: .seconds(2)) { reached(by: group) >= master.latestNumber }
            if group == other, world.random.chance(0.8) {
                setLinksBetween(self[other].numbers, master.servers.numbers, areUp: false)
            }
        }
        return owner
    }

    /// Restarts a group's leader or all its servers, and usually slows its commits, so that requests reach the next
    /// leader before it has executed its log.
    private func interrupt(_ group: Int) {
        let servers: ReplicaGroup<Server> = self[group]
        if world.random.chance(0.8) {
            setLatency(.milliseconds(20 + random(below: 40)), from: servers.numbers, to: servers.numbers)
        }
        if world.random.chance(0.2), let leader = servers.leader { servers.crash(leader) } else { servers.crashAll() }
        servers.startAll()
    }
}
