import SimulatedWorld

/// Each election begins the next term (section 5.2; Figure 2, rules for candidates).
///
/// In raft.tla: the action `Timeout`.
final class ConsecutiveTerms: ChangeRule {
    static let sources = [Source(paper: "5.2, Figure 2", specification: "Timeout", finds: .termSkipped)]
    static let isAboutElections = true

    /// The term that each server was in when it restarted.
    private var restoredTerms: [Int: Int] = [:]

    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        let (before, after) = (change.before, change.after)
        if change.isRestart {
            restoredTerms[change.server] = after.role == .follower ? after.term : nil
        } else if change.isElection, restoredTerms[change.server] == after.term {
            throw LabFailure(
                .termSkipped, nodes: [change.server], term: after.term, section: "5.2",
                message: """
                    \(cluster.name(change.server)) restarted in term \(after.term) and was then elected in that same \
                    term, without having begun a new one since.
                    """,
                question: """
                    A server restarts as a follower, and each election begins with a new term. Does something on its \
                    disk, such as a vote for itself, make it go on with an election from before the crash?
                    """)
        }
        if !change.isRestart, after.term > cluster.newestTerm + 1 {
            throw LabFailure(
                .termSkipped, nodes: [change.server], term: after.term, section: "5.2",
                message: """
                    \(cluster.name(change.server)) went from term \(before.term) to term \(after.term), but the newest \
                    that anybody had was \(cluster.newestTerm).
                    """,
                question: "To begin an election a server increments its current term: by how much?")
        }
    }
}
