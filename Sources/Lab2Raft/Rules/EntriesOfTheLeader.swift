import KitSupport
import SimulatedWorld

/// Only the leader of a term creates entries in it. Other servers copy its entries, and remove only those that it does
/// not have (section 5.3).
///
/// In raft.tla: the action `ClientRequest` requires a leader, and `HandleAppendEntriesRequest` a request of the current
/// term.
final class EntriesOfTheLeader: ChangeRule {
    static let sources = [Source(paper: "5.3", specification: "ClientRequest", finds: .foreignEntry)]

    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        let server = change.server
        let after = change.after
        guard !change.isRestart, after.role != .leader, let firstChanged = change.firstChangedIndex else { return }
        if cluster.hasInitialEntries(server) { return }
        let abandons = zip(firstChanged..., change.removedTerms).allSatisfy {
            cluster.isAbandoned(at: $0, term: $1, before: change)
        }
        if abandons, change.newEntries.isEmpty { return }
        // One step may handle several messages, so the log may have changed in any term that the step passed through.
        let terms =
            change.before.term < after.term
            ? cluster.leaders.keys.filter { (change.before.term...after.term).contains($0) }.sortedUnspecialised()
            : [after.term]
        let leaders = terms.compactMap { term in cluster.leaders[term].map { (server: $0, term: term) } }
        // With MIT's CondInstallSnapshot, a server installs a snapshot long after it has arrived, perhaps in a term
        // that no other server leads. `SnapshotRule` has checked that the snapshot is committed.
        let isInstalled: Bool =
            after.snapshotIndex > max(change.before.snapshotIndex, change.before.commitIndex)
            && after.lastIndex == after.snapshotIndex
        if isInstalled, leaders.allSatisfy({ $0.server == server }) { return }
        guard let (leader, leadersTerm) = leaders.last else {
            throw violation(
                change, at: firstChanged,
                """
                changed its log at index \(firstChanged) as a \(after.role.rawValue), though that term has had no \
                leader
                """,
                in: cluster)
        }
        /// Whether some leader's log could explain the change, by having an added entry or by lacking a removed one.
        func isExplained(_ index: Int, _ term: Int?, isAdded: Bool) -> Bool {
            leaders.contains { leader in
                if leader.server == server { return isAdded && term == leader.term }
                // Accept the change if the leader has crashed or been deposed, because its log may have changed since.
                let seen = cluster.servers[leader.server]
                guard !seen.isDown, seen.state.role == .leader, seen.state.term == leader.term else { return true }
                return (cluster.term(at: index, on: leader.server) == term) == isAdded
            }
        }
        if leader == server, leadersTerm == after.term { return }
        var led: String { leadersTerm == after.term ? "that term" : "term \(leadersTerm)" }
        // If the server itself led the term, that explains only entries appended before it stepped down.
        if leader == server, !change.removedTerms.isEmpty || change.before.role == .follower, leaders.count == 1 {
            let fact: String = """
                changed its log at index \(firstChanged), though no other server has led a term from \
                \(change.before.term) to \(after.term)
                """
            throw violation(change, at: firstChanged, fact, in: cluster)
        }
        for index in change.newEntries where !isExplained(index, cluster.term(at: index, on: server), isAdded: true) {
            throw violation(
                change, at: index,
                """
                accepted an entry at index \(index) that \(cluster.name(leader)), the leader of \(led), \
                does not have
                """,
                leader, in: cluster)
        }
        for (index, term) in zip(firstChanged..., change.removedTerms)
        where !abandons && index > after.lastIndex && !isExplained(index, term, isAdded: false) {
            throw LabFailure(
                .logMismatch, nodes: [change.server, leader].uniqued(), term: after.term, index: index, section: "5.3",
                message: """
                    \(cluster.name(change.server)), in term \(after.term), removed its entry at index \(index), though \
                    \(cluster.name(leader)), the leader of \(led), has the same one.
                    """,
                question: """
                    Does a follower remove entries only from the first conflict on (Figure 2, AppendEntries step 3)? A \
                    late request with fewer entries has no conflict, and must remove nothing.
                    """
            ).citing(change.requirementOfSnapshot)
        }
    }

    @_optimize(none)
    private func violation(
        _ change: Change, at index: Int, _ fact: String, _ leader: Int? = nil, in cluster: ClusterView
    ) -> LabFailure {
        let question =
            change.server == cluster.newServer
            ? "If servers begin with entries, do all begin with the same, and does commitIndex cover them at once?"
            : change.newEntries.isEmpty
                ? """
                Does anything truncate the log other than a conflict with a request from the current leader? Check new \
                terms, role changes, votes, and requests from older terms.
                """
                : """
                Does \(word: .start) check that this server is still the leader? Is there an \(word: .suspension) \
                between checking the term of a request and storing its entries? With snapshots, does InstallSnapshot \
                discard the whole log unless the log has the snapshot's last entry?
                """
        return LabFailure(
            .foreignEntry, nodes: [change.server, leader ?? change.server].uniqued(), term: change.after.term,
            index: index, section: "5.3",
            message: "\(cluster.name(change.server)), in term \(change.after.term), \(fact).", question: question)
    }
}
