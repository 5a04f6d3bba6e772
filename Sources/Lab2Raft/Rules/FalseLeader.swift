import KitSupport
import LabRPC
import SimulatedWorld
import Simulation

/// Only the leader of a term sends entries, heartbeats and snapshots in it (section 5.2; Figure 2, rules for leaders).
///
/// The graders cannot read a solution's messages, so a request that merely behaves like a leader's is a hint. It is a
/// violation only if it is the sender's own heartbeat with another term. Entries that a server accepts from a false
/// leader violate `EntriesOfTheLeader` in any case. In raft.tla the action `AppendEntries` asks for a leader.
final class FalseLeader: RequestRule {
    static let sources = [Source(paper: "5.2, Figure 2", specification: "AppendEntries", finds: .falseLeader)]

    /// What a server sent while it led a term.
    private struct Sent {
        let term: Int
        /// The one distinct request that the leader sent; nil if it sent several.
        var only: LeavingMessage?
    }

    private static let question: String = """
        Can a \(word: .task) that the leader started run after the leader is deposed? Build the request before you \
        start the \(word: .task), or check the role and the term again inside it.
        """

    /// For each server, what it sent in the last term that it led.
    private var sent: [Sent?]
    private var hasHinted: Bool = false

    init(size: Int) {
        sent = Array(repeating: nil, count: size)
    }

    /// The leader of a term sends a request.
    func leader(_ server: Int, of term: Int, didSend request: LeavingMessage) {
        guard sent[server]?.term == term else { return sent[server] = Sent(term: term, only: request) }
        guard let only = sent[server]?.only else { return }
        if only.method != request.method || only.arguments != request.arguments { sent[server]?.only = nil }
    }

    func didHandle(
        _ request: Request, at receiver: Int, _ change: Change?, time: VirtualTime, in cluster: ClusterView
    ) throws(LabFailure) {
        guard let change, !change.isRestart, change.after.role == .follower else { return }
        let before = change.before
        let term = change.after.term
        // A request from an older term should have no effect. If it has one, the receiver is at fault, not the sender.
        guard term > before.term || before.role != .follower, cluster.requestKinds.isLeaders(request.method),
            cluster.leaders[term] != request.sender, request.terms().contains(term)
        else { return }
        let effect = term > before.term ? "adopted term \(term)" : "was a \(before.role.rawValue) and became a follower"
        let message = """
            \(cluster.name(request.sender)) sent \(request.method.name) in term \(term), but was never the leader of \
            that term. \(cluster.name(receiver)) \(effect) because of this request.
            """
        if isHeartbeat(request, renumberedTo: term) {
            throw LabFailure(
                .falseLeader, nodes: [request.sender, receiver], term: term, section: "5.2", message: message,
                question: Self.question)
        }
        guard !hasHinted else { return }
        hasHinted = true
        cluster.hint("at \(time) \(message) That is wrong if only leaders may send it. \(Self.question)")
    }

    /// Whether the sender sent only one distinct request as the leader, an AppendEntries, and this request differs from
    /// it only in the term.
    private func isHeartbeat(_ request: Request, renumberedTo term: Int) -> Bool {
        guard let sent = sent[request.sender], let heartbeat = sent.only, sent.term < term,
            heartbeat.method == request.method, request.method.name.hasPrefix("AppendEntries"),
            (request.method as? any LabelledMethod.Type)?.terms(in: heartbeat.arguments) == [sent.term],
            heartbeat.arguments.count == request.arguments.count
        else { return false }
        // The terms differ, so a single byte that differs belongs to the term.
        return zip(heartbeat.arguments, request.arguments).count { $0 != $1 } == 1
    }
}
