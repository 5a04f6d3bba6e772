import SimulatedWorld
import Simulation

/// A server adopts any newer term that it receives, in a reply too (section 5.1; Figure 2, rules for all servers). In
/// raft.tla: the action `UpdateTerm`, which precedes any other for a message with a newer term.
///
/// Only replies to requests with a term count, because a service may send other requests. A server may discard the
/// reply to a request from an earlier term or role, which the network could have lost anyway. It may also discard the
/// reply of a server that is no longer a voter.
///
/// A leader in hashicorp/raft reads the term only in replies to replication, not to heartbeats, and then steps down
/// without adopting it.
final class TermExchange: ReplyRule, ChangeRule, WaitingRule {
    static let sources = [Source(paper: "5.1", specification: "UpdateTerm", finds: .termIgnored)]
    static let isAboutElections = true

    private struct NewerTerm {
        let term: Int
        let server: Int
        /// When the server first ran after the reply arrived; nil if it has not run yet, for example because it is
        /// paused.
        var since: VirtualTime?
    }

    /// The time allowed for handling a reply. It is long enough for a server that reacts only to the next reply.
    static let patience = Duration.milliseconds(150)
    /// A longer limit for leaders, which may ignore the term in replies to heartbeats.
    static let leadersPatience: Duration = .milliseconds(400)

    /// For each server, the first reply with a newer term than its own.
    private var newer: [NewerTerm?]
    /// When each server entered its current term and role.
    private var changes: [VirtualTime]

    init(size: Int) {
        newer = Array(repeating: nil, count: size)
        changes = Array(repeating: .zero, count: size)
    }

    func didReceiveReply(_ server: Int, from other: Int, term: Int, asked: VirtualTime, in cluster: ClusterView) {
        let state = cluster.servers[server].state
        // Candidates and leaders send requests at the instant at which they enter their role. A follower that sent one
        // at that instant did so in its previous role.
        let isCurrent = state.role == .follower ? asked > changes[server] : asked >= changes[server]
        guard term > state.term, isCurrent, newer[server] == nil, cluster.hasVote(other, for: server) else { return }
        newer[server] = NewerTerm(term: term, server: other)
    }

    func didChange(_ change: Change, in cluster: ClusterView) {
        let server = change.server
        let before = change.before
        let after = change.after
        guard before.term != after.term || before.role != after.role else { return }
        changes[server] = change.time
        if before.role == .leader, before.term == after.term { newer[server] = nil }
        // The server may discard the reply if a simultaneous event ended its term or candidacy first.
        let isOver = before.term != after.term || before.role == .candidate && cluster.leaders[after.term] != nil
        if isOver, newer[server]?.since ?? change.time == change.time { newer[server] = nil }
    }

    func waits(for server: Int) -> Bool { newer[server] != nil }

    func didInspect(
        at server: Int, isRestart: Bool, time: VirtualTime, in cluster: ClusterView
    ) throws(LabFailure) {
        guard let newer = newer[server] else { return }
        let state = cluster.servers[server].state
        if isRestart || state.term >= newer.term { return self.newer[server] = nil }
        guard let since = newer.since else {
            self.newer[server]?.since = time
            return
        }
        let patience = state.role == .leader ? Self.leadersPatience : Self.patience
        guard time - since > patience else { return }
        self.newer[server] = nil
        // The replying server may have been removed from the cluster before its reply was read.
        guard cluster.hasVote(newer.server, for: server) else { return }
        throw LabFailure(
            .termIgnored, nodes: [server, newer.server], term: state.term, section: "5.1",
            message: """
                \(cluster.name(server)) is still a \(state.role.rawValue) in term \(state.term), though \
                \(cluster.name(newer.server)), which had reached term \(newer.term), replied to it more than \
                \(patience.inMilliseconds) ms ago.
                """,
            question: """
                Does each reply carry the current term of its sender, and not the term of the request? Is that term \
                compared with currentTerm? The server sent the request after it had entered its current term and role. \
                If it repeats a request of an earlier term, it must still read the term of the reply.
                """)
    }
}
