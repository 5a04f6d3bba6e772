import SimulatedWorld
import Simulation

/// A candidate that hears from the leader of its own term becomes a follower (section 5.2; Figure 2, rules for
/// candidates).
///
/// In raft.tla: part of the action `HandleAppendEntriesRequest`.
final class FollowsLeader: RequestRule, WaitingRule {
    static let sources = [Source(paper: "5.2", specification: "HandleAppendEntriesRequest", finds: .leaderNotFollowed)]

    private struct Heard {
        let term: Int
        let leader: Int
        let time: VirtualTime
    }

    /// Requests are dealt with soon; nobody takes longer than this.
    static let patience = Duration.milliseconds(150)

    /// What candidates have heard from the leader of their term.
    private var heard: [Int: Heard] = [:]
    private var isReported: Bool = false

    /// Whether a candidate has been told who leads.
    func waits(for server: Int) -> Bool { heard[server] != nil }

    /// Remembers that a candidate has begun to handle a request of the leader of its term.
    func didHandle(
        _ request: Request, at server: Int, _ change: Change?, time: VirtualTime, in cluster: ClusterView
    ) {
        let state = cluster.servers[server].state
        guard !isReported, state.role == .candidate, cluster.leaders[state.term] == request.sender,
            cluster.requestKinds.areHeartbeats(request.method), request.terms().contains(state.term),
            heard[server]?.term != state.term
        else { return }
        heard[server] = Heard(term: state.term, leader: request.sender, time: time)
    }

    /// A server was looked at.
    /// - Throws: the violation.
    func didLook(
        at server: Int, isRestart: Bool, time: VirtualTime, in cluster: ClusterView
    ) throws(LabFailure) {
        guard let heard = heard[server] else { return }
        let state = cluster.servers[server].state
        if isRestart || state.role != .candidate || state.term != heard.term {
            self.heard[server] = nil
            return
        }
        guard time - heard.time > Self.patience else { return }
        (self.heard, isReported) = ([:], true)
        throw LabFailure(
            .leaderNotFollowed, nodes: [server, heard.leader], term: state.term, section: "5.2",
            message: """
                \(cluster.name(server)) is still a candidate in term \(state.term), though \
                \(cluster.name(heard.leader)), the leader of that term, sent it a request more than \
                \(Self.patience.inMilliseconds) ms ago.
                """,
            question: "Does a candidate become a follower on every kind of request from the leader of its own term?")
    }
}
