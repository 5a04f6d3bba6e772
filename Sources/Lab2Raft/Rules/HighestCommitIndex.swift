import LabKit
import SimulatedWorld

/// A commit index only grows (Figure 2, AppendEntries step 5).
///
/// One that decreases does no harm by itself. The other rules therefore go on with the highest that the server has
/// reported since it started: it may still apply those entries, and must not remove them.
struct HighestCommitIndex {
    static let sources = [Source(paper: "Figure 2", specification: "(none there)", finds: .commitIndexDecreased)]

    private var isReported: Bool = false

    /// Raises a commit index that has decreased to what it was.
    /// - Returns: the slip, the first time.
    mutating func correct(
        _ state: inout RaftState, of server: Int, isRestart: Bool, in cluster: ClusterView
    ) -> LabFailure? {
        let (highest, reported) = (cluster.servers[server].state.commitIndex, state.commitIndex)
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
