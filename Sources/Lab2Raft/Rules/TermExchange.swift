import SimulatedWorld
import Simulation

/// Whoever hears of a newer term, in an answer too, adopts it (section 5.1; Figure 2, rules for all servers).
///
/// Only answers to Raft's own requests count, which are those with a field that is called a term: a service may have
/// others. A server may discard the answer to what it asked in an earlier term or role, for the network might have lost
/// it too, and the answer of a server that is no longer a voter. In raft.tla: the action `UpdateTerm`, which comes
/// before any other for a message with a newer term.
///
/// A leader in hashicorp/raft reads the term only in replies to replication, not to heartbeats, and then steps down
/// without adopting it.
final class TermExchange: ReplyRule, ChangeRule, WaitingRule {
    static let sources = [Source(paper: "5.1", specification: "UpdateTerm", finds: .termIgnored)]
    static let isAboutElections = true

    private struct Heard {
        let term: Int
        let server: Int
        /// Since when it has had time to deal with it; nil if it hasn't run since. It may stand still when it is told.
        var since: VirtualTime?
    }

    /// Answers are dealt with at once, or at the latest when the next one comes; nobody takes longer than this.
    static let patience = Duration.milliseconds(150)
    /// Long enough for a leader's next request that is not a heartbeat.
    static let leadersPatience: Duration = .milliseconds(400)

    /// What each server was told first of a term that is newer than its own.
    private var heard: [Heard?]
    /// When each server took on its present term and role.
    private var changes: [VirtualTime]

    init(size: Int) {
        heard = Array(repeating: nil, count: size)
        changes = Array(repeating: .zero, count: size)
    }

    /// An answer arrives.
    /// - Parameters:
    ///   - server: who hears it.
    ///   - other: who sent it.
    ///   - term: the sender's term when it received the request.
    ///   - asked: when the request was sent.
    ///   - cluster: the cluster.
    func didHear(_ server: Int, from other: Int, term: Int, asked: VirtualTime, in cluster: ClusterView) {
        let state = cluster.servers[server].state
        // Candidates and leaders send at the instant when they take on their role. What a follower sent at that
        // instant, it sent in the role before.
        let isCurrent = state.role == .follower ? asked > changes[server] : asked >= changes[server]
        guard term > state.term, isCurrent, heard[server] == nil, cluster.hasVote(other, for: server) else { return }
        heard[server] = Heard(term: term, server: other)
    }

    func didChange(_ change: Change, in cluster: ClusterView) {
        let (server, before, after) = (change.server, change.before, change.after)
        guard before.term != after.term || before.role != after.role else { return }
        changes[server] = change.time
        if cluster.acceptsLibraryHabits, before.role == .leader, before.term == after.term { heard[server] = nil }
        // Something else that arrived at the same instant may have made the answer stale before it was read.
        let isOver = before.term != after.term || before.role == .candidate && cluster.leaders[after.term] != nil
        if isOver, heard[server]?.since ?? change.time == change.time { heard[server] = nil }
    }

    /// Whether a server has been told of a newer term than the one it was in.
    func waits(for server: Int) -> Bool { heard[server] != nil }

    /// A server was looked at.
    /// - Throws: the violation.
    func didLook(
        at server: Int, isRestart: Bool, time: VirtualTime, in cluster: ClusterView
    ) throws(LabFailure) {
        guard let heard = heard[server] else { return }
        let state = cluster.servers[server].state
        if isRestart || state.term >= heard.term { return self.heard[server] = nil }
        guard let since = heard.since else {
            self.heard[server]?.since = time
            return
        }
        let patience = cluster.acceptsLibraryHabits && state.role == .leader ? Self.leadersPatience : Self.patience
        guard time - since > patience else { return }
        self.heard[server] = nil
        // It may have been removed before its reply was read.
        guard cluster.hasVote(heard.server, for: server) else { return }
        throw LabFailure(
            .termIgnored, nodes: [server, heard.server], term: state.term, section: "5.1",
            message: """
                \(cluster.name(server)) is still a \(state.role.rawValue) in term \(state.term), though \
                \(cluster.name(heard.server)) sent it a reply with term \(heard.term) more than \
                \(patience.inMilliseconds) ms ago.
                """,
            question: """
                Does each reply carry the current term of its sender, and not the term of the request? Is that term \
                compared with currentTerm? This reply was not stale: the server sent the request in its current term \
                and role.
                """)
    }
}
