import LabKit

/// Quorums of clusters whose members change (Lab 7).
extension Voters {
    /// Whether the servers that a condition holds for can decide.
    public func isQuorum(_ condition: (_ server: Int) -> Bool) -> Bool {
        switch self {
        case .majority(let servers): 2 * servers.count(where: condition) > servers.count
        case .all(let groups): groups.allSatisfy { $0.isQuorum(condition) }
        case .most(let groups): 2 * groups.count { $0.isQuorum(condition) } > groups.count
        }
    }

    /// Whether each quorum of these voters has a server in common with each quorum of others: then a cluster can go
    /// from one to the other in one step.
    ///
    /// There is none in common if some servers are a quorum here, and the rest is one there. So each set of servers is
    /// tried: 4096 of them if there are twelve, which takes a few milliseconds, and a membership changes rarely.
    public func isCoherent(with others: Voters) -> Bool {
        // One bit for each server.
        let all = (servers + others.servers).reduce(0 as UInt64) { $0 | 1 << UInt64($1) }
        var some = all
        while true {
            if isQuorum({ some >> UInt64($0) & 1 == 1 }), others.isQuorum({ (all ^ some) >> UInt64($0) & 1 == 1 }) {
                return false
            }
            if some == 0 { return true }
            // The next smaller number that has no other bits.
            some = (some - 1) & all
        }
    }
}
