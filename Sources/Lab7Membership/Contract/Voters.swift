/// Defines which sets of servers form a quorum for elections and commits. A server's ID is its index in `peers`.
///
/// ```swift
/// let old = Voters.majority([0, 1, 2])
/// let joint = Voters.all([old, .majority([3, 4, 5])])     // two of 0, 1, 2 and two of 3, 4, 5
/// ```
public indirect enum Voters: Codable, Sendable, Hashable {
    /// More than half of these servers.
    case majority([Int])
    /// A quorum of every one of these groups: a joint configuration (section 6).
    case all([Voters])
    /// A quorum of more than half of these groups: a hierarchical quorum (Lab 7B).
    case most([Voters])

    /// Whether a server has a vote.
    public func contains(_ server: Int) -> Bool {
        switch self {
        case .majority(let servers): servers.contains(server)
        case .all(let groups), .most(let groups): groups.contains { $0.contains(server) }
        }
    }

    /// All voters, without duplicates, in ascending order.
    public var servers: [Int] {
        switch self {
        case .majority(let servers): Set(servers).sorted()
        case .all(let groups), .most(let groups): Set(groups.flatMap(\.servers)).sorted()
        }
    }
}
