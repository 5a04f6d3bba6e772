import LabKit
import SimulatedWorld

/// Nothing is acknowledged before it is durable: the term, the vote and the log that a message rests on are on disk
/// when it leaves (Figure 2: persistent state is updated on stable storage before responding to RPCs).
///
/// It is tried at the replies themselves: a second server is created from a copy of the disk, as if the first had
/// crashed right after the reply, and must know what the first has told. Every real restart is held to the same.
/// In raft.tla the action `Restart` keeps these three variables.
///
/// Nobody can see what a message rests on, so this is a guess, and `DurableQuorum` decides. An answer that leaves in
/// the step in which its request came is taken to rest on all that the server is by then. One that comes later may have
/// waited for the disk: it is taken to rest on what the server was at the end of that first step.
struct Durability {
    static let sources = [Source(paper: "Figure 2", specification: "Restart", finds: .notDurable)]

    /// What others may have heard from a server.
    private struct Told {
        var term = 0
        var votedFor: Int?
        /// How far it has confirmed to have the leader's log.
        var lastIndex = 0
        /// Up to where its own copy was needed for a majority when it led.
        var lastCounted = 0
    }

    private var told: [Told]
    /// What each server was when it began to handle a request that it has yet to answer, by the step.
    private var bases: [[Int: Told]]
    /// What the last trial found in order.
    private var tried: [RaftState?]

    init(size: Int) {
        told = Array(repeating: Told(), count: size)
        bases = Array(repeating: [:], count: size)
        tried = Array(repeating: nil, count: size)
    }

    /// A server has changed. If it is a leader that committed something, it counted its own copy. If its log has
    /// changed, what it had confirmed beyond the change was for another leader.
    mutating func didChange(_ change: Change, in cluster: ClusterView) {
        if change.after.role == .leader, let last = change.newlyCommitted.last,
            let term = cluster.term(at: last, on: change.server),
            !cluster.isQuorum(for: change.server, { $0 != change.server && cluster.term(at: last, on: $0) == term })
        {
            told[change.server].lastIndex = max(told[change.server].lastIndex, last)
            told[change.server].lastCounted = last
        }
        if change.isRestart { bases[change.server] = [:] }
        guard !change.removedTerms.isEmpty, !change.isRestart, let index = change.firstChangedIndex else { return }
        told[change.server].lastIndex = min(told[change.server].lastIndex, index - 1)
        for step in bases[change.server].keys {
            bases[change.server][step]!.lastIndex = min(bases[change.server][step]!.lastIndex, index - 1)
        }
    }

    /// A server has lost its power in the middle of a step, after a save. Entries that the step removed from its log,
    /// because a leader has others, may be gone from its disk by then.
    mutating func powerDidFail(on server: Int, _ state: RaftState, in cluster: ClusterView, logTerm: (Int) -> Int?) {
        let confirmed = (0..<told[server].lastIndex).map { $0 + 1 }
        let removed = confirmed.first {
            $0 > state.snapshotIndex && logTerm($0) != cluster.term(at: $0, on: server)
        }
        if let removed { told[server].lastIndex = removed - 1 }
    }

    /// A server has lost its disk.
    mutating func forget(_ server: Int) { (told[server], tried[server], bases[server]) = (Told(), nil, [:]) }

    /// A server will answer a request later.
    mutating func didPutOffAnswer(_ server: Int, since step: Int, in cluster: ClusterView) {
        bases[server][step] = present(server, in: cluster)
    }

    /// What a message says that leaves a server now and was made now. A leader may send what it has yet to save itself.
    private func present(_ server: Int, in cluster: ClusterView) -> Told {
        let state = cluster.servers[server].state
        return Told(
            term: state.term, votedFor: cluster.votes[state.term]?[server],
            lastIndex: state.role == .leader ? 0 : state.lastIndex)
    }

