import LabKit
import SimulatedWorld

/// Recognises a `votedFor` that was not cleared when its server entered a newer term (Figure 2, persistent state).
///
/// That is not a vote in the new term; at worst, it keeps the server from granting one. It is hidden from the other
/// invariants, which would mistake it for a vote for an outdated candidate. If the same candidate runs again and
/// deserves the vote, the server grants it without a visible change, so from then on it counts.
struct KeptVotes {
    /// For each server with a leftover `votedFor`, its current term and the candidate.
    private var kept: [Int: (term: Int, candidate: Int)] = [:]
    /// Whether this solution is known to keep votes.
    private(set) var keepsVotes: Bool = false
    /// The server that last kept one, for reports.
    private(set) var keeper: Int?

    /// Hides a vote that is left over.
    /// - Parameter sender: the sender of the request that the server began to handle in this step.
    /// - Returns: a minor violation, if the server has just entered a new term with its old vote.
    mutating func correct(
        _ state: inout RaftState, of server: Int, isRestart: Bool, sender: Int?, in cluster: ClusterView
    ) -> LabFailure? {
        let before = cluster.servers[server].state
        let hidden = kept.isEmpty ? nil : kept.removeValue(forKey: server)
        guard let candidate = state.votedFor else { return nil }
        let isStillKept = hidden?.term == state.term && hidden?.candidate == candidate
        let entersTerm = !isRestart && state.term > before.term && candidate == hidden?.candidate ?? before.votedFor
        guard isStillKept || entersTerm else { return nil }
        guard candidate != server else {
            if state.role == .follower {
                keepsVotes = true
                keeper = server
            }
            return nil
        }
        if let end = cluster.candidates[state.term]?[candidate] {
            let isBehind = (end.term, end.index) < (state.lastTerm, state.lastIndex)
            let mayBeGranted = !keepsVotes && (sender ?? candidate) == candidate
            guard isBehind, !mayBeGranted, isStillKept || cluster.leaders[state.term] != candidate else { return nil }
        }
        kept[server] = (state.term, candidate)
        keeper = server
        keepsVotes = true
        state.votedFor = nil
        guard entersTerm else { return nil }
        return LabFailure(
            .voteNotAskedFor, nodes: [server], term: state.term, section: "5.2",
            message: """
                \(cluster.name(server)) went from term \(before.term) to term \(state.term), and its votedFor is \
                still \(cluster.name(ofVote: candidate, by: server)). That vote belongs to the older term.
                """,
            question: "Is votedFor cleared wherever currentTerm is raised, for every kind of request and reply?")
    }
}
