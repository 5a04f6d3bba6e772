import LabKit

struct TimeoutNow: RPC {
    var term: Int
    struct Reply: Codable, Sendable {}
}

extension Raft {
    /// Repeats TimeoutNow until the successor is elected or time runs out.
    public func transferLeadership(to p: Int) async {
        guard role == .leader, p != me, successor == nil else { return }
        let t = term, deadline = node.clock.now + .milliseconds(400)
        reads.leaseIsOver = true; successor = p
        while node.clock.now < deadline {
            if match[p] == last { Task { await peers[p].call(TimeoutNow(term: t)) } } else { Task { await push(p, t) } }
            guard (try? await nap(30)) != nil, term == t, role == .leader else { return }
        }
        successor = nil
    }
    func onTimeoutNow(_ a: TimeoutNow) -> TimeoutNow.Reply {
        if a.term == term, role == .follower { poke(); campaign(wanted: true) }
        return .init()
    }
}
