import LabRPC
import SimulatedWorld
import Simulation

/// Only the leader of a term sends entries, heartbeats and snapshots in it (section 5.2; Figure 2, rules for leaders).
///
/// No message is known here by its name. What leaders send is learned: a kind of request that comes again and again
/// from a server that leads, and never brings a candidate a vote. A receiver that takes a newer term from such a
/// request, or gives up its own candidacy or leadership for it, was told by the sender that it leads this term. In
/// raft.tla the action `AppendEntries` asks for a leader.
final class FalseLeader: RequestRule {
    static let sources = [Source(paper: "5.2, Figure 2", specification: "AppendEntries", finds: .falseLeader)]

    func didHandle(
        _ request: Request, at receiver: Int, _ change: Change?, time: VirtualTime, in cluster: ClusterView
    ) throws(LabFailure) {
        guard let change, !change.isRestart, cluster.requestKinds.isLeaders(request.method),
            cluster.leaders[change.after.term] != request.sender
        else { return }
        let term = change.after.term
        if term > change.before.term {
            throw violation(request, at: receiver, "adopted term \(term) because of", term, in: cluster)
        }
        // A request of an older term should change nothing, but then it is the receiver that is wrong.
        guard change.before.role != .follower, change.after.role == .follower, request.terms().contains(term) else {
            return
        }
        let effect = "was a \(change.before.role.rawValue) and became a follower because of"
        throw violation(request, at: receiver, effect, term, in: cluster)
    }

    private func violation(
        _ request: Request, at receiver: Int, _ effect: String, _ term: Int, in cluster: ClusterView
    ) -> LabFailure {
        LabFailure(
            .falseLeader, nodes: [request.sender, receiver], term: term, section: "5.2",
            message: """
                \(cluster.name(request.sender)) sent \(request.method.name) in term \(term), but was never the leader \
                of that term. \(cluster.name(receiver)) \(effect) this request.
                """,
            question: """
                Can a task that the leader started run after the leader is deposed? Build the request before you start \
                the task, or check the role and the term again inside it.
                """)
    }
}
