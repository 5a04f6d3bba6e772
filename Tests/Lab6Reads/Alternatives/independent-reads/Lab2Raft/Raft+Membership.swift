import LabKit

extension Voters {
    /// Whether all quorums of the two overlap.
    public func isCoherent(with other: Voters) -> Bool {
        let count = ((servers + other.servers).max() ?? 0) + 1
        return !(0..<1 << count).contains { set in
            isQuorum { set >> $0 & 1 == 1 } && other.isQuorum { set >> $0 & 1 == 0 }
        }
    }
    /// Whether these servers are a quorum.
    public func isQuorum(_ has: (Int) -> Bool) -> Bool {
        switch self {
        case .majority(let servers): servers.count(where: has) * 2 > servers.count
        case .all(let groups): groups.allSatisfy { $0.isQuorum(has) }
        case .most(let groups): groups.count { $0.isQuorum(has) } * 2 > groups.count
        }
    }
}

extension Raft {
    /// Sets the initial membership.
    public func begin(with first: Membership) { initial = .init(index: 0, membership: first) }
    /// The last membership in the log.
    public var current: MembershipEntry { log.changes.last ?? log.atBase ?? initial }
    func isQuorum(_ has: (Int) -> Bool) -> Bool { current.membership.voters.isQuorum(has) }
    var hasVote: Bool { current.membership.voters.contains(me) }
    func membership(at i: Int) -> MembershipEntry { log.changes.last { $0.index <= i } ?? log.atBase ?? initial }
    var mayCampaign: Bool {
        hasVote || current.index > commit && membership(at: current.index - 1).membership.voters.contains(me)
    }
}

extension Raft {
    /// Appends a membership, if that is safe.
    public func propose(_ new: Membership, after index: Int) -> ProposalAnswer {
        guard role == .leader else { return .notLeader }
        let old = current.membership
        guard index == current.index else { return .outdated }
        if log[last].term != term { append(Item(term: term)) }
        guard role == .leader else { return .notLeader }
        guard index <= commit, log[commit].term == term else { return .notYet }
        guard old.voters.isCoherent(with: new.voters) else { return .notCoherent }
        for p in new.voters.servers where !old.voters.contains(p) && last - (old.contains(p) ? match[p] : 0) > 100 {
            return .lagging(p)
        }
        for p in old.servers where !new.contains(p) { removals[p, default: 0] += 1; reads.answered[p] = nil }
        for p in new.servers where !old.contains(p) { next[p] = last + 1; match[p] = 0 }
        defer { settleReads() }
        return .accepted(index: append(Item(term: term, members: new)))
    }
}
