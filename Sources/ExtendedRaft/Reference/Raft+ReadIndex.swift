import LabKit

/// Reads that leave nothing in the log (Lab 6A): section 8 of the paper, and section 6.4 of Ongaro's thesis.
///
/// A read needs one number: up to which index its service must have executed the log before it answers.
extension Raft {
    /// That index for a read that has come in just now, found by asking a majority whether this server leads.
    /// - Returns: nil if this server doesn't lead, or is deposed before a majority has answered.
    public func readIndex() async -> Int? {
        // First the index, then the question: what is committed while it is under way need not be seen.
        guard let index = unconfirmedIndex() else { return nil }
        let confirmations = reads.waiting.add(inTerm: core.term, at: node.clock.now)
        startRound()
        for await _ in confirmations { return index }
        return nil
    }

    /// The same index, if this server still leads: who uses it must find that out.
    /// - Returns: nil if this server knows that it doesn't.
    public func unconfirmedIndex() -> Int? {
        guard core.isLeader else { return nil }
        if core.log.term(at: core.commitIndex) == core.term { return core.commitIndex }
        // Before it has committed an entry of its own term, a leader doesn't know which of the others are committed
        // (section 5.4.2). All that are come before the first of its own; an empty one will do.
        if core.log.lastTerm != core.term { _ = start([]) }
        return core.log.lastIndex
    }

    /// Who leads, as far as this server knows: its place among the peers.
    public func leader() -> Int? {
        if core.isLeader { return core.me }
        return reads.leader?.term == core.term ? reads.leader?.place : nil
    }

    /// A leader has sent a heartbeat, or entries.
    func didHear(_ leader: Int, inTerm term: Int) {
        guard term >= core.term else { return }
        reads.leader = (leader, term)
        reads.lastHeard = node.clock.now
        // So this server doesn't lead, and nobody will confirm that it did.
        reads.waiting.giveUp()
    }

    /// When a quorum last followed this server; nil if it doesn't lead, or nobody has answered yet.
    var lastConfirmation: NodeClock.Instant? {
        guard core.isLeader else { return nil }
        return reads.confirmations.last(inTerm: core.term, by: core.quorum, with: core.me, now: node.clock.now)
    }

    /// A follower has answered a request that was sent at that time.
    func didFollow(_ peer: Int, inTerm term: Int, sentAt time: NodeClock.Instant) {
        // This reply may have committed the leader's own removal (Lab 7), and then no successor will contact it.
        if !core.isLeader, core.term == term { reads.waiting.giveUp() }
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
        // In a cluster of one nobody will answer.
        confirmReads()
    }
}
