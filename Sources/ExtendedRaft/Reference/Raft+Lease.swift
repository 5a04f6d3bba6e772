import LabKit

/// Leases (Lab 6B): a leader that a majority has just confirmed need not ask again, for these servers help to elect
/// nobody else for a while. It rests on clocks, unlike all else in Raft.
extension Raft {
    /// From now on this server keeps its part of every lease: having heard a leader, it votes for nobody until the
    /// shortest election time-out is over. All servers of a cluster must, or none can rely on a lease.
    /// - Parameter clockError: by how much any server's clock may be too fast or too slow.
    public func keepLeases(clockError: Double) {
        reads.clockError = clockError
        // It may have confirmed a leader just before it crashed.
        reads.lastHeard = node.clock.now
        node.serve(EndLease.self) { await self.answer($0) }
        node.serve(TimeoutNow.self) { await self.answer($0) }
    }

    /// Up to which index a service must have executed the log before it answers a read that has come in just now, found
    /// without asking anybody.
    /// - Returns: nil if this server has no lease.
    public func leasedIndex() -> Int? { hasLease ? unconfirmedIndex() : nil }

    /// Whether nobody else can have been elected yet.
    var hasLease: Bool {
        guard let clockError = reads.clockError, reads.termWithoutLease != core.term,
            let start = lastConfirmation
        else { return false }
        // The others wait that long by their clocks. If those are fast and ours is slow, less of it has passed here.
        let length = Timing.election.lowerBound * ((1 - clockError) / (1 + clockError))
        return node.clock.now < start + length
    }

    /// Whether a vote for somebody else could break a lease: this server's own, or one that it has confirmed.
    var isBoundByLease: Bool {
        guard reads.clockError != nil, reads.termWithoutLease != core.term,
            let lastHeard = reads.lastHeard
        else { return false }
        return hasLease || node.clock.now < lastHeard + Timing.election.lowerBound
    }
}
