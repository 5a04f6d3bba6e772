import KitSupport
import SimulatedWorld

/// A vote in a term goes to a candidate of that same term (section 5.2; Figure 2, RequestVote step 1).
///
/// In raft.tla: the action `HandleRequestVoteRequest` grants a vote only if the request's term is the current one.
final class VotesAreAsked: ChangeRule {
    static let sources = [Source(paper: "5.2", specification: "HandleRequestVoteRequest", finds: .voteNotAskedFor)]
    static let isAboutElections = true

    @_optimize(none)
    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        let term = change.after.term
        guard !change.isRestart, let candidate = change.newVote, candidate != change.server,
            cluster.candidates[term]?[candidate] == nil
        else { return }
        throw LabFailure(
            .voteNotAskedFor, nodes: [change.server, candidate], term: term, section: "5.2",
            message: """
                \(cluster.name(change.server)) voted in term \(term) for \
                \(cluster.name(ofVote: candidate, by: change.server)), which was not a candidate in that term.
                """,
            question: """
                Is a request from an older term rejected first (Figure 2, RequestVote step 1)? Does a candidate vote \
                for itself?\(askIfReported: "that") Is the request built when the election starts, and not \
                later in the \(word: .task) that sends it?
                """)
    }
}
