import KitSupport
import LabKit
import SimulatedWorld

/// The term, vote and log that a message depends on are saved before it leaves (Figure 2: persistent state is updated
/// on stable storage before responding to RPCs). In raft.tla, the action `Restart` keeps these three variables.
///
/// After a reply, a *trial* restarts a copy of the server from its disk. The copy must have all the state that the
/// server has revealed in messages. Real restarts get the same check.
///
/// The graders cannot see what a message depends on, so this is a guess, and `DurableQuorum` decides. An immediate
/// reply is assumed to depend on the server's whole state. A later reply may have waited for the disk, so it is assumed
/// to depend on the state at the end of the step in which the request arrived.
struct Durability {
    static let sources = [Source(paper: "Figure 2", specification: "Restart", finds: .notDurable, .termNotSaved)]
    // The requirements that a violation cites if the run shows more than that something was not saved.
    static let leadersOwnCopy: String = "2C.2"
    static let atomicSave: String = "2C.3"

    /// The state that a server may have revealed to others.
    private struct Revealed {
        var term = 0
        var votedFor: Int?
        /// The last index that it has acknowledged to a leader.
        var lastIndex = 0
        /// The last index for which it counted its own copy towards a majority, as the leader.
        var lastCounted = 0
    }

    private var revealed: [Revealed]
    /// For each server, its state after each step in which it received a request that it has not answered yet.
    private var pendingReplies: [[Int: Revealed]]
    /// Each server's state at its last trial.
    private var lastTrials: [RaftState?]

    init(size: Int) {
        revealed = Array(repeating: Revealed(), count: size)
        pendingReplies = Array(repeating: [:], count: size)
        lastTrials = Array(repeating: nil, count: size)
    }

    /// Updates which entries must be durable. Those include a leader's own copy if a commit needed it, and exclude
    /// entries that a follower has truncated.
    mutating func didChange(_ change: Change, in cluster: ClusterView) {
        if change.after.role == .leader, let last = change.newlyCommitted.last,
            let term = cluster.term(at: last, on: change.server),
            !cluster.canCommit(for: change.server, { $0 != change.server && cluster.term(at: last, on: $0) == term })
        {
            revealed[change.server].lastIndex = max(revealed[change.server].lastIndex, last)
            revealed[change.server].lastCounted = last
        }
        if change.isRestart { pendingReplies[change.server] = [:] }
        guard !change.removedTerms.isEmpty, !change.isRestart, let index = change.firstChangedIndex else { return }
        revealed[change.server].lastIndex = min(revealed[change.server].lastIndex, index - 1)
        for step in pendingReplies[change.server].keys {
            pendingReplies[change.server][step]!.lastIndex = min(
                pendingReplies[change.server][step]!.lastIndex, index - 1)
        }
    }

    /// Handles a power failure just after a save in mid-step. Entries that the step truncated need not be on the disk.
    @_optimize(none)
    mutating func powerDidFail(on server: Int, _ state: RaftState, in cluster: ClusterView, logTerm: (Int) -> Int?) {
        let confirmed = (0..<revealed[server].lastIndex).map { $0 + 1 }
        let removed = confirmed.first {
            $0 > state.snapshotIndex && logTerm($0) != cluster.term(at: $0, on: server)
        }
        if let removed { revealed[server].lastIndex = removed - 1 }
    }

    /// A server has lost its disk.
    mutating func forget(_ server: Int) {
        revealed[server] = Revealed()
        lastTrials[server] = nil
        pendingReplies[server] = [:]
    }

    /// A server will answer a request later.
    mutating func didDeferReply(_ server: Int, since step: Int, in cluster: ClusterView) {
        pendingReplies[server][step] = current(server, in: cluster)
    }

    /// The state that a message sent now would reveal. A leader may send entries that it has not saved yet.
    private func current(_ server: Int, in cluster: ClusterView) -> Revealed {
        let state = cluster.servers[server].state
        return Revealed(
            term: state.term,
            votedFor: cluster.countedThemselves[state.term] == server ? server : cluster.votes[state.term]?[server],
            lastIndex: state.role == .leader ? 0 : state.lastIndex)
    }

