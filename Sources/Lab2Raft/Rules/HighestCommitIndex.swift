import LabKit
import SimulatedWorld

/// A commit index only grows (Figure 2, AppendEntries step 5).
///
/// A decrease does no harm by itself. The other invariants therefore use the highest commit index that the server has
/// reported since it started: it may still apply those entries, and must not remove them.
struct HighestCommitIndex {
    static let sources = [Source(paper: "Figure 2", specification: "(none there)", finds: .commitIndexDecreased)]

    private var isReported: Bool = false

    /// Restores a commit index that has decreased.
    /// - Returns: a minor violation, the first time that this happens in a run.
    mutating func correct(
        _ state: inout RaftState, of server: Int, isRestart: Bool, in cluster: ClusterView
    ) -> LabFailure? {
        let highest = cluster.servers[server].state.commitIndex
        let reported = state.commitIndex
        guard !isRestart, reported < highest else { return nil }
        state.commitIndex = highest
        if isReported { return nil }
        isReported = true
        return LabFailure(
            .commitIndexDecreased, nodes: [server], term: state.term, index: reported, section: "5.3",
            message: "\(cluster.name(server))'s commit index went from \(highest) back to \(reported).",
            question: """
                Does commitIndex change only if the new value is greater (Figure 2, AppendEntries step 5)? A late \
                request carries an older leaderCommit. Is a request from an older term rejected first?
                """)
    }
}
