import LabKit

/// "I have no lease any more, so vote for whom you like": what a leader tells all others before it hands over.
struct EndLease: RPC {
    /// The term that the leader leads. If the message is late, there may be another.
    var leadership: Int

    struct Reply: Codable, Sendable {}
}

/// "Stand for election at once": what it tells its successor then.
struct TimeoutNow: RPC {
    /// The term that the leader leads.
    var leadership: Int

    struct Reply: Codable, Sendable {}
}

/// Handing leadership over (section 3.10 of Ongaro's thesis; Lab 6B).
extension Raft {
    /// Hands leadership over to another server, if this one leads. It goes on leading if the other doesn't win.
    /// - Parameter peer: the successor's place among the peers.
    public func transferLeadership(to peer: Int) async {
        let (term, deadline) = (core.term, node.clock.now + Timing.election.upperBound)
        guard core.isLeader, peer != core.me, peers.indices.contains(peer) else { return }
        // First of all, and for the whole term: the successor may be elected, and write, before this server hears of
        // it.
        reads.termWithoutLease = term
        await withTaskGroup(of: Void.self) { group in
            for other in peers.indices where other != core.me {
                group.addTask { [peers] in
                    _ = await peers[other].call(EndLease(leadership: term), timeout: Timing.heartbeat)
                }
            }
        }
        // Who lacks entries can't win (section 5.4.1).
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