    /// Records the state that a message reveals. Only a reply can acknowledge log entries.
    package mutating func didSend(_ message: LeavingMessage, from server: Int, in cluster: ClusterView) {
        var inMessage = current(server, in: cluster)
        if let step = message.handledSince {
            if let pending = pendingReplies[server].removeValue(forKey: step) { inMessage = pending }
        } else {
            inMessage.lastIndex = 0
            // A request can reveal only the sender's vote for itself. Other votes are revealed in replies.
            if inMessage.votedFor != server { inMessage.votedFor = nil }
            // A request that was built in an earlier term does not reveal the current one.
            if inMessage.term > revealed[server].term,
                let terms = (message.method as? any LabelledMethod.Type)?.terms(in: message.arguments),
                let latest = terms.max(), latest < inMessage.term
            {
                return
            }
        }
        guard inMessage.term >= revealed[server].term else { return }
        if inMessage.term > revealed[server].term || inMessage.votedFor != nil {
            revealed[server].votedFor = inMessage.votedFor
        }
        revealed[server].term = inMessage.term
        revealed[server].lastIndex = max(revealed[server].lastIndex, inMessage.lastIndex)
    }

    /// A trial is due only if the persistent state has changed since the last one. Trials become rarer as the log
    /// grows, because reading it back takes longer. New terms and votes are rarer than new entries, so they get more
    /// trials.
    mutating func isTrialDue(for server: Int, in cluster: ClusterView, chance: (Double) -> Bool) -> Bool {
        let state = cluster.servers[server].state
        let last = lastTrials[server]
        let hasSameVote = last?.term == state.term && last?.votedFor == state.votedFor
        if hasSameVote, last?.lastIndex == state.lastIndex, last?.lastTerm == state.lastTerm { return false }
        let weight = hasSameVote ? 1.0 : 32
        guard chance(min(1, weight / Double(max(1, state.lastIndex)))) else { return false }
        lastTrials[server] = state
        return true
    }

    /// A minor violation if a copy of the server restarts in an older term than that of its messages. A server that
    /// restores no term at all is left to `DurableQuorum`.
    @_optimize(none)
    func unsavedTerm(of server: Int, _ restored: RaftState, in cluster: ClusterView) -> LabFailure? {
        let term: Int = revealed[server].term
        guard restored.term > 0, restored.term < term else { return nil }
        return LabFailure(
            .termNotSaved, nodes: [server], term: term, section: "Figure 2",
            message: """
                \(cluster.name(server)) sent a message while in term \(term), but would restart from its disk in \
                term \(restored.term)\(restored.votedFor == nil ? ", without a vote" : "").
                """,
            question: "Is the new term saved, after it is set, wherever currentTerm is raised?")
    }

    /// Compares a server's restored state with the state that it has revealed.
    /// - Parameters:
    ///   - isTrial: whether a copy was restarted, and the server itself did not crash.
    ///   - cluster: still has the server's state from before the crash.
    /// - Throws: a suspected violation.
    func check(
        _ server: Int, _ restored: RaftState, isTrial: Bool, in cluster: ClusterView, logTerm: (Int) -> Int?
    ) throws(LabFailure) {
        let revealed = revealed[server]
        let crash =
            isTrial
            ? "If \(cluster.name(server)) crashed right now, after it sent a message in term \(revealed.term), it "
                + "would restart"
            : "\(cluster.name(server)) crashed"
                + (revealed.term > 0
                    ? " after it had sent messages in term \(revealed.term), and restarted" : " and restarted")
        @_optimize(none)
        func violation(_ index: Int? = nil, _ fact: String, _ question: String) -> LabFailure {
            LabFailure(
                .notDurable, nodes: [server], term: revealed.term, index: index, section: "Figure 2",
                message: "\(crash) from its disk \(fact).", question: question)
        }
        if restored.term < revealed.term {
            throw violation(
                nil, "in term \(restored.term)",
                """
                Is every change of currentTerm saved with \(word: .save) before any message leaves? Does \
                \(word: .restore) load it?
                """)
        }
        if restored.term == revealed.term, let vote = revealed.votedFor, restored.votedFor != vote,
            restored.votedFor == nil || restored.votedFor != cluster.leaders[revealed.term],
            !cluster.hasReleased(server, from: vote, in: revealed.term), !restored.abstains(as: server)
        {
            let found: String =
                restored.votedFor.map { "with a vote for \(cluster.name(ofVote: $0, by: server))" } ?? "without a vote"
            throw violation(
                nil, "\(found), but had voted for \(cluster.name(ofVote: vote, by: server))",
                """
                Is votedFor saved before the vote leaves the server, and does \(word: .restore) load it? A server that \
                forgets its vote can help to elect two leaders in one term.
                """)
        }
        guard revealed.lastIndex > 0 else { return }
        for index in 1...revealed.lastIndex {
            guard index > restored.snapshotIndex, let term = cluster.term(at: index, on: server),
                logTerm(index) != term
            else { continue }
            let found = logTerm(index).map { "an entry of term \($0)" } ?? "nothing"
            guard index > revealed.lastCounted else {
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
                "Are new entries saved before the reply to AppendEntries leaves? Does \(word: .restore) load the log?")
        }
    }
}
