import SimulatedWorld

/// A server votes for at most one candidate in a term, whatever happens to it in between (section 5.2; Figure 2,
/// RequestVote and persistent state). `ClusterView` leaves out a vote that was released after its candidate had lost.
///
/// In raft.tla: part of `VotesGrantedInv`.
final class OneVotePerTerm: ChangeRule {
    static let sources = [Source(paper: "5.2", specification: "VotesGrantedInv", finds: .votedTwice)]
    static let isAboutElections = true

    @_optimize(none)
    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        let server = change.server
        let term = change.after.term
        // If the term decreased, `MonotonicTerms` reports that as the root cause.
        if !change.isRestart, term < change.before.term { return }
        guard let first = cluster.votes[term]?[server], first != change.after.votedFor else { return }
        // `Durability` reports a vote that was lost in a crash, if it had been sent.
        if change.isRestart, change.after.votedFor == nil { return }
        // A server may abstain after a restart, by naming itself although it is no candidate.
        if change.after.abstains(as: server), change.isRestart || change.before.abstains(as: server) { return }
        // Setting `votedFor` to the elected leader is not a vote.
        if let noted = change.after.votedFor, noted != server, noted == cluster.leaders[term] { return }
        let name = cluster.name(server)
        let firstName: String = cluster.name(ofVote: first, by: server)
        let question = """
            Does the server reject a candidate if votedFor names another one? Does anything but a vote or a newer \
            term write votedFor? From Lab 2C on, is it saved before the reply leaves?
            """
        guard let second = change.after.votedFor else {
            throw LabFailure(
                .votedTwice, nodes: [server], term: term, section: "5.2",
                message: """
                    \(name) forgot in term \(term) that it had voted for \(firstName). By Figure 2, it may then \
                    vote again.
                    """,
                question: """
                    Is votedFor cleared only when the term increases? A heartbeat or a change of role must not clear \
                    it.
                    """)
        }
        throw LabFailure(
            .votedTwice, nodes: [server, first, second].uniqued(), term: term, section: "5.2",
            message: """
                \(name) changed its votedFor within term \(term), from \(firstName) to \
                \(cluster.name(ofVote: second, by: server)).
                """,
            question: question)
    }
}
