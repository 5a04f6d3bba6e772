import KitSupport
import SimulatedWorld

/// Leader Append-Only (section 5.3, Figure 3): a leader never overwrites or deletes entries in its log; it only appends
/// new entries.
///
/// In CCF's ccfraft.tla: part of `PermittedLogChangesProp`.
final class LeaderAppendOnly: ChangeRule {
    static let sources = [
        Source(paper: "5.3", specification: "PermittedLogChangesProp (CCF)", finds: .leaderRewroteLog)
    ]

    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        let before = change.before
        let after = change.after
        let leads = !change.isRestart && before.role == .leader && after.role == .leader && before.term == after.term
        guard leads, let index = change.firstChangedIndex else { return }
        if !change.removedTerms.isEmpty {
            throw LabFailure(
                .leaderRewroteLog, nodes: [change.server], term: after.term, index: index, section: "5.3",
                message: """
                    \(cluster.name(change.server)), the leader of term \(after.term), removed or replaced the entry at \
                    index \(index) of its own log.
                    """,
                question: """
                    Can a leader accept AppendEntries from another server without stepping down? Does anything else \
                    truncate its log?
                    """)
        }
        for index in change.newEntries where cluster.term(at: index, on: change.server) != after.term {
            throw LabFailure(
                .leaderRewroteLog, nodes: [change.server], term: after.term, index: index, section: "5.3",
                message: """
                    \(cluster.name(change.server)), the leader of term \(after.term), appended an entry of term \
                    \(cluster.term(at: index, on: change.server) ?? 0) at index \(index).
                    """,
                question:
                    "Does \(word: .start) give a new entry the leader's current term?")
        }
    }
}
