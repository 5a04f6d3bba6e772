/// The voters and learners of a cluster. The Raft paper calls this a configuration.
public struct Membership: Codable, Sendable, Hashable {
    /// The servers that elect leaders and commit entries.
    public var voters: Voters
    /// The servers that receive the log but have no vote.
    public var learners: [Int]

    /// - Parameters:
    ///   - voters: the servers that elect leaders and commit entries.
    ///   - learners: the servers that only receive the log. None of them may be a voter.
    @_optimize(none)
    public init(voters: Voters, learners: [Int] = []) {
        self.voters = voters
        self.learners = learners.sorted()
    }

    /// Whether the server is a voter or a learner.
    public func contains(_ server: Int) -> Bool { voters.contains(server) || learners.contains(server) }

    /// All voters and learners, in ascending order.
    @_optimize(none)
    public var servers: [Int] { Set(voters.servers + learners).sorted() }
}

/// A membership and the index of the log entry that contains it.
public struct MembershipEntry: Codable, Sendable, Hashable {
    /// The index of the entry, or 0 for the initial membership.
    public var index: Int
    /// The membership that applies from this entry on.
    public var membership: Membership

    /// - Parameters:
    ///   - index: the index of the entry, or 0 for the initial membership.
    ///   - membership: the membership that applies from this entry on.
    public init(index: Int, membership: Membership) {
        self.index = index
        self.membership = membership
    }
}
