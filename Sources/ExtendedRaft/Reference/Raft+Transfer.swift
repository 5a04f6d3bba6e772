import LabKit

/// A leader sends this to all other servers before a transfer. It has given up its lease, so they may vote again.
struct EndLease: RPC {
    /// The sender's term, so that the receiver can ignore a late message.
    var leadership: Int

    struct Reply: Codable, Sendable {}
}

/// A leader sends this to its chosen successor, which starts an election at once.
struct TimeoutNow: RPC {
    /// The sender's term.
    var leadership: Int

    struct Reply: Codable, Sendable {}
}

/// Leadership transfer (Lab 6B; section 3.10 of Ongaro's thesis).
extension Raft {
    /// Transfers leadership to another server. It does nothing unless this server is the leader.
    /// - Parameter peer: the successor's server ID.
    public func transferLeadership(to peer: Int) async {
        let (term, deadline) = (core.term, node.clock.now + Timing.election.upperBound)
        guard core.isLeader, peer != core.me, peers.indices.contains(peer) else { return }
        // Give up the lease first, and for the rest of the term. The successor may be elected and commit writes before
        // this server learns of it.
        reads.termWithoutLease = term
        await withTaskGroup(of: Void.self) { group in
            for other in peers.indices where other != core.me {
                group.addTask { [peers] in
                    _ = await peers[other].call(EndLease(leadership: term), timeout: Timing.heartbeat)
                }
            }
        }
        // A candidate that lacks entries may not win (section 5.4.1), so wait until the successor has caught up.
        while core.isLeader, core.term == term, !hasAllEntries(peer) {
            guard node.clock.now < deadline, (try? await node.clock.sleep(for: .milliseconds(5))) != nil else { return }
        }
        guard core.isLeader, core.term == term else { return }
        node.log("hands term \(term) over")
        _ = await peers[peer].call(TimeoutNow(leadership: term), timeout: Timing.heartbeat)
    }

    private func hasAllEntries(_ peer: Int) -> Bool {
        guard case .leader(let progress) = core.role else { return false }
        return progress[peer].matchIndex == core.log.lastIndex
    }

    func answer(_ request: EndLease) -> EndLease.Reply {
        if request.leadership == core.term { reads.termWithoutLease = core.term }
        return EndLease.Reply()
    }

    func answer(_ request: TimeoutNow) -> TimeoutNow.Reply {
        if request.leadership == core.term { startElection() }
        return TimeoutNow.Reply()
    }
}
