import SimulatedWorld
import Simulation

/// A server starts an election only after its election time-out, which begins anew when it starts, when it gives its
/// vote, with each election, and whenever the leader of its term is heard (section 5.2; Figure 2, rules for followers
/// and candidates).
///
/// Heartbeats are at least 100 ms apart, so no time-out is shorter. raft.tla has no time.
final class ElectionTimeout: StartRule, RequestRule, ReplyRule, ChangeRule {
    static let sources = [Source(paper: "5.2", specification: "(no time there)", finds: .electionTooSoon)]
    static let isAboutElections = true

    static let shortest = Duration.milliseconds(100)

    private enum Restart: String {
        case start = "it started"
        case vote = "it granted its vote"
        case election = "its last election"
        case leader = "it received a request from the leader of its term"
    }

    /// A request of a leader.
    private struct Heartbeat {
        let request: Request
        /// The term of who has handled it.
        let term: Int
        let time: VirtualTime
    }

    /// What restarted each server's time-out last, and when.
    private var restarts: [(cause: Restart, time: VirtualTime)?]
    /// What each server heard last from the leader of its term.
    private var heartbeats: [Heartbeat?]
    /// When a leader last sent each server what leaders don't send all the time: it may have asked it to stand for
    /// election at once, to hand over (section 3.10 of Ongaro's thesis).
    private var wishes: [VirtualTime?]

    /// When each server last changed its term or became a follower.
    private var changes: [VirtualTime]
    /// When each server sent the last request that was answered, if it sent it since then and not as the leader.
    private var polls: [VirtualTime?]

    /// Whether `votedFor` shows when a vote is granted. It does not if servers keep it from term to term.
    var seesVotes: Bool = true

    /// - Parameter size: how many servers there are.
    init(size: Int) {
        restarts = Array(repeating: nil, count: size)
        heartbeats = Array(repeating: nil, count: size)
        wishes = Array(repeating: nil, count: size)
        changes = Array(repeating: .zero, count: size)
        polls = Array(repeating: nil, count: size)
    }

    /// A server was started.
    func didStart(_ server: Int, time: VirtualTime) {
        restarts[server] = (.start, time)
    }

    func didHandle(
        _ request: Request, at server: Int, _ change: Change?, time: VirtualTime, in cluster: ClusterView
    ) {
        let newTerm = cluster.servers[server].state.term
        let oldTerm = change?.before.term ?? newTerm
        if cluster.requestKinds.areHeartbeats(request.method), cluster.leaders[newTerm] == request.sender {
            heartbeats[server] = Heartbeat(request: request, term: newTerm, time: time)
        } else if cluster.leaders[oldTerm] == request.sender {
            // It is no heartbeat, or it has started an election, however often such requests come.
            wishes[server] = time
        }
    }

    /// Who asks the others first whether it could win (PreVote, section 9.6 of Ongaro's thesis) begins its election
    /// when they have answered. Its time-out was over when it asked, and it may have heard from a leader since.
    func didHear(_ server: Int, from other: Int, term: Int, asked: VirtualTime, in cluster: ClusterView) {
        heartbeats[server] = nil
        if asked > changes[server], cluster.servers[server].state.role != .leader { polls[server] = asked }
    }

    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        let (server, term) = (change.server, change.after.term)
        let poll = polls[server]
        if term != change.before.term || change.after.role == .follower && change.before.role != .follower {
            (changes[server], polls[server]) = (change.time, nil)
        }
        guard !change.isRestart else { return }
        if seesVotes, let vote = change.newVote, vote != server { restarts[server] = (.vote, change.time) }
        guard change.after.role != .follower, term > change.before.term else { return }
        var last = restarts[server]
        restarts[server] = (.election, change.time)
        if let heartbeat = lateHeartbeat(of: server, before: change.time, in: cluster),
            heartbeat > last?.time ?? .zero
        {
            last = (.leader, heartbeat)
        }
        guard let last, change.time - last.time < Self.shortest else { return }
        // A round of PreVote that began before it granted a vote may end just after it.
        if let poll, last.cause == .vote, poll <= last.time { return }
        if let wish = wishes[server], change.time - wish < Self.shortest { return }
        throw LabFailure(
            .electionTooSoon, nodes: [server], term: term, section: "5.2",
            message: """
                \(cluster.name(server)) started an election for term \(term) only \
                \((change.time - last.time).inMilliseconds) ms after \(last.cause.rawValue).
                """,
            question: """
                Is the election timeout several heartbeat intervals long? Is the timer reset when the server starts, \
                grants a vote, starts an election, or receives a request from the current leader?
                """)
    }

    /// When a server was last told to wait by the leader of its term, if that was less than a time-out ago. What comes
    /// at the very instant at which the time-out ends may be too late, and what has no answer yet may still stand in a
    /// queue. A request of that leader from an earlier term says nothing.
    private func lateHeartbeat(of server: Int, before time: VirtualTime, in cluster: ClusterView) -> VirtualTime? {
        guard let last = heartbeats[server], last.time < time, time - last.time < Self.shortest,
            let answer = cluster.servers[server].lastAnswer, answer >= last.time,
            last.request.terms().contains(last.term)
        else { return nil }
        return last.time
    }
}
