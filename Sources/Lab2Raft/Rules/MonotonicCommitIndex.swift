import KitSupport
import SimulatedWorld

/// Committed entries stay committed: the commit index never points past the log, and no entry up to it is removed
/// (Figure 2, section 5.3). `HighestCommitIndex` handles a commit index that merely decreases.
///
/// In CCF's ccfraft.tla: `MonotonicCommitIndexProp`.
final class MonotonicCommitIndex: ChangeRule {
    static let sources = [Source(paper: "5.3", specification: "MonotonicCommitIndexProp (CCF)", finds: .commitWentBack)]

    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        let before = change.before
        let after = change.after
        if !change.isRestart, !change.removedTerms.isEmpty, let index = change.firstChangedIndex,
            index <= before.commitIndex
        {
            throw LabFailure(
                .commitWentBack, nodes: [change.server], term: after.term, index: index, section: "5.3",
                message: """
                    \(cluster.name(change.server)) removed or replaced the entry at index \(index), although it had \
                    counted everything up to \(before.commitIndex) as committed.
                    """,
                question: """
                    Does a follower remove entries only from the first conflict on (Figure 2, AppendEntries step 3)? \
                    If it removes everything after prevLogIndex, a late or duplicate request destroys committed \
                    entries.
                    """)
        }
        if after.commitIndex > after.lastIndex {
            throw LabFailure(
                .commitWentBack, nodes: [change.server], term: after.term, index: after.commitIndex, section: "5.3",
                message: """
                    \(cluster.name(change.server))'s commit index is \(after.commitIndex), but its log ends at index \
                    \(after.lastIndex).
                    """,
                question: """
                    Does a follower set commitIndex to min(leaderCommit, index of last new entry)?\
                    \(askIfReported: "the last index of the log")
                    """)
        }
    }
}
