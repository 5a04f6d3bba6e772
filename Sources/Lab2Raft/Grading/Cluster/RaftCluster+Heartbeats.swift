import Harness
import LabRPC

// Overly frequent heartbeats can also exceed the limits on bytes. These checks then blame the heartbeats, instead of
// reporting resent entries as a second mistake.

/// What a leader sent while it had no commands to replicate.
package struct IdleTraffic: Sendable {
    /// The requests that each follower got in a second.
    fileprivate let heartbeatRate: Int
    /// The average size of an RPC, times the share of heartbeats that exceeded the allowed rate.
    fileprivate let excessBytesPerCall: Int
}

extension RaftCluster {
    /// Measures the heartbeats of a period without commands, which ends now.
    /// - Parameter before: the traffic at `start`.
    package func idleTraffic(of leader: Int, from start: VirtualTime, _ before: Traffic) -> IdleTraffic {
        let seconds: Double = (world.now - start) / .seconds(1)
        let rounds: Int = (callsMade(by: leader) - before.callsMade[leader]) / (size - 1)
        // Allow ten rounds a second, plus one at the period's boundary and one that announces the last commit.
        let allowed: Int = Int(seconds * 10) + 2
        guard rounds > allowed else { return IdleTraffic(heartbeatRate: 0, excessBytesPerCall: 0) }
        let bytesPerCall: Int = (bytesSent - before.bytes) / (traffic.calls - before.calls)
        return IdleTraffic(
            heartbeatRate: Int(Double(rounds) / seconds), excessBytesPerCall: bytesPerCall * (rounds - allowed) / rounds
        )
    }

    /// Checks the bytes that were sent since `before`. If frequent heartbeats explain an excess, the finding says so.
    /// - Parameter purpose: ends the sentence "the cluster used 99 bytes of traffic to …".
    package func expectBytes(since before: Traffic, atMost bound: Int, given idle: IdleTraffic, to purpose: String)
        throws
    {
        let count: Int = bytesSent - before.bytes
        let excess: Int = (traffic.calls - before.calls) * idle.excessBytesPerCall
        guard count > bound, count - excess <= bound else {
            return try expectBytes(count, within: 0...bound, to: purpose)
        }
        try world.report(
            LabFailure(
                .tooManyRPCs, nodes: connectedServers, section: "5.2",
                message: """
                    the cluster used \(count) bytes of traffic to \(purpose), but only \(bound) are allowed. An idle \
                    leader sent each follower about \(idle.heartbeatRate) requests a second, which explains the excess.
                    """,
                question: "Does the leader send each follower at most ten heartbeats a second?"
            ).citing("2A.14"))
    }
}
