import Harness
import Lab2RaftGrading
import LabRPC

// An inefficiency in Raft costs points in Lab 2, so it must not cost them again here.

extension ShardCluster {
    /// Reports that the service used more RPCs than allowed. If frequent heartbeats explain the excess, the finding
    /// cites Lab 2's requirement.
    /// - Parameters:
    ///   - failure: the finding.
    ///   - bound: the number of RPCs allowed.
    ///   - before: the traffic when counting began. The last group has had no shards since then.
    ///   - duration: the time since counting began.
    package func report(_ failure: LabFailure, exceeding bound: Int, since before: Traffic, over duration: Duration)
        throws
    {
        let (traffic, idle) = (world.network.traffic, machines(of: groupNumbers.suffix(1)))
        let heartbeats = idle.reduce(0) { $0 + traffic.requestsReceived[$1] - before.requestsReceived[$1] }
        let allowed = Int(duration / .milliseconds(100) + 1) * (idle.count - 1)
        // Every group runs the same Raft, and so does the shard master.
        let excess = max(0, heartbeats - allowed) * (groupNumbers.count + 1)
        let isRafts = traffic.calls - before.calls - excess <= bound
        try world.report(
            failure.citing(isRafts ? raftRequirement(.tooManyRPCs, "testWhoLeadsAsksForNoMoreVotes") : nil))
    }

    /// Uses a few appends to detect whether Raft delays new entries, for example until its next heartbeat.
    /// - Returns: the requirement of Lab 2 that such a delay violates, or nil if there is no delay.
    package func requirementOfSlowRaft(probing client: KVClient<Clerk>) async throws -> String? {
        let (group, probes) = (master.configurations.log.latest.shards[shard(of: 0)], 5)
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
