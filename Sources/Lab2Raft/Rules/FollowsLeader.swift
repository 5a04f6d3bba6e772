import SimulatedWorld
import Simulation

/// A candidate that receives a request from the leader of its own term becomes a follower (section 5.2; Figure 2, rules
/// for candidates).
///
/// In raft.tla: part of the action `HandleAppendEntriesRequest`.
final class FollowsLeader: RequestRule, WaitingRule {
    static let sources = [Source(paper: "5.2", specification: "HandleAppendEntriesRequest", finds: .leaderNotFollowed)]

    private struct Received {
        let term: Int
        let leader: Int
        let time: VirtualTime
    }

    /// The longest time that a server may take to handle a request.
    static let patience = Duration.milliseconds(150)

    /// For each candidate, the first request that it received from the leader of its term.
    private var received: [Int: Received] = [:]
    private var isReported: Bool = false

    func waits(for server: Int) -> Bool { received[server] != nil }

    func didHandle(
        _ request: Request, at server: Int, _ change: Change?, time: VirtualTime, in cluster: ClusterView
    ) {
        let state = cluster.servers[server].state
        guard !isReported, state.role == .candidate, cluster.leaders[state.term] == request.sender,
            cluster.requestKinds.areHeartbeats(request.method), request.terms().contains(state.term),
            received[server]?.term != state.term
        else { return }
        received[server] = Received(term: state.term, leader: request.sender, time: time)
    }

    func didInspect(
        at server: Int, isRestart: Bool, time: VirtualTime, in cluster: ClusterView
    ) throws(LabFailure) {
        guard let received = received[server] else { return }
        let state = cluster.servers[server].state
        if isRestart || state.role != .candidate || state.term != received.term {
            self.received[server] = nil
            return
        }
        guard time - received.time > Self.patience else { return }
        self.received = [:]
        isReported = true
        throw LabFailure(
            .leaderNotFollowed, nodes: [server, received.leader], term: state.term, section: "5.2",
            message: """
                \(cluster.name(server)) is still a candidate in term \(state.term), though \
                \(cluster.name(received.leader)), the leader of that term, sent it a request more than \
                \(Self.patience.inMilliseconds) ms ago.
                """,
            question: "Does a candidate become a follower on every kind of request from the leader of its own term?")
    }
}
