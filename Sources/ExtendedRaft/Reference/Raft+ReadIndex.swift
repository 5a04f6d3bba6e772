import LabKit

/// ReadIndex (Lab 6A): reads without log entries. See section 8 of the paper and section 6.4 of Ongaro's thesis.
///
/// A read needs only its read index. The service must apply the log up to that index before it answers.
extension Raft {
    /// The read index for a read that arrives now. It returns once a quorum has confirmed that this server is the
    /// leader.
    /// - Returns: nil if this server is not the leader, or loses leadership before a quorum replies.
    public func readIndex() async -> Int? {
        // Take the index first. The read need not see entries that are committed during the confirmation.
        guard let index = unconfirmedIndex() else { return nil }
        let confirmations = reads.waiting.add(inTerm: core.term, at: node.clock.now)
        startRound()
        for await _ in confirmations { return index }
        return nil
    }

    /// The read index without confirmation. The caller must establish that this server is still the leader.
    /// - Returns: nil if this server knows that it is not the leader.
    public func unconfirmedIndex() -> Int? {
        guard core.isLeader else { return nil }
        if core.log.term(at: core.commitIndex) == core.term { return core.commitIndex }
        // A new leader does not know which entries are committed until it commits one from its own term (section 8).
        // Its last index is a safe read index. If it has no entry from this term, it appends a no-op.
        if core.log.lastTerm != core.term { _ = start([]) }
        return core.log.lastIndex
    }

    /// The current leader's server ID, if this server knows it.
    public func leader() -> Int? {
        if core.isLeader { return core.me }
        return reads.leader?.term == core.term ? reads.leader?.place : nil
    }

    /// Records a request from a leader.
    func didHear(_ leader: Int, inTerm term: Int) {
        guard term >= core.term else { return }
        reads.leader = (leader, term)
        reads.lastHeard = node.clock.now
    }

    /// When a quorum last confirmed this leader. It is nil on other servers, and until a quorum has replied.
    var lastConfirmation: NodeClock.Instant? {
        guard core.isLeader else { return nil }
        return reads.confirmations.last(inTerm: core.term, by: core.quorum, with: core.me, now: node.clock.now)
    }

    /// Records that a follower has answered a request that was sent at `time`.
    func didFollow(_ peer: Int, inTerm term: Int, sentAt time: NodeClock.Instant) {
        reads.confirmations.note(peer, inTerm: term, sentAt: time)
        confirmReads()
    }

    private func confirmReads() {
        guard !reads.waiting.isEmpty, let time = lastConfirmation else { return }
        reads.waiting.confirm(inTerm: core.term, at: time)
        startRound()
    }

    private func startRound() {
        guard reads.waiting.needsRound else { return }
        reads.waiting.roundWillBegin(at: node.clock.now)
        step { $0.sendHeartbeats() }
        // In a cluster of one server, no reply will arrive.
        confirmReads()
    }
}
