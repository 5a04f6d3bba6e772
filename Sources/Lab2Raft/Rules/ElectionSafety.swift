import SimulatedWorld

/// Election Safety (section 5.2, Figure 3): at most one leader can be elected in a given term.
///
/// In raft.tla: `ElectionSafety`.
final class ElectionSafety: ChangeRule {
    static let sources = [Source(paper: "5.2", specification: "ElectionSafety", finds: .twoLeaders)]
    static let isAboutElections = true

    private var leaders: [Int: Int] = [:]

    @_optimize(none)
    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        guard change.isElection else { return }
        let term = change.after.term
        guard let first = leaders[term], first != change.server else {
            leaders[term] = change.server
            return
        }
        throw LabFailure(
            .twoLeaders, nodes: [first, change.server], term: term, section: "5.2",
            message: """
                \(cluster.name(first)) and \(cluster.name(change.server)) were both elected leader of term \(term).
                """,
            question: """
                Can a server vote for two candidates in one term? Does a candidate count a rejection, or a vote from \
                another term?
                """)
    }
}
