import SimulatedWorld

/// A leader commits an entry once a majority stores it, and counts only copies of entries of its own term; older ones
/// are committed along with those (sections 5.3 and 5.4.2, Figure 8).
///
/// Section 5.4.2 also allows a leader to commit an older entry that is safe for another reason, for example because
/// every server stores it. So that is a violation only while a server without the entry can still be elected.
///
/// In raft.tla: the action `AdvanceCommitIndex`, on which `QuorumLogInv` rests.
final class CommitRule: ChangeRule {
    static let sources = [
        Source(paper: "5.3, 5.4.2", specification: "QuorumLogInv", finds: .committedTooEarly, .committedOldTerm)
    ]

    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        let leader = change.after
        // A leader that removes itself steps down in the step that commits the removal (Lab 7).
        let leads = leader.role == .leader || change.before.role == .leader && change.before.term == leader.term
        guard leads, !change.isRestart, leader.commitIndex > change.before.commitIndex else { return }
        // Skip indexes that some server has already committed. `StateMachineSafety` checks those.
        guard leader.commitIndex > change.committedBefore, !cluster.mayHaveMissedMembership(in: change) else { return }
        let isStored = { (index: Int, term: Int) in
            cluster.canCommit(for: change.server) { cluster.term(at: index, on: $0) == term }
        }
        // Some entry of this term, at the commit index or beyond, must be on a majority.
        var index = leader.lastIndex
        while index >= leader.commitIndex, cluster.term(at: index, on: change.server) == leader.term {
            if isStored(index, leader.term) { return }
            index -= 1
        }
        guard let term = cluster.term(at: leader.commitIndex, on: change.server) else { return }
        if isStored(leader.commitIndex, term) {
            guard let rival = rival(toEntryAt: leader.commitIndex, term: term, in: cluster) else { return }
            if cluster.hiddenEntries.excusesCommit(change, entryTerm: term, in: cluster) { return }
            throw LabFailure(
                .committedOldTerm, nodes: [change.server, rival], term: leader.term, index: leader.commitIndex,
                section: "5.4.2",
                message: """
                    \(cluster.name(change.server)) leads term \(leader.term) and committed index \
                    \(leader.commitIndex), an entry of term \(term), which \
                    \(cluster.copies(at: leader.commitIndex, term: term)) of \(cluster.servers.count) servers store. \
                    No entry of its own term beyond it is on a majority yet. \
                    \(cluster.name(rival)) lacks the entry, but its log ends \
                    in term \(cluster.logEnd(of: rival).term), so it can still be elected and overwrite it.
                    """,
                question: """
                    Does the leader require log[N].term == currentTerm before it sets commitIndex to N (Figure 2, \
                    rules for leaders)? Figure 8 shows how an older entry can still be overwritten.
                    """)
        }
        if let failure = quorumMissed(change, entryTerm: term, in: cluster) { throw failure }
        throw LabFailure(
            .committedTooEarly, nodes: [change.server], term: leader.term, index: leader.commitIndex, section: "5.3",
            message: """
                \(cluster.name(change.server)) leads term \(leader.term) and committed index \(leader.commitIndex), \
                but only \(cluster.copies(at: leader.commitIndex, term: term)) of \(cluster.servers.count) servers \
                store that entry; \(cluster.quorum(for: change.server)).
                """,
            question: """
                After a successful reply, is matchIndex the prevLogIndex of that request plus the number of its \
                entries? It must not depend on the current nextIndex or log. Does a rejection leave matchIndex \
                unchanged? Does the leader ignore a reply to a request of an earlier term, and reset every matchIndex \
                to 0 when it is elected? Does a follower reply with success only if it stores the entries?
                """)
    }

    /// Finds a server that lacks an entry but could still be elected. Each candidate uses the membership in its own
    /// log, so the rival need not belong to the current leader's membership.
    @_optimize(none)
    private func rival(toEntryAt index: Int, term: Int, in cluster: ClusterView) -> Int? {
        cluster.servers.indices.first { server in
            let end = cluster.logEnd(of: server)
            // The membership of a server that is down cannot be inspected.
            return end.term > term && cluster.term(at: index, on: server) != term
                && (cluster.electorate == nil || !cluster.servers[server].isDown) && cluster.hasVote(server)
                && cluster.isQuorum(for: server) { cluster.logEnd(of: $0) <= end }
        }
    }

    /// Where members change, the number of copies says little: what matters is which voters store the entry.
    /// - Returns: nil if the members are fixed.
    @_optimize(none)
    private func quorumMissed(_ change: Change, entryTerm: Int, in cluster: ClusterView) -> LabFailure? {
        guard let electorate = cluster.electorate else { return nil }
        let leader = change.server
        let index = change.after.commitIndex
        let holders = cluster.servers.indices.filter { cluster.term(at: index, on: $0) == entryTerm }
        let voters = holders.filter { electorate.hasVote($0, for: leader) }
        let others = holders.filter { !voters.contains($0) }
        let names = { (servers: [Int]) in servers.map(cluster.name).joined(separator: ", ") }
        let uncounted = others.map { $0 == leader ? "\(cluster.name($0)) itself" : cluster.name($0) }
        return LabFailure(
            .committedTooEarly, nodes: [leader], term: change.after.term, index: index, section: "6",
            message: """
                \(cluster.name(leader)) leads term \(change.after.term) and committed index \(index) without a quorum. \
                According to the last membership in its log, \(cluster.quorum(for: leader)). Voters that store the \
                entry: \(voters.isEmpty ? "none" : names(voters)).
                """
                    + (others.isEmpty
                        ? "" : " Servers that store it but have no vote: \(uncounted.joined(separator: ", "))."),
            question: others.contains(leader)
                ? "The leader has no vote in that membership. Does it still count its own copy?"
                : """
                Does the leader count only voters, according to the last membership in its log, and each group \
                separately? Does matchIndex cover only what a follower has confirmed? Does a new leader reset it to 0?
                """
        ).citing(electorate.requirementOfQuorum(for: leader))
    }
}
