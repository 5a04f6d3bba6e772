/// Whose agreement decides in a cluster whose members change (Lab 7). Without one it is a majority of all servers.
package protocol Electorate: AnyObject {
    /// Whether the servers that a condition holds for can elect a server, or let it commit, by the membership in its
    /// log.
    func isQuorum(for server: Int, _ condition: (_ server: Int) -> Bool) -> Bool
    /// Whether a voter counts, by the membership in a server's log.
    func hasVote(_ voter: Int, for server: Int) -> Bool
    /// Who is enough for a server, in words: "two of S0, S1 and S2".
    func quorum(for server: Int) -> String
}

extension ClusterView {
    /// Whether the servers that a condition holds for can elect a server, or let it commit.
    func isQuorum(for server: Int, _ condition: (_ server: Int) -> Bool) -> Bool {
        if let electorate { return electorate.isQuorum(for: server, condition) }
        return servers.indices.count(where: condition) >= majority
    }

    /// Whether a server has a vote: all do, unless members change.
    func hasVote(_ server: Int) -> Bool { hasVote(server, for: server) }

    /// Whether a voter counts, by the membership in a server's log.
    func hasVote(_ voter: Int, for server: Int) -> Bool { electorate?.hasVote(voter, for: server) ?? true }

    /// Whether a leader may have used a membership that began and ended within one step. A sole voter can append a
    /// membership, commit it, and append the next.
    func mayHaveMissedMembership(in change: Change) -> Bool {
        electorate != nil && change.newEntries.count > 1 && change.after.commitIndex > change.before.lastIndex
    }

    /// Who is enough for a server, to follow "but".
    func quorum(for server: Int) -> String {
        electorate.map { "it needs \($0.quorum(for: server))" } ?? "a majority of \(servers.count) is \(majority)"
    }
}
