import LabKit
import SimulatedWorld

/// Corrects a failure whose cause is an entry that was replaced in the middle of a log.
///
/// For speed, the invariants read a log from its end, and stop at the first entry that has not changed. So they miss
/// such an entry, and a failure about its index would quote the old term.
struct OverwrittenEntries {
    let cluster: ClusterView
    let probes: [RaftProbe?]
    let names: [String]

    @_optimize(none)
    func explain(_ failure: LabFailure) -> LabFailure {
        guard let index = failure.index else { return failure }
        switch failure.kind {
        case .commitMismatch, .logMismatch, .incompleteLeader: return overwritten(at: index, failure)
        case .wrongSnapshot: return keptAfterSnapshot(at: index, failure)
        default: return failure
        }
    }

    private func overwritten(at index: Int, _ failure: LabFailure) -> LabFailure {
        var failure: LabFailure = failure
        for server in failure.nodes {
            guard let (old, new) = change(at: index, on: server, where: { index > $0.snapshotIndex }) else { continue }
            failure.message = """
                \(names[server]) overwrote its entry of term \(old) at index \(index) with one of term \(new), but \
                kept entries that followed the old one.
                """
            failure.question = "Does a follower delete a conflicting entry and all that follow it?"
        }
        return failure
    }

    /// A correct snapshot seems to have the wrong term if the old entries after it have stayed.
    private func keptAfterSnapshot(at index: Int, _ failure: LabFailure) -> LabFailure {
        guard let server = failure.nodes.first, index > 0, index <= cluster.committed.count,
            let (old, new) = change(at: index, on: server, where: { index == $0.snapshotIndex }),
            new == cluster.committed[index - 1].term
        else { return failure }
        var failure: LabFailure = failure.citing("3B.9")
        failure.message = """
            \(names[server]) installed a snapshot that ends with an entry of term \(new) at index \(index). Its own \
            entry there was of term \(old), but it kept the entries that followed that one.
            """
        failure.question = "Does a follower discard its whole log unless it has the snapshot's last entry (Figure 13)?"
        return failure
    }

    /// The term that the invariants know and the true one, if they differ and the entry is not the last.
    private func change(at index: Int, on server: Int, where applies: (RaftState) -> Bool) -> (old: Int, new: Int)? {
        // This runs in graded runs too, so it must not ask for an index at which the solution may trap.
        guard let probe = probes[server], case let state = probe.state(), applies(state), index < state.lastIndex,
            let old = cluster.term(at: index, on: server), let new = probe.logTerm(index), new != old
        else { return nil }
        return (old, new)
    }
}
