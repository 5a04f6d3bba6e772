import LabKit

/// The interface for membership changes (Lab 7).
extension Raft {
    /// Sets the initial membership. Call it first, with the same value on every server.
    public func begin(with membership: Membership) {
        step { $0.firstMembership = membership }
    }

    /// The membership that this server uses, or nil if `begin(with:)` was not called.
    public func membership() -> MembershipEntry? { core.membership }

    /// Appends a membership entry and replicates it at once, if this server is the leader and the change is allowed.
    public func propose(_ membership: Membership, after index: Int) -> ProposalAnswer {
        let answer = step { $0.propose(membership, after: index) }
        step { $0.replicate() }
        // Waiting reads are confirmed when a reply arrives, but a leader that is now a quorum by itself may get none.
        if core.isLeader, core.quorum.isReached(by: { $0 == core.me }) {
            didFollow(core.me, inTerm: core.term, sentAt: node.clock.now)
        }
        return answer
    }

    /// The group in which a quorum confirmed this leader most recently, or nil if no group has done so in this term.
    public func lastToFollow(of groups: [Voters]) -> Voters? {
        guard core.isLeader else { return nil }
        let times = groups.map { group in
            reads.confirmations.last(inTerm: core.term, by: Quorum(of: group), with: core.me, now: node.clock.now)
        }
        let heard = zip(groups, times).compactMap { group, time in time.map { (group: group, time: $0) } }
        return heard.max { $0.time < $1.time }?.group
    }
}
