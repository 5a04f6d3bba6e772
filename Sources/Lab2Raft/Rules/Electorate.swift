import SimulatedWorld

/// Defines the quorums of a cluster whose members change (Lab 7). Without one, a quorum is a majority of all servers.
package protocol Electorate: AnyObject {
    /// Whether the servers that satisfy a condition are a quorum, according to the membership in one server's log.
    func isQuorum(for server: Int, _ condition: (_ server: Int) -> Bool) -> Bool
    /// Whether `voter` has a vote, according to the membership in a server's log.
    func hasVote(_ voter: Int, for server: Int) -> Bool
    /// Describes a server's quorum, such as "two of S0, S1 and S2".
    func quorum(for server: Int) -> String
    /// The requirement that a server breaks if it commits without its quorum; nil for the general one.
    func requirementOfQuorum(for server: Int) -> String?
}

extension Electorate {
    package func requirementOfQuorum(for server: Int) -> String? { nil }
}

extension ClusterView {
    func isQuorum(for server: Int, _ condition: (_ server: Int) -> Bool) -> Bool {
        if let electorate { return electorate.isQuorum(for: server) { exists($0, for: server) && condition($0) } }
        return servers.indices.count(where: condition) >= majority
    }

    /// Whether these servers intersect every election quorum, so that an entry on all of them is safe. Exactly half of
    /// a fixed cluster is enough. With membership changes it is not, because the next membership has other quorums.
    func canCommit(for server: Int, _ condition: (_ server: Int) -> Bool) -> Bool {
        if let electorate { return electorate.isQuorum(for: server) { exists($0, for: server) && condition($0) } }
        return servers.indices.count(where: condition) > servers.count - majority
    }

    /// Whether a server's own vote elects it. It has no rival, so it need neither wait nor record that vote.
    func isSoleVoter(_ server: Int) -> Bool { isQuorum(for: server) { $0 == server } }

    /// Every server has a vote, unless members change.
    func hasVote(_ server: Int) -> Bool { hasVote(server, for: server) }

    func hasVote(_ voter: Int, for server: Int) -> Bool { electorate?.hasVote(voter, for: server) ?? true }

    /// Whether a leader may have used a membership that began and ended within one step. A sole voter can append a
    /// membership, commit it, and append the next.
    func mayHaveMissedMembership(in change: Change) -> Bool {
        electorate != nil && change.newEntries.count > 1 && change.after.commitIndex > change.before.lastIndex
    }

    /// A clause for a failure message that says which quorum a server needs.
    @_optimize(none)
    func quorum(for server: Int) -> String {
        electorate.map { "it needs \($0.quorum(for: server))" } ?? "a majority of \(servers.count) is \(majority)"
    }

    /// Ends the run unless a voter in a server's membership is one of the servers.
    private func exists(_ voter: Int, for server: Int) -> Bool {
        if servers.indices.contains(voter) { return true }
        refuse(
            ReportedNumber(voter, as: "a voter", from: "\(name(server))'s membership()")
                .misuse("the servers' IDs are 0 to \(servers.count - 1)", nodes: [server]))
        return false
    }
}
