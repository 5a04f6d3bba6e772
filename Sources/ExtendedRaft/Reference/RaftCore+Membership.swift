import LabKit

/// Membership changes (Lab 7; section 6). Without an initial membership, all servers are voters.
///
/// A server uses the last membership in its log, committed or not, for every election and for committing every entry,
/// including older ones. At most one membership entry is uncommitted at a time.
extension RaftCore {
    /// The most entries that a learner may lack when it becomes a voter. It can get these in a few round trips.
    private static let longestLag = 100

    /// The membership that this server uses, or nil if all servers are always voters.
    var membership: MembershipEntry? {
        guard let firstMembership else { return nil }
        return persistent.log.memberships.last ?? MembershipEntry(index: 0, membership: firstMembership)
    }

    /// The membership before the current one.
    private var formerMembership: Membership? { persistent.log.memberships.previous?.membership ?? firstMembership }

    /// Whether this server may start an election. A removed voter still may until its removal is committed. It could
    /// have the most up-to-date log, and then no other server could win (section 4.2.2 of Ongaro's thesis).
    ///
    /// Any server may grant a vote, because an entry that it has not yet received may have made it a voter.
    var mayBeCandidate: Bool {
        guard let membership else { return true }
        let isLeaving = membership.index > commitIndex && formerMembership?.voters.contains(me) == true
        return isLeaving || membership.membership.voters.contains(me)
    }

    /// Whether this server sends requests to another. A removed server gets them until its removal is finished.
    func isPeer(_ server: Int) -> Bool {
        guard let membership else { return true }
        if membership.membership.contains(server) { return true }
        return membership.index > lastSettled && formerMembership?.contains(server) == true
    }

    /// Whether a membership adds a server. The leader then knows nothing about its log, even if it is a former member.
    func isNew(_ server: Int, in new: Membership) -> Bool {
        new.contains(server) && membership?.membership.contains(server) == false
    }

    /// Whether a request was sent after the peer was last added to the cluster.
    func isOfThisTime(_ number: Int, to peer: Int) -> Bool {
        guard firstMembership != nil, case .leader(let progress) = role else { return true }
        return progress[peer].isOfThisTime(number)
    }

    /// Appends a membership entry if this server is the leader and the change is allowed.
    /// - Parameters:
    ///   - new: the proposed membership.
    ///   - index: the index of the membership entry that it replaces.
    mutating func propose(_ new: Membership, after index: Int) -> ProposalAnswer {
        guard case .leader(let progress) = role, let membership else { return .notLeader }
        guard membership.index == index else { return .outdated }
        // A leader must first commit an entry from its own term. Otherwise an uncommitted membership from an earlier
        // leader could come back, and its quorums might not overlap with the new one's (Ongaro, raft-dev, July 2015).
        guard log.term(at: commitIndex) == term else {
            if log.lastTerm != term { _ = append([]) }
            return .notYet
        }
        guard membership.index <= commitIndex else { return .notYet }
        let current = membership.membership
        guard current.voters.isCoherent(with: new.voters) else { return .notCoherent }
        let lagging = new.voters.servers.first { server in
            guard server != me, !current.voters.contains(server) else { return false }
            return !current.contains(server) || log.lastIndex - progress[server].matchIndex > Self.longestLag
        }
        return lagging.map { .lagging($0) } ?? .accepted(index: append(new))
    }
}
