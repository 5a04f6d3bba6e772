import Harness
import Lab2RaftGrading
import LabRPC

extension ShardCluster {
    /// Reports that the service used more RPCs than allowed. If frequent heartbeats explain the excess, the finding
    /// cites Lab 2's requirement, so that the habit is not charged again.
    /// - Parameters:
    ///   - failure: the finding.
    ///   - bound: how many RPCs were allowed.
    ///   - before: the traffic when counting began. The last group has had no shards since.
    ///   - duration: how long ago that was.
    package func report(_ failure: LabFailure, exceeding bound: Int, since before: Traffic, over duration: Duration)
        throws
    {
        let (traffic, idle) = (world.network.traffic, machines(of: groupNumbers.suffix(1)))
        let heartbeats = idle.reduce(0) { $0 + traffic.requestsReceived[$1] - before.requestsReceived[$1] }
        let allowed = Int(duration / .milliseconds(100) + 1) * (idle.count - 1)
        // Every group runs the same Raft, and so does the shard master.
        let excess = max(0, heartbeats - allowed) * (groupNumbers.count + 1)
        let isRafts = traffic.calls - before.calls - excess <= bound
        try world.report(failure.citing(isRafts ? "HEARTBEATS" : nil))
    }
}
