import LabKit

/// Quorums for clusters whose membership changes (Lab 7).
extension Voters {
    /// Whether the servers that satisfy the condition form a quorum.
    public func isQuorum(_ condition: (_ server: Int) -> Bool) -> Bool {
        switch self {
        case .majority(let servers): 2 * servers.count(where: condition) > servers.count
        case .all(let groups): groups.allSatisfy { $0.isQuorum(condition) }
        case .most(let groups): 2 * groups.count { $0.isQuorum(condition) } > groups.count
        }
    }

    /// Whether every quorum of these voters overlaps every quorum of `others`. If so, a cluster can change from one to
    /// the other in a single step.
    ///
    /// Two quorums are disjoint if some set of servers is a quorum here and the remaining servers are a quorum of
    /// `others`. This function tries every set. For twelve servers that is 4,096 sets, and membership changes are rare.
    public func isCoherent(with others: Voters) -> Bool {
        // Each server is one bit.
        let all = (servers + others.servers).reduce(0 as UInt64) { $0 | 1 << UInt64($1) }
        var some = all
        while true {
            if isQuorum({ some >> UInt64($0) & 1 == 1 }), others.isQuorum({ (all ^ some) >> UInt64($0) & 1 == 1 }) {
                return false
            }
            if some == 0 { return true }
            // The next smaller subset of `all`.
            some = (some - 1) & all
        }
    }
}
