import LabKit

/// Clusters whose members change (section 6; Lab 7). Where nobody has named members, all servers take part.
///
/// A server goes by the last membership in its log, committed or not: for every vote, and for every entry, also older
/// ones. One of them at most isn't committed.
extension RaftCore {
    /// How many entries a learner may lack at most to become a voter: so many it gets within a few round trips.
    private static let longestLag = 100

    /// The membership that this server goes by; nil if all servers take part, always.
    var membership: MembershipEntry? {
        guard let firstMembership else { return nil }
        return persistent.log.memberships.last ?? MembershipEntry(index: 0, membership: firstMembership)
    }

    /// The one before it.
    private var formerMembership: Membership? { persistent.log.memberships.previous?.membership ?? firstMembership }

    /// Whether this server may stand for election. Who has lost its vote must, until that is committed: nobody may have
    /// a longer log, and then none of the others could win (Ongaro's thesis, section 4.2.2).
    ///
    /// To give a vote nobody needs to have one: it may have, by an entry that it has yet to get.
    var mayBeCandidate: Bool {
        guard let membership else { return true }
        let isLeaving = membership.index > commitIndex && formerMembership?.voters.contains(me) == true
        return isLeaving || membership.membership.voters.contains(me)
    }

    /// Whether this server sends another anything. Who is leaving gets the entries, too, until that is over.
    func isPeer(_ server: Int) -> Bool {
        guard let membership else { return true }
        if membership.membership.contains(server) { return true }
        return membership.index > lastSettled && formerMembership?.contains(server) == true
    }

    /// Whether a membership adds a server. Nothing is known of its log then, even if it was a member before.
    func isNew(_ server: Int, in new: Membership) -> Bool {
        new.contains(server) && membership?.membership.contains(server) == false
    }

    /// Whether a request was sent to a peer since that was last added to the cluster.
    func isOfThisTime(_ number: Int, to peer: Int) -> Bool {
        guard firstMembership != nil, case .leader(let progress) = role else { return true }
        return progress[peer].isOfThisTime(number)
    }

    /// Somebody asks for a new membership: a leader appends it to its log, if it may.
    /// - Parameters:
    ///   - new: who is to take part.
    ///   - index: the entry whose membership it is to replace.
    mutating func propose(_ new: Membership, after index: Int) -> ProposalAnswer {
        guard case .leader(let progress) = role, let membership else { return .notLeader }
        guard membership.index == index else { return .outdated }
        // Without an entry of its own term it can't know whether its predecessor's last membership is committed, and
        // two leaders could each go on from another one (Ongaro, raft-dev, July 2015).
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
