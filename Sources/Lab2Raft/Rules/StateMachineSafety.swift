import KitSupport
import SimulatedWorld
import Simulation

/// State Machine Safety (section 5.4.3, Figure 3): if a server has applied a log entry at a given index to its state
/// machine, no other server will ever apply a different log entry for the same index.
///
/// This check is stricter: two servers must not even count different entries as committed, and none may apply an entry
/// that it does not count as committed. `AppliedLog` compares the commands that are applied. In CCF's ccfraft.tla:
/// `CommittedLogAppendOnlyProp`.
final class StateMachineSafety: ChangeRule, WaitingRule, ApplyRule {
    static let sources = [
        Source(
            paper: "5.4.3", specification: "CommittedLogAppendOnlyProp (CCF)",
            finds: .commitMismatch, .appliedUncommitted, .applyMismatch, .applyOrder)
    ]

    /// What each server has applied since it was last inspected.
    private var applied: [Int: (index: Int, term: Int)] = [:]

    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        for index in change.newlyCommitted {
            let first = cluster.committed[index - 1]
            guard let term = cluster.term(at: index, on: change.server), term != first.term else { continue }
            throw LabFailure(
                .commitMismatch, nodes: first.server == change.server ? [first.server] : [first.server, change.server],
                term: change.after.term, index: index, section: "5.3",
                message: """
                    \(cluster.name(change.server)) counts its entry of term \(term) at index \(index) as committed, \
                    but \(cluster.name(first.server)) had committed an entry of term \(first.term) at that index.
                    """,
                question: """
                    Does a follower check the entry at prevLogIndex first? Does it commit only up to min(leaderCommit, \
                    index of last new entry)? Beyond that index, its log may differ from the leader's.
                    """)
        }
    }

    func didApply(_ command: [UInt8], index: Int, term: Int, by server: Int, in cluster: ClusterView) {
        applied[server] = (index, term)
    }

    func waits(for server: Int) -> Bool { applied[server] != nil }

    /// The commit index is read after the step that applied the entry.
    func didInspect(
        at server: Int, isRestart: Bool, time: VirtualTime, in cluster: ClusterView
    ) throws(LabFailure) {
        // Skip the check after a restart, because the previous incarnation's commit index is gone.
        guard let (index, term) = applied.removeValue(forKey: server), !isRestart else { return }
        let commitIndex = cluster.servers[server].state.commitIndex
        guard index > commitIndex else { return }
        throw LabFailure(
            .appliedUncommitted, nodes: [server], term: term, index: index, section: "5.3",
            message: "\(cluster.name(server)) applied index \(index), but its own commit index is \(commitIndex).",
            question: "Does the \(word: .task) that applies entries stop at commitIndex?\(askIfReported: "commitIndex")"
        )
    }
}
