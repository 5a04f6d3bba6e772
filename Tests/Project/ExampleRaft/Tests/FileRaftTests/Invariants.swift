import ProtocolTesting

@testable import FileRaft

private struct View {
    let me: Int
    let role: Server.Role
    let ballot: HardState
    let log: Log
    let commitIndex: Int
    let isRecovered: Bool

    var term: Int { ballot.term }

    init(of server: isolated Server) {
        (me, role, ballot, log) = (server.me, server.role, server.ballot, server.log)
        (commitIndex, isRecovered) = (server.commitIndex, server.isRecovered)
    }
}

/// Three properties from Figure 3 of the Raft paper, and one of recovery.
func addInvariants(of servers: ReplicaGroup<Server>, to cluster: CustomCluster) {
    var leaders: [Int: Int] = [:]
    // The term of each committed entry, and the term in which it was first seen to be committed.
    var committed: [Int: (term: Int, since: Int)] = [:]
    var checked: [Int: Int] = [:]
    var ballots: [Int: Set<HardState>] = [:]

    func add(_ name: String, _ violation: @escaping (View) -> String?) {
        cluster.addInvariant(name) { servers.look { View(of: $0) }.compactMap { violation($0.value) }.first }
    }

    add("twoLeaders") { server in
        guard server.role == .leader else { return nil }
        let first = leaders[server.term] ?? server.me
        leaders[server.term] = first
        return first == server.me ? nil : "S\(first) and S\(server.me) have both led term \(server.term)."
    }

    add("differentCommits") { server in
        let start = max(min(checked[server.me, default: 0], server.commitIndex) + 1, server.log.snapshot.index)
        checked[server.me] = server.commitIndex
        for index in stride(from: start, through: server.commitIndex, by: 1) {
            let term = server.log.term(at: index) ?? 0
            let first = committed[index] ?? (term, server.term)
            committed[index] = first
            if first.term != term {
                return "S\(server.me) has committed an entry \(index) of term \(term), instead of term \(first.term)."
            }
        }
        return nil
    }

    var complete: Set<Int> = []
    add("incompleteLeader") { server in
        guard server.role == .leader, complete.insert(server.term).inserted else { return nil }
        let missing = committed.filter { index, entry in
            entry.since < server.term && index > server.log.snapshot.index && server.log.term(at: index) != entry.term
        }
        return missing.keys.min().map { "S\(server.me) leads term \(server.term) without the committed entry \($0)." }
    }

    var recovered: Set<Int> = []
    add("inventedBallot") { server in
        guard server.isRecovered else {
            recovered.remove(server.me)
            return nil
        }
        let isNew = ballots[server.me, default: [HardState()]].insert(server.ballot).inserted
        guard recovered.insert(server.me).inserted, isNew else { return nil }
        return "S\(server.me) has recovered \(server.ballot), which it never had."
    }
}
