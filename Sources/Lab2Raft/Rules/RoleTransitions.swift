import SimulatedWorld
import Simulation

/// Within a term, a leader remains the leader, and a candidate remains a candidate until it loses the election or times
/// out (Figure 4, section 5.2). In raft.tla, only the actions `UpdateTerm` and `HandleAppendEntriesRequest` make a
/// server a follower.
///
/// A leader may also step down when a majority stops replying (Ongaro's thesis, section 6.2). So the check applies only
/// if a majority has replied without a break; just after a break, the leader's count may still be too low.
///
/// In etcd a candidate gives up once a majority has refused, and in hashicorp/raft a leader steps down for a newer term
/// in a reply without adopting it.
final class RoleTransitions: ReplyRule, ChangeRule {
    static let sources = [
        Source(paper: "Figure 4", specification: "UpdateTerm", finds: .leaderSteppedDown, .candidacyGivenUp)
    ]
    static let isAboutElections = true

    /// A server counts as reachable if it has answered a request that was sent this recently. The arrival time of the
    /// reply proves nothing, because the reply may be old.
    private static let recently = Duration.milliseconds(200)
    /// The longest period over which a leader is expected to count replies.
    static let period: Duration = .seconds(1)
    /// A lower bound on any valid election timeout.
    static let shortestCandidacy = Duration.milliseconds(100)

    /// Terms that were seen to have a leader.
    private var ledTerms: Set<Int> = []
    /// When each server last became a candidate.
    private var candidacies: [VirtualTime]
    /// When each server was last elected.
    private var elections: [VirtualTime]
    /// For each server and peer, the send times of the first and last request in an unbroken series of answered ones.
    private var answers: [[ClosedRange<VirtualTime>?]]
    /// The newest term that each server has received in a reply.
    private var receivedTerms: [Int]

    init(size: Int) {
        candidacies = Array(repeating: .zero, count: size)
        elections = candidacies
        receivedTerms = Array(repeating: 0, count: size)
        answers = Array(repeating: Array(repeating: nil, count: size), count: size)
    }

    func didReceiveReply(_ server: Int, from other: Int, term: Int, asked: VirtualTime, in cluster: ClusterView) {
        receivedTerms[server] = max(receivedTerms[server], term)
        if let run = answers[server][other], asked <= run.upperBound + Self.recently {
            answers[server][other] = run.lowerBound...max(asked, run.upperBound)
        } else {
            answers[server][other] = asked...asked
        }
    }

    @_optimize(none)
    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        let before = change.before
        let after = change.after
        if after.role == .leader { ledTerms.insert(after.term) }
        if change.isElection { elections[change.server] = change.time }
        if after.role == .candidate, change.isRestart || before.role != .candidate || before.term != after.term {
            candidacies[change.server] = change.time
        }
        guard !change.isRestart, before.term == after.term else { return }
        switch (before.role, after.role) {
        case (.leader, .follower) where receivedTerms[change.server] > after.term:
            return
        case (.candidate, .follower) where hasLost(change, cluster): return
        case (.leader, .candidate),
            (.leader, .follower) where cluster.hasVote(change.server) && hasRepliesOfQuorum(change, cluster):
            // Replies were checked only for a leader that became a follower.
            let replies: String = after.role == .follower ? ", kept receiving replies from a majority," : ""
            throw LabFailure(
                .leaderSteppedDown, nodes: [change.server], term: after.term, section: "5.1",
                message: """
                    \(cluster.name(change.server)) led term \(after.term)\(replies) and \
                    yet became a \(after.role.rawValue) in the same term.
                    """,
                question: cluster.hasVote(change.server)
                    ? """
                    Does a leader step down only for a newer term, and not for a rejection or a request of its own or \
                    an older term? If it steps down when a majority is silent, does it wait long enough, also just \
                    after its election?
                    """
                    : """
                    Does a server without a vote ignore its election timer? A leader that was removed leads until that \
                    change is committed, and then remains a follower.
                    """)
        case (.candidate, .follower) where !ledTerms.contains(after.term):
            let duration = change.time - candidacies[change.server]
            guard duration < Self.shortestCandidacy else { return }
            throw LabFailure(
                .candidacyGivenUp, nodes: [change.server], term: after.term, section: "5.2",
                message: """
                    \(cluster.name(change.server)) was a candidate in term \(after.term) for only \
                    \(duration.inMilliseconds) ms and then became a follower, though that term has no leader.
                    """,
                question: """
                    Does a candidate give up after one rejection, or when another candidate asks for its vote? It must \
                    continue until it wins, learns of a leader or a newer term, or times out.
                    """)
        default: return
        }
    }

    /// Whether the servers that may still vote for a candidate fall short of a quorum.
    @_optimize(none)
    private func hasLost(_ change: Change, _ cluster: ClusterView) -> Bool {
        let candidate = change.server
        let term = change.after.term
        return !cluster.isQuorum(for: candidate) {
            cluster.votes[term]?[$0] == candidate || !cluster.unseenVotes.hasAsked($0, by: candidate, in: term)
        }
    }

    @_optimize(none)
    private func hasRepliesOfQuorum(_ change: Change, _ cluster: ClusterView) -> Bool {
        let answers = answers[change.server]
        return cluster.isQuorum(for: change.server) { server in
            guard server != change.server else { return true }
            guard let run = answers[server], change.time - run.upperBound < Self.recently else { return false }
            return change.time - run.lowerBound >= Self.period
                || run.lowerBound <= elections[change.server] + Self.recently
        }
    }
}
