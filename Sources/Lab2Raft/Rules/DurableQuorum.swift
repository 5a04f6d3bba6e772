import KitSupport
import LabKit
import SimulatedWorld

/// Elections and commits are durable: if every server crashed now, a quorum would restart with the votes, or with the
/// entries (Figure 2, persistent state).
///
/// This check is exact, but restarts a copy of every server. It therefore begins only after `Durability` has seen a
/// message leave before a save.
struct DurableQuorum {
    let cluster: ClusterView
    /// Inspects a server that is created on a copy of its disk.
    let restart: (_ server: Int, _ look: (RaftState, _ logTerm: @escaping (Int) -> Int?) -> Void) -> Void
    /// The latest violation that `Durability` suspected.
    var suspicion: LabFailure

    /// The terms whose elections were checked.
    private var elections: Set<Int> = []

    init(
        in cluster: ClusterView, suspicion: LabFailure,
        restart: @escaping (_ server: Int, _ look: (RaftState, _ logTerm: @escaping (Int) -> Int?) -> Void) -> Void
    ) {
        self.cluster = cluster
        self.suspicion = suspicion
        self.restart = restart
    }

    /// Checks a leader's votes at its first request, which is when the election starts to affect other servers.
    mutating func didSendRequest(_ server: Int) throws(LabFailure) {
        let state = cluster.servers[server].state
        // Skip a leader that has committed in its term, because the membership that elected it may have changed.
        guard state.role == .leader, cluster.term(at: state.commitIndex, on: server) != state.term,
            elections.insert(state.term).inserted
        else { return }
        try checkVotes(for: server, in: state.term)
    }

    /// Checks the election and the entries that the suspected violation may concern. It skips a cluster whose members
    /// change, because its past quorums are not known.
    @_optimize(none)
    func checkEarlierDecisions() throws(LabFailure) {
        guard cluster.electorate == nil else { return }
        if let term = suspicion.term, let leader = cluster.leaders[term], cluster.announcedTerms.contains(term) {
            try checkVotes(for: leader, in: term)
        }
        if let last = cluster.committed.last { try checkEntries(committedBy: last.server) }
    }

    /// Checks all entries that are committed.
    func checkEntries(committedBy server: Int) throws(LabFailure) {
        let committed = cluster.committed
        guard let last = committed.last else { return }
        let (holders, restored): ([Int], [Int: RaftState]) = servers { _, state, logTerm in
            state.term >= last.term
                && committed.indices.allSatisfy { $0 < state.snapshotIndex || logTerm($0 + 1) == committed[$0].term }
        }
        guard !cluster.canCommit(for: server, holders.contains) else { return }
        let stored = cluster.servers.indices.filter { cluster.term(at: committed.count, on: $0) == last.term }
        let lacksOnlyOwnCopy: Bool =
            cluster.servers[server].state.role == .leader && stored.filter { !holders.contains($0) } == [server]
        throw violation(
            "\(cluster.name(server)) committed the entries up to index \(committed.count)", by: server,
            kept: "them in term \(last.term) or later", holders, of: stored, term: last.inTerm, index: committed.count,
            restarts: describe(restored) { "in term \($0.term) with a log up to index \($0.lastIndex)" },
            question: """
                Does a follower save its term and new entries before it confirms them? Does the leader save an entry \
                before it counts its own copy, even if it has no follower to send it to? Does \(word: .restore) load \
                all of it?
                """
        ).citing(suspicion.requirement ?? (lacksOnlyOwnCopy ? Durability.leadersOwnCopy : nil))
    }

    @_optimize(none)
    private func checkVotes(for leader: Int, in term: Int) throws(LabFailure) {
        guard !cluster.isSoleVoter(leader) else { return }
        let (holders, restored): ([Int], [Int: RaftState]) = servers { server, state, _ in
            state.term > term || state.term == term && (state.votedFor == leader || state.abstains(as: server))
        }
        guard !cluster.isQuorum(for: leader, holders.contains) else { return }
        let hasAbstention: Bool = restored.contains { server, state in
            server != leader && state.term == term && state.abstains(as: server)
        }
        let vote: String = hasAbstention ? "a vote for it or an abstention" : "a vote for it"
        throw violation(
            "\(cluster.name(leader)) was elected in term \(term)", by: leader,
            kept: "that term and \(vote), or with a later term", holders, of: cluster.voters(for: leader, in: term),
            term: term, index: nil, restarts: describe(restored, by: termAndVote),
            question: """
                Are currentTerm and votedFor saved with \(word: .save) before the vote leaves the server, including a \
                candidate's own vote? Does \(word: .restore) load them? A server that forgets its vote can help to \
                elect two leaders in one term.
                """
        ).citing(suspicion.requirement)
    }

    /// The servers that satisfy a condition after a restart, and the state that each server restarts with.
    private func servers(
        where condition: (Int, RaftState, _ logTerm: @escaping (Int) -> Int?) -> Bool
    ) -> ([Int], [Int: RaftState]) {
        var holders: [Int] = []
        var restored: [Int: RaftState] = [:]
        for server in cluster.servers.indices {
            restart(server) { state, logTerm in
                restored[server] = state
                if condition(server, state, logTerm) { holders.append(server) }
            }
        }
        return (holders, restored)
    }

    /// Says what each server would restart with. Servers in the same state share a sentence.
    @_optimize(none)
    private func describe(_ restored: [Int: RaftState], by words: (RaftState) -> String) -> String {
        let states: [Int: String] = restored.mapValues(words)
        let all: [Int] = Array(cluster.servers.indices)
        let distinct: [String] = all.compactMap { states[$0] }.uniqued()
        let sentences: [String] = distinct.map { (state: String) -> String in
            let alike: [String] = all.filter { states[$0] == state }.map(cluster.name)
            return "\(alike.joined(separator: ", ")) would restart \(state)."
        }
        return sentences.joined(separator: " ")
    }

    private func termAndVote(of state: RaftState) -> String {
        guard let vote = state.votedFor else { return "in term \(state.term) without a vote" }
        // Not `name(ofVote:by:)`, which can end the run with another failure.
        let name: String = cluster.servers.indices.contains(vote) ? cluster.name(vote) : "\(vote)"
        return "in term \(state.term) with a vote for \(name)"
    }

    /// - Parameter counted: the servers that had the vote or the entries in memory.
    @_optimize(none)
    private func violation(
        _ decision: String, by server: Int, kept: String, _ holders: [Int], of counted: [Int], term: Int, index: Int?,
        restarts: String, question: String
    ) -> LabFailure {
        let lacking = counted.filter { !holders.contains($0) }
        let names = { (servers: [Int]) in servers.map(cluster.name).joined(separator: ", ") }
        return LabFailure(
            .notDurable, nodes: ((lacking.isEmpty ? suspicion.nodes : lacking) + [server]).uniqued(), term: term,
            index: index, section: "Figure 2",
            message: """
                \(decision). If all servers crashed right now, \(holders.isEmpty ? "none" : "only \(names(holders))") \
                would restart with \(kept), but \(cluster.quorum(for: server)). \(restarts)
                """ + (lacking.isEmpty ? "" : " That state is not saved, or not restored, on \(names(lacking))."),
            question: question)
    }
}
