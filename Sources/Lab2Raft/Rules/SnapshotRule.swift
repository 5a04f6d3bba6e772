import SimulatedWorld

/// A snapshot covers only committed entries, and at least those of the previous snapshot (section 7).
///
/// raft.tla has no snapshots; in CCF's ccfraft.tla a compacted log is still the same log.
final class SnapshotRule: ChangeRule {
    static let sources = [
        Source(paper: "7", specification: "(none there)", finds: .wrongSnapshot, .commitBelowSnapshot)
    ]

    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        let before = change.before
        let after = change.after
        let index = after.snapshotIndex
        func violation(_ kind: LabFailure.Kind, _ fact: String, _ question: String) -> LabFailure {
            LabFailure(
                kind, nodes: [change.server], term: after.term, index: index, section: "7",
                message: "\(cluster.name(change.server))\(fact)", question: question)
        }
        if index > max(after.commitIndex, cluster.committed.count) || index < 0 {
            throw violation(
                .wrongSnapshot,
                " replaced its entries up to index \(index) with a snapshot, but has committed only up to "
                    + "\(after.commitIndex).",
                "Does the server discard entries only up to the index that the snapshot was made at?")
        }
        if !change.isRestart, index < before.snapshotIndex {
            throw violation(
                .wrongSnapshot,
                " went from a snapshot up to index \(before.snapshotIndex) back to one up to \(index).",
                "Does the server ignore a late or duplicate snapshot that is older than its own?")
        }
        guard index > 0, index != before.snapshotIndex || change.isRestart else { return }
        if index <= cluster.committed.count, let term = cluster.term(at: index, on: change.server),
            term != cluster.committed[index - 1].term
        {
            throw violation(
                .wrongSnapshot,
                """
                's snapshot ends with an entry of term \(term) at index \(index), but the one that was committed \
                there is of term \(cluster.committed[index - 1].term).
                """,
                "Is lastIncludedTerm the term of the entry at lastIncludedIndex? Is it saved with the log?")
        }
        guard index > after.commitIndex else { return }
        throw violation(
            .commitBelowSnapshot,
            " has a snapshot up to index \(index), which is committed, but its commit index is \(after.commitIndex).",
            "Is commitIndex raised to the snapshot's index when the server restarts, and when it installs one?")
    }
}
