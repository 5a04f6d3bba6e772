import SimulatedWorld

/// A server votes only for a candidate whose log is at least as up-to-date as its own (section 5.4.1).
///
/// In raft.tla: `MoreUpToDateCorrect`.
final class ElectionRestriction: ChangeRule {
    static let sources = [Source(paper: "5.4.1", specification: "MoreUpToDateCorrect", finds: .votedForOutdated)]
    static let isAboutElections = true

    @_optimize(none)
    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        let voter = change.after
        guard !change.isRestart, let candidate = change.newVote, candidate != change.server,
            cluster.votes[voter.term]?[change.server] == candidate,
            let end = cluster.candidates[voter.term]?[candidate]
        else { return }
        // If the step also changed the log, the vote may have come first. So compare only the part that did not change.
        let kept = change.firstChangedIndex.map { $0 - 1 } ?? voter.lastIndex
        let keptTerm: Int = cluster.term(at: kept, on: change.server) ?? 0
        guard end < ClusterView.LogEnd(index: kept, term: keptTerm) else { return }
        if cluster.hiddenEntries.excusesVote(change, for: candidate, lastTerm: keptTerm, in: cluster) { return }
        throw LabFailure(
            .votedForOutdated, nodes: [change.server, candidate], term: voter.term, section: "5.4.1",
            message: """
                \(cluster.name(change.server)) voted for \(cluster.name(candidate)) in term \(voter.term), though its \
                own log ends with index \(voter.lastIndex) of term \(voter.lastTerm) and \(cluster.name(candidate))'s \
                log ends with index \(end.index) of term \(end.term).
                """,
            question: """
                Does the voter compare the terms of the last entries first, and the lengths only if the terms are \
                equal? Does the request carry the index and term of the candidate's last entry?
                """)
    }
}
