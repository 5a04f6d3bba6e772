import SimulatedWorld
import Simulation

/// A server starts an election only after its election timeout. The timer is reset when the server starts, grants a
/// vote, starts an election, or receives a request from the leader of its term (section 5.2; Figure 2, rules for
/// followers and candidates).
///
/// Heartbeats are at least 100 ms apart, so no timeout is shorter. raft.tla does not model time.
final class ElectionTimeout: StartRule, RequestRule, ReplyRule, ChangeRule {
    static let sources = [Source(paper: "5.2", specification: "(no time there)", finds: .electionTooSoon)]
    static let isAboutElections = true

    static let shortest = Duration.milliseconds(100)

    private enum Reset: String {
        case start = "it started"
        case vote = "it granted its vote"
        case election = "its last election"
        case leader = "it received a request from the leader of its term"
    }

    private struct Heartbeat {
        let request: Request
        /// The receiver's term.
        let term: Int
        let time: VirtualTime
    }

    /// The latest reset of each server's timer.
    private var resets: [(cause: Reset, time: VirtualTime)?]
    /// The latest heartbeat that each server received from the leader of its term.
    private var heartbeats: [Heartbeat?]
    /// When each server last received another kind of request from its leader. That may be a `TimeoutNow`, which starts
    /// an election at once (section 3.10 of Ongaro's thesis).
    private var transferRequests: [VirtualTime?]

    /// When each server last changed its term or became a follower.
    private var changes: [VirtualTime]
    /// When each non-leader sent its latest possible PreVote: any answered request sent after its time in `changes`.
    private var preVotes: [VirtualTime?]

    /// Whether `votedFor` shows when a vote is granted. It does not if servers keep it from term to term.
    var seesVotes: Bool = true

    init(size: Int) {
        resets = Array(repeating: nil, count: size)
        heartbeats = Array(repeating: nil, count: size)
        transferRequests = Array(repeating: nil, count: size)
        changes = Array(repeating: .zero, count: size)
        preVotes = Array(repeating: nil, count: size)
    }

    func didStart(_ server: Int, time: VirtualTime) {
        resets[server] = (.start, time)
    }

    func didHandle(
        _ request: Request, at server: Int, _ change: Change?, time: VirtualTime, in cluster: ClusterView
    ) {
        let newTerm = cluster.servers[server].state.term
        let oldTerm = change?.before.term ?? newTerm
        if cluster.requestKinds.areHeartbeats(request.method), cluster.leaders[newTerm] == request.sender {
            heartbeats[server] = Heartbeat(request: request, term: newTerm, time: time)
        } else if cluster.leaders[oldTerm] == request.sender {
            // The leader's request is not a heartbeat, or it raised the server's term, so it may be a `TimeoutNow`.
            transferRequests[server] = time
        }
    }

    /// Treats any reply as a possible PreVote reply (section 9.6 of Ongaro's thesis). Such a reply can start an
    /// election even just after a heartbeat, because the timeout had elapsed when the server sent its request.
    func didReceiveReply(_ server: Int, from other: Int, term: Int, asked: VirtualTime, in cluster: ClusterView) {
        heartbeats[server] = nil
        if asked > changes[server], cluster.servers[server].state.role != .leader { preVotes[server] = asked }
    }

    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        let server = change.server
        let term = change.after.term
        let preVote = preVotes[server]
        if term != change.before.term || change.after.role == .follower && change.before.role != .follower {
            changes[server] = change.time
            preVotes[server] = nil
        }
        guard !change.isRestart else { return }
        if seesVotes, let vote = change.newVote, vote != server { resets[server] = (.vote, change.time) }
        guard change.after.role != .follower, term > change.before.term else { return }
        var last = resets[server]
        resets[server] = (.election, change.time)
        if let heartbeat = lateHeartbeat(of: server, before: change.time, in: cluster),
            heartbeat > last?.time ?? .zero
        {
            last = (.leader, heartbeat)
        }
        guard let last, change.time - last.time < Self.shortest, !cluster.isSoleVoter(server) else { return }
        // Allow an election just after the server granted a vote, if its PreVote round was already under way.
        if let preVote, last.cause == .vote, preVote <= last.time { return }
        if let transfer = transferRequests[server], change.time - transfer < Self.shortest { return }
        if seesVotes, let vote = change.newVote, vote != server, cluster.servers.indices.contains(vote) {
            throw LabFailure(
                .electionTooSoon, nodes: [server], term: term, section: "5.2",
                message:
                    "\(cluster.name(server)) voted for \(cluster.name(vote)) in term \(term), but is not a follower.",
                question: """
                    Does a server become a follower when it sees a newer term? Does a new candidate increment its \
                    term, and vote for itself?
                    """)
        }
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

    /// The time of a heartbeat that must have reset the server's timer, if it is less than a timeout ago. That excludes
    /// one that arrived just as the timer fired, one that is unanswered and may still be queued, and one from an older
    /// term.
    private func lateHeartbeat(of server: Int, before time: VirtualTime, in cluster: ClusterView) -> VirtualTime? {
        guard let last = heartbeats[server], last.time < time, time - last.time < Self.shortest,
            let answer = cluster.servers[server].lastAnswer, answer >= last.time,
            last.request.terms().contains(last.term)
        else { return nil }
        return last.time
    }
}
