import KitSupport
import SimulatedWorld

/// A leader was voted for by a majority of all servers, in its own term (section 5.2).
///
/// In raft.tla: `LeaderVotesQuorum`.
final class LeaderVotesQuorum: ChangeRule {
    static let sources = [Source(paper: "5.2", specification: "LeaderVotesQuorum", finds: .unelectedLeader)]
    static let isAboutElections = true

    @_optimize(none)
    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        guard change.isElection, !cluster.isSoleVoter(change.server) else { return }
        let term = change.after.term
        if cluster.mayHaveMissedMembership(in: change) || cluster.mayBeElected(change.server, in: term) { return }
        let voters = cluster.voters(for: change.server, in: term)
        let names = voters.isEmpty ? "no server" : voters.map { "\(cluster.name($0))" }.joined(separator: ", ")
        let lost: [Int] = (cluster.lostVotes[term] ?? [:]).filter { $1 == change.server && !voters.contains($0) }.keys
            .sortedUnspecialised()
        let losses: String = lost.map { " \(cluster.name($0)) had voted for it too, but lost that vote in a crash." }
            .joined()
        let noVotes: String =
            "Does a candidate enter the new term before it asks? Does a voter adopt that term, and set votedFor?"
        let counting: String = "Is each vote counted once, only if it was granted, and only in the term of its request?"
        throw LabFailure(
            .unelectedLeader, nodes: ([change.server] + lost).uniqued(), term: term, section: "5.2",
            message: """
                \(cluster.name(change.server)) became leader of term \(term) with the votes of \(names) (counting \
                only what was voted in that term), but \(cluster.quorum(for: change.server)).\(losses)
                """,
            question: !lost.isEmpty
                ? "Does a server save its term and its vote before it replies, and restore both?"
                : (voters.isEmpty ? noVotes : counting)
                    + "\(askIfReported: "votedFor, including a candidate's vote for itself")")
    }
}