    /// A message has left a server. Answers may confirm entries, and requests don't.
    package mutating func didSend(_ message: LeavingMessage, from server: Int, in cluster: ClusterView) {
        var said = present(server, in: cluster)
        if let step = message.handledSince {
            if let basis = bases[server].removeValue(forKey: step) { said = basis }
        } else {
            said.lastIndex = 0
            // A vote for another is told by the answer to that one.
            if said.votedFor != server { said.votedFor = nil }
            // One that was made in an earlier term says so.
            if said.term > told[server].term,
                let terms = (message.method as? any LabelledMethod.Type)?.terms(in: message.arguments),
                let latest = terms.max(), latest < said.term
            {
                return
            }
        }
        guard said.term >= told[server].term else { return }
        if said.term > told[server].term || said.votedFor != nil { told[server].votedFor = said.votedFor }
        told[server].term = said.term
        told[server].lastIndex = max(told[server].lastIndex, said.lastIndex)
    }

    /// Whether to make a trial: only if what must be saved has changed since the last one, and the less often the
    /// longer the log is, since that is how long reading it back takes. A new term or vote is rarer than a new entry,
    /// and so is tried more often.
    mutating func isTrialDue(for server: Int, in cluster: ClusterView, chance: (Double) -> Bool) -> Bool {
        let state = cluster.servers[server].state
        let last = tried[server]
        let hasSameVote = last?.term == state.term && last?.votedFor == state.votedFor
        if hasSameVote, last?.lastIndex == state.lastIndex, last?.lastTerm == state.lastTerm { return false }
        let weight = hasSameVote ? 1.0 : 32
        guard chance(min(1, weight / Double(max(1, state.lastIndex)))) else { return false }
        tried[server] = state
        return true
    }

    /// Compares a server that was created from a disk with what it has told others.
    /// - Parameters:
    ///   - server: its number.
    ///   - restored: what it knows before it hears from anybody.
    ///   - isTrial: whether the crash was only imagined.
    ///   - cluster: the cluster; what it knows of this server is from before the crash.
    ///   - logTerm: the term of its entry at an index.
    /// - Throws: the doubt.
    func check(
        _ server: Int, _ restored: RaftState, isTrial: Bool, in cluster: ClusterView, logTerm: (Int) -> Int?
    ) throws(LabFailure) {
        let told = told[server]
        let crash =
            isTrial
            ? "If \(cluster.name(server)) crashed right now, after it sent a message in term \(told.term), it "
                + "would restart"
            : "\(cluster.name(server)) crashed"
                + (told.term > 0 ? " after it had sent messages in term \(told.term), and restarted" : " and restarted")
        func violation(_ index: Int? = nil, _ fact: String, _ question: String) -> LabFailure {
            LabFailure(
                .notDurable, nodes: [server], term: told.term, index: index, section: "Figure 2",
                message: "\(crash) from its disk \(fact).", question: question)
        }
        if restored.term < told.term {
            throw violation(
                nil, "in term \(restored.term)",
                """
                Is every change of currentTerm saved with node.disk.save before any message leaves? Does init load it?
                """)
        }
        if restored.term == told.term, let vote = told.votedFor, restored.votedFor != vote,
            restored.votedFor == nil || restored.votedFor != cluster.leaders[told.term]
        {
            let found = restored.votedFor.map { "with a vote for \(cluster.name($0))" } ?? "without a vote"
            throw violation(
                nil, "\(found), but had voted for \(cluster.name(vote))",
                """
                Is votedFor saved before the vote leaves the server, and does init load it? A server that forgets its \
                vote can help to elect two leaders in one term.
                """)
        }
        guard told.lastIndex > 0 else { return }
        for index in 1...told.lastIndex {
            guard index > restored.snapshotIndex, let term = cluster.term(at: index, on: server),
                logTerm(index) != term
            else { continue }
            let found = logTerm(index).map { "an entry of term \($0)" } ?? "nothing"
            guard index > told.lastCounted else {
                throw violation(
                    index,
                    """
                    with \(found) at index \(index), but it had committed the entry of term \(term) there, as a leader \
                    that counted its own copy towards the majority
                    """,
                    """
                    Does the leader save a new entry before it counts its own copy, even if it has no follower to send \
                    it to?
                    """)
            }
            throw violation(
                index,
                "with \(found) at index \(index), but it had confirmed the entry of term \(term) there",
                "Are new entries saved before the reply to AppendEntries leaves? Does init load the log?")
        }
    }
}
