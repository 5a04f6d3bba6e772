import Harness
import Lab2RaftGrading
import LabRPC

// An inefficiency in Raft costs points in Lab 2, so it must not cost them again here.

extension ShardCluster {
    /// Reports that the service used more RPCs than allowed. If frequent heartbeats or Raft's messages for each
    /// append explain the excess, the finding cites Lab 2's requirement.
    /// - Parameters:
    ///   - failure: the finding.
    ///   - bound: the number of RPCs allowed.
    ///   - before: the traffic when counting began. The last group has had no shards since then.
    ///   - duration: the time since counting began.
    ///   - appends: how many appends a client has made since then.
    package func report(
        _ failure: LabFailure, exceeding bound: Int, since before: Traffic, over duration: Duration,
        appends: (count: Int, client: KVClient<Clerk>)? = nil
    ) throws {
        let traffic = world.network.traffic
        let idle = machines(of: groupNumbers.suffix(1))
        let counts: [Int] = idle.map { traffic.requestsReceived[$0] - before.requestsReceived[$0] }.sorted()
        let heartbeats = counts.reduce(0, +)
        let allowed = Int(duration / .milliseconds(100) + 1) * (idle.count - 1)
        // Extrapolate the idle group's excess heartbeats to all groups and the shard master, which run the same Raft.
        let excess = max(0, heartbeats - allowed) * (groupNumbers.count + 1)
        let isRafts = traffic.calls - before.calls - excess <= bound
        // Replies can be messages of their own, which only the leader receives. The median count is a follower's.
        let isRateFine: Bool = counts[counts.count / 2] * (idle.count - 1) <= allowed
        if !isRafts || isRateFine, let (count, client) = appends {
            let received = machines(of: groupNumbers).reduce(0) {
                $0 + traffic.requestsReceived[$1] - before.requestsReceived[$1]
            }
            let sent = traffic.callsMade[client.machineNumber] - before.callsMade[client.machineNumber]
            // The bound allows two messages for each append and follower, and etcd needs four.
            let share = 2 * count * (idle.count - 1)
            // A message that arrives twice is answered twice.
            let most = (share + 2 * allowed) * (world.network.conditions.duplication > 0 ? 3 : 1)
            let extra = min(most, received - sent - share - allowed * groupNumbers.count)
            if traffic.calls - before.calls - excess - extra <= bound {
                return try world.report(failure.citing(Rubric.batchedCommands))
            }
        }
        try world.report(
            failure.citing(isRafts ? raftRequirement(.tooManyRPCs, "testWhoLeadsAsksForNoMoreVotes") : nil))
    }

    /// Uses a few appends to detect whether Raft delays new entries, for example until its next heartbeat.
    /// - Returns: the requirement of Lab 2 that such a delay violates, or nil if there is no delay.
    package func requirementOfSlowRaft(probing client: KVClient<Clerk>) async throws -> String? {
        let group = master.configurations.log.latest.shards[shard(of: 0)]
        let probes = 5
        guard let servers = groups[group], let leader = servers.leader else { return nil }
        var delay = Duration.zero
        for _ in 0..<probes {
            let end = lastIndex(of: leader, in: group)
            async let write: Void = client.append("0", " probe")
            try await world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
                lastIndex(of: leader, in: group) > end
            }
            let start = world.now
            try await world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
                (0..<servers.size).contains { $0 != leader && lastIndex(of: $0, in: group) > end }
            }
            delay += world.now - start
            try await write
        }
        return delay / probes > .milliseconds(20)
            ? raftRequirement(.tooSlow, "testCommandsDoNotWaitForHeartbeats") : nil
    }

    private func raftRequirement(_ kind: LabFailure.Kind, _ test: String) -> String? {
        Rubric.raft.requirements.first { $0.kinds.contains(kind.rawValue) && $0.tests.contains(test) }?.number
    }
}
