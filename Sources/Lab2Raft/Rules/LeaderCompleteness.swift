import LabKit
import SimulatedWorld

/// Leader Completeness (section 5.4.3, Figure 3): if a log entry is committed in a given term, then that entry will be
/// present in the logs of the leaders for all higher-numbered terms.
///
/// In raft.tla: `LeaderCompleteness`.
final class LeaderCompleteness: ChangeRule {
    static let sources = [Source(paper: "5.4.3", specification: "LeaderCompleteness", finds: .incompleteLeader)]

    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        if change.isElection {
            try check(cluster.committed.indices, of: change.server, in: cluster)
        }
        guard !change.newlyCommitted.isEmpty else { return }
        for server in cluster.servers.indices where cluster.servers[server].state.role == .leader {
            try check(
                change.newlyCommitted.lowerBound - 1..<change.newlyCommitted.upperBound - 1, of: server, in: cluster)
        }
    }

    private func check(_ offsets: Range<Int>, of leader: Int, in cluster: ClusterView) throws(LabFailure) {
        let state = cluster.servers[leader].state
        for offset in offsets.clamped(to: cluster.committed.indices) {
            let entry = cluster.committed[offset]
            let own = cluster.term(at: offset + 1, on: leader)
            // A stale leader may lack entries that were committed in a newer term.
            guard entry.inTerm < state.term, own != entry.term else { continue }
            throw LabFailure(
                .incompleteLeader, nodes: [leader], term: state.term, index: offset + 1, section: "5.4",
                message: """
                    \(cluster.name(leader)) leads term \(state.term), but its log has \
                    \(own.map { "an entry of term \($0)" } ?? "nothing") at index \(offset + 1), where an entry of \
                    term \(entry.term) was committed in term \(entry.inTerm).
                    """,
                question: """
                    Does a server vote for a candidate whose log is less up-to-date than its own? Can a server lose an \
                    entry that it confirmed? Was the entry committed too early (Figure 8)?
                    """)
        }
    }
}
