import SimulatedWorld

/// Each election begins the next term (section 5.2; Figure 2, rules for candidates).
///
/// In raft.tla: the action `Timeout`.
final class ConsecutiveTerms: ChangeRule {
    static let sources = [Source(paper: "5.2, Figure 2", specification: "Timeout", finds: .termSkipped)]
    static let isAboutElections = true

    /// The term that each server was in when it restarted.
    private var restoredTerms: [Int: Int] = [:]

    @_optimize(none)
    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        let before = change.before
        let after = change.after
        if change.isRestart {
            restoredTerms[change.server] = after.role == .follower ? after.term : nil
        } else if change.isElection, restoredTerms[change.server] == after.term, !cluster.isSoleVoter(change.server) {
            throw LabFailure(
                .termSkipped, nodes: [change.server], term: after.term, section: "5.2",
                message: """
                    \(cluster.name(change.server)) restarted in term \(after.term) and was then elected in that same \
                    term, without starting a new one.
                    """,
                question: """
                    Does a server always restart as a follower? A saved vote for itself must not make it continue an \
                    election from before the crash.
                    """)
        }
        // Initial entries bring their term with them.
        let initialTerm: Int =
            cluster.newServer == change.server ? cluster.term(at: after.commitIndex, on: change.server) ?? 0 : 0
        if !change.isRestart, after.term > cluster.term(after: max(cluster.newestTerm, initialTerm)) {
            throw LabFailure(
                .termSkipped, nodes: [change.server], term: after.term, section: "5.2",
                message: """
                    \(cluster.name(change.server)) went from term \(before.term) to term \(after.term), but the newest \
                    term of any server was \(cluster.newestTerm).
                    """,
                question: "Does a server add exactly 1 to currentTerm when it starts an election?")
        }
    }
}
