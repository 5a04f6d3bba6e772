import LabKit

/// What a server of a cluster whose members change asks of Raft (Lab 7).
extension Raft {
    /// Says who takes part as long as the log doesn't: before anything else, and the same on all servers.
    public func begin(with membership: Membership) {
        step { $0.firstMembership = membership }
    }

    /// The membership that this server goes by; nil if all servers take part, always.
    public func membership() -> MembershipEntry? { core.membership }

    /// Appends a membership to the log, if this server leads and may do so, and sends it at once.
    public func propose(_ membership: Membership, after index: Int) -> ProposalAnswer {
        let answer = step { $0.propose(membership, after: index) }
        step { $0.replicate() }
        // Only replies confirm the reads that wait, and a leader that is now a quorum by itself may get none.
        if core.isLeader, core.quorum.isReached(by: { $0 == core.me }) {
            didFollow(core.me, inTerm: core.term, sentAt: node.clock.now)
        }
        return answer
    }

    /// Which of some groups has followed this leader last, with enough of its voters; nil if none has in this term.
    public func lastToFollow(of groups: [Voters]) -> Voters? {
        guard core.isLeader else { return nil }
        let times = groups.map { group in
            reads.confirmations.last(inTerm: core.term, by: Quorum(of: group), with: core.me, now: node.clock.now)
        }
        let heard = zip(groups, times).compactMap { group, time in time.map { (group: group, time: $0) } }
        return heard.max { $0.time < $1.time }?.group
    }
}
