import KitSupport
import LabKit
import SimulatedWorld
import Simulation

/// What one step changed on a server.
struct Change {
    let server: Int
    /// The server's previous state, which is from before the crash if this is a restart.
    let before: RaftState
    let after: RaftState
    /// Whether this is the first inspection after a restart.
    let isRestart: Bool
    let time: VirtualTime
    /// The lowest index at which an entry was removed, replaced or added; nil if the log is the same.
    let firstChangedIndex: Int?
    /// The terms of the entries that are not in the log any more, from `firstChangedIndex` on.
    let removedTerms: [Int]
    /// How many entries any server had committed before this step.
    let committedBefore: Int

    /// Whether the term, vote or role has changed, or may have been lost in a crash.
    var concernsElections: Bool {
        isRestart || before.term != after.term || before.votedFor != after.votedFor || before.role != after.role
    }

    /// Whether the server has just won an election.
    var isElection: Bool {
        after.role == .leader && (isRestart || before.role != .leader || before.term != after.term)
    }

    /// The requirement that a wrong log breaks if the server has just installed a leader's snapshot; otherwise nil.
    var requirementOfSnapshot: String? { !isRestart && after.snapshotIndex > before.commitIndex ? "3B.9" : nil }

    /// The indexes that the server now counts as committed and didn't before.
    var newlyCommitted: Range<Int> {
        // Clamp to the log, because the commit index can point past its end when precursor checks are disabled.
        let first = isRestart ? 1 : max(0, min(before.commitIndex, before.lastIndex)) + 1
        return first..<max(first, min(after.commitIndex, after.lastIndex) + 1)
    }

    /// The indexes of entries that are new in the log.
    var newEntries: Range<Int> {
        guard let firstChangedIndex else { return 0..<0 }
        return firstChangedIndex..<max(firstChangedIndex, after.lastIndex + 1)
    }

    /// The candidate that the server voted for in this step, if any.
    var newVote: Int? {
        let isNew = isRestart || before.term != after.term || before.votedFor != after.votedFor
        return isNew ? after.votedFor : nil
    }
}

/// The latest state of every server, and the history that the invariants need: votes, leaders and committed entries.
package final class ClusterView {
    package struct Server {
        package var state = RaftState(
            role: .follower, term: 0, votedFor: nil, lastIndex: 0, lastTerm: 0, commitIndex: 0)
        /// The term of each log entry, starting at index 1.
        var logTerms: [Int] = []
        /// When it was last a candidate.
        package var lastCandidacy: VirtualTime?
        /// When it last answered a request.
        var lastAnswer: VirtualTime?
        /// Whether it has crashed since it was last seen.
        var isDown: Bool = false
        var crashes: Int = 0
        /// The newest term of another leader in which it has lost power in the middle of a step.
        var interruptedTerm: Int = 0
    }

    /// Where a log ended.
    package struct LogEnd: Comparable {
        package let index: Int
        package let term: Int

        /// Whether the left log is less up-to-date (section 5.4.1).
        package static func < (left: LogEnd, right: LogEnd) -> Bool {
            (left.term, left.index) < (right.term, right.index)
        }
    }

    struct CommittedEntry {
        let term: Int
        /// The term in which it was first known to be committed.
        let inTerm: Int
        let server: Int
    }

    private struct Vote: Hashable {
        let term: Int
        let voter: Int
        let candidate: Int
    }

    private let names: [String]
    package private(set) var servers: [Server]
    /// For each term, each voter's first vote that it has not released. A server may set `votedFor` to the elected
    /// leader of its term, which does not count as a vote.
    package private(set) var votes: [Int: [Int: Int]] = [:]
    /// Votes that were withdrawn after their candidate had lost the election.
    private var releasedVotes: Set<Vote> = []
    /// Like `votes`, for those that a crash has erased.
    private(set) var lostVotes: [Int: [Int: Int]] = [:]
    /// Whether this solution is known to give up its vote for itself before the term has a leader.
    private var releasesEarly: Bool = false
    /// The newest term of any server before the change that is being checked.
    private(set) var newestTerm = 0
    /// The first server to reach each term, and when it did.
    package private(set) var beginnings: [Int: (server: Int, time: VirtualTime)] = [:]
    /// The leader of each term, or a candidate that had the votes and may have led within a single step.
    package private(set) var leaders: [Int: Int] = [:]
    /// The leaders that won without setting `votedFor`, by their term. Each may have counted its own vote.
    private(set) var countedThemselves: [Int: Int] = [:]
    /// The terms in which the leader has sent a request.
    package private(set) var announcedTerms: Set<Int> = []
    private(set) var unseenVotes: UnseenVotes
    /// For each term, the most up-to-date log with which each candidate may have asked for votes.
    package private(set) var candidates: [Int: [Int: LogEnd]] = [:]
    /// The start of every election, the oldest first.
    package private(set) var candidacies: [(server: Int, term: Int, time: VirtualTime)] = []
    /// The first entry that was committed at each index, starting at index 1.
    private(set) var committed: [CommittedEntry] = []

    /// The log with which the first server began; nil until then.
    private var initialTerms: [Int]?
    /// The server that is starting on a new disk, during its first inspection.
    var newServer: Int?

    /// Defines quorums, if they are not simple majorities.
    var electorate: (any Electorate)?

    var requestKinds = RequestKinds()

    /// Whether Log Matching is checked, so that an unchanged entry proves that the earlier ones are unchanged.
    var reliesOnLogMatching: Bool = true
    var hiddenEntries: HiddenEntries = HiddenEntries()
    /// Receives evidence that proves nothing by itself.
    var hint: (String) -> Void = { _ in }
    /// Ends the run, because a server has reported a value that the invariants cannot use.
    var refuse: (LabFailure) -> Void = { _ in }

    init(names: [String]) {
        self.names = names
        servers = Array(repeating: Server(), count: names.count)
        unseenVotes = UnseenVotes(size: names.count)
    }

    func name(_ server: Int) -> String { names[server] }

    /// The name of a server's `votedFor`, for a finding. If it is no server, the run ends with that mistake instead.
    @_optimize(none)
    func name(ofVote vote: Int, by server: Int) -> String {
        if names.indices.contains(vote) { return names[vote] }
        refuse(
            ReportedNumber(vote, as: "votedFor", from: "\(name(server))'s \(word: .inspect)")
                .misuse("no vote is nil, and the servers' IDs are 0 to \(names.count - 1)", nodes: [server]))
        return "\(vote)"
    }

    /// The term after one that a server has reported. If there is none, the run ends.
    func term(after term: Int) -> Int {
        if term < .max { return term + 1 }
        refuse(ReportedNumber(term, as: "term", from: "a server's \(word: .inspect)").misuse())
        return term
    }

    var majority: Int { servers.count / 2 + 1 }

    /// The term of a server's entry; nil if its log has none there.
    func term(at index: Int, on server: Int) -> Int? {
        let terms = servers[server].logTerms
        return terms.indices.contains(index - 1) ? terms[index - 1] : nil
    }

    /// The number of servers that store an entry.
    func copies(at index: Int, term: Int) -> Int {
        servers.indices.count { self.term(at: index, on: $0) == term }
    }

    /// The voters that were seen to vote for a candidate.
    @_optimize(none)
    package func voters(for candidate: Int, in term: Int) -> [Int] {
        (votes[term] ?? [:]).filter { $0.value == candidate }.keys.sortedUnspecialised()
    }

    /// Whether a voter withdrew its vote after the candidate had lost the election.
    @_optimize(none)
    func hasReleased(_ voter: Int, from candidate: Int, in term: Int) -> Bool {
        releasedVotes.contains(Vote(term: term, voter: voter, candidate: candidate))
    }

    /// Whether the votes that were seen, or may have been missed, elect a candidate.
    func mayBeElected(_ candidate: Int, in term: Int) -> Bool {
        isQuorum(for: candidate) { voter in
            if unseenVotes.contains(voter, for: candidate, in: term) { return true }
            if let vote = votes[term]?[voter] { return vote == candidate }
            // A candidate may count itself without setting `votedFor`, unless it has withdrawn that vote.
            return voter == candidate && !hasReleased(voter, from: candidate, in: term)
        }
    }

    /// Whether a former leader can safely discard an entry: it appended the entry itself, and no commit relies on its
    /// copy. A later leader would count that copy only after replicating a newer entry to this server.
    func isAbandoned(at index: Int, term: Int, before change: Change) -> Bool {
        let leads = change.before.role == .leader && change.before.term == term
        return term == change.before.lastTerm && leaders[term] == change.server
            && index > (leads ? change.before.commitIndex : change.committedBefore)
    }

    func logEnd(of server: Int) -> LogEnd { servers[server].state.logEnd }

    /// The most entries that one of these servers lacks, compared with the most up-to-date log among them. A leader
    /// that decrements `nextIndex` needs a round trip for each. Entries of that log's current term count only for a
    /// server that differs before them, because any other lag needs no repair.
    package func longestRepair(among servers: [Int]) -> Int {
        guard let best = servers.max(by: { logEnd(of: $0) < logEnd(of: $1) }) else { return 0 }
        let all: [Int] = self.servers[best].logTerms
        let older: Int = all.prefix { $0 < self.servers[best].state.term }.count
        return servers.map { server -> Int in
            let wrong: [Int] = all.indices.filter { term(at: $0 + 1, on: server) != all[$0] }
            guard let first = wrong.first else { return 0 }
            let needsRepair: Bool = first < older || term(at: first + 1, on: server) != nil
            return needsRepair ? wrong.count : wrong.count { $0 < older }
        }.max() ?? 0
    }

    /// Whether a request that the candidate sent in this term has reached the voter.
    package func hasAsked(_ voter: Int, by candidate: Int, in term: Int) -> Bool {
        unseenVotes.hasAsked(voter, by: candidate, in: term)
    }

    /// Records a server's new state.
    /// - Returns: what changed, or nil if nothing did.
    func look(
        at server: Int, _ state: RaftState, isRestart: Bool, time: VirtualTime, logTerm: (Int) -> Int?
    ) -> Change? {
        let before = servers[server].state
        guard state != before || isRestart else { return nil }
        for other in servers { newestTerm = max(newestTerm, other.state.term) }
        var firstChangedIndex: Int?
        var removedTerms: [Int] = []
        if isRestart || !reliesOnLogMatching || state.logEnd != before.logEnd {
            (firstChangedIndex, removedTerms) = readLog(of: server, state, isRestart: isRestart, logTerm: logTerm)
        }
        servers[server].state = state
        servers[server].isDown = false
        if state.role == .candidate { servers[server].lastCandidacy = time }
        let change = Change(
            server: server, before: before, after: state, isRestart: isRestart, time: time,
            firstChangedIndex: firstChangedIndex, removedTerms: removedTerms, committedBefore: committed.count)
        remember(change)
        return change
    }

    /// Updates `logTerms`, reading back from the end of the log to the first entry that is unchanged. By Log Matching,
    /// which is checked at every change, the earlier entries are unchanged too. Entries in a snapshot keep the terms
    /// with which they were committed.
    private func readLog(
        of server: Int, _ state: RaftState, isRestart: Bool, logTerm: (Int) -> Int?
    ) -> (firstChangedIndex: Int?, removedTerms: [Int]) {
        var new: [Int] = []
        var index = state.lastIndex
        while index > 0 {
            let isReplaced = index < state.snapshotIndex
            // An entry committed and compacted within one step is not in `committed` yet, so its term needs a fallback.
            let term =
                isReplaced && index <= committed.count
                ? committed[index - 1].term
                : logTerm(index) ?? (isReplaced ? self.term(at: index, on: server) ?? new.last : nil) ?? 0
            if !isRestart, reliesOnLogMatching, self.term(at: index, on: server) == term { break }
            new.append(term)
            index -= 1
        }
        while !isRestart, !reliesOnLogMatching, let term = new.last, self.term(at: index + 1, on: server) == term {
            new.removeLast()
            index += 1
        }
        let kept = max(0, index)
        let removedTerms = Array(servers[server].logTerms.dropFirst(kept))
        guard !removedTerms.isEmpty || !new.isEmpty else { return (nil, []) }
        servers[server].logTerms.removeSubrange(kept...)
        servers[server].logTerms.append(contentsOf: new.reversed())
        return (kept + 1, removedTerms)
    }

    func noteAnswer(of server: Int, time: VirtualTime) { servers[server].lastAnswer = time }

    /// A server has lost its disk.
    @_optimize(none)
    func forget(_ server: Int) {
        servers[server] = Server()
        takeBackVotes(of: server, since: .min)
    }

    func noteStart(of server: Int) {
        guard newServer.take() == server, initialTerms == nil else { return }
        // Where members change, only the founders have the initial entries.
        if electorate == nil || !servers[server].logTerms.isEmpty { initialTerms = servers[server].logTerms }
    }

    /// Whether a server begins on a new disk with committed entries, and every server before it began with the same.
    /// Some libraries keep the first configuration there.
    func hasInitialEntries(_ server: Int) -> Bool {
        let seen: Server = servers[server]
        return server == newServer && seen.state.lastIndex > 0 && seen.state.commitIndex == seen.state.lastIndex
            && initialTerms ?? seen.logTerms == seen.logTerms
    }

    /// Whether an entry may have term 0: it is one of the initial entries, or a sole voter has led in that term.
    func allowsTermZero(at index: Int, on server: Int) -> Bool {
        leaders[0] != nil || hasInitialEntries(server) || index <= initialTerms?.count ?? 0
    }

    func notePowerFailure(of server: Int, in term: Int) {
        guard let leader = leaders[term], leader != server else { return }
        servers[server].interruptedTerm = max(servers[server].interruptedTerm, term)
    }

    /// The newest term that a server's entries may have. If the power fails between two saves, another leader's entries
    /// may reach the disk without their term. The server cannot win an election before that term, which a majority has
    /// reached.
    func newestTermOfEntries(after change: Change) -> Int {
        change.isRestart ? max(servers[change.server].interruptedTerm, change.after.term) : change.after.term
    }

    func noteCrash(of server: Int) {
        servers[server].isDown = true
        servers[server].crashes += 1
    }

    /// Discards the votes that a server lost in a crash, from term `first` on, so that they count towards no quorum.
    @_optimize(none)
    func takeBackVotes(of server: Int, since first: Int) {
        for term in votes.keys where term >= first {
            if let candidate = votes[term]?.removeValue(forKey: server) {
                lostVotes[term, default: [:]][server] = candidate
            }
        }
    }

    /// A server sent a request in the step that has just ended.
    func noteRequest(of server: Int) {
        let state = servers[server].state
        if state.role == .leader { announcedTerms.insert(state.term) }
        if state.role == .candidate { hiddenEntries.noteCandidate(server, servers[server]) }
    }

    /// A request from another server arrives.
    func noteRequest(at receiver: Int, from sender: Int) {
        unseenVotes.requestDidArrive(at: receiver, from: sender, in: servers[sender].state.term)
    }

    /// A server has passed through the terms from its last known one up to `last` without being inspected.
    func noteUnseenTerms(of server: Int, from before: RaftState, through last: Int) {
        let votes = votes
        let ownVote = releasesEarly ? server : nil
        unseenVotes.didMiss(server) { term in
            term >= before.term && term <= last && (votes[term]?[server] == nil || votes[term]?[server] == ownVote)
        }
        if before.role == .candidate, mayBeElected(server, in: before.term) { noteLeader(server, inTerm: before.term) }
    }

    func noteLeader(_ server: Int, inTerm term: Int) {
        if leaders[term] == nil { leaders[term] = server }
    }

    /// Classifies a request by its sender's role and by its effect on the receiver.
    func learn(_ request: Request, at receiver: Int, _ change: Change?) {
        let sender = servers[request.sender].state
        switch sender.role {
        case .leader: requestKinds.leader(of: sender.term, didSend: request, to: receiver)
        // Skip former leaders, which may have sent the request while they still led.
        case .follower where !leaders.values.contains(request.sender): requestKinds.followerDidSend(request)
        case .follower, .candidate: break
        }
        guard let change, !change.isRestart else { return }
        if sender.role == .leader, change.firstChangedIndex != nil { requestKinds.didBringEntries(request) }
        guard change.newVote == request.sender, votes[change.after.term]?[receiver] == request.sender else { return }
        requestKinds.didBringVote(request)
    }

    /// Records that a follower has withdrawn its vote for a defeated candidate. That is safe for its own failed
    /// candidacy. It is safe for any loser once the term has a leader, because a second leader would need one of the
    /// winner's voters.
    private func releaseVote(of server: Int, _ state: RaftState) {
        let term = state.term
        let leader = leaders[state.term]
        guard state.role == .follower, let candidate = votes[term]?[server], candidate != state.votedFor,
            candidate != leader, candidate == server || leader != nil, state.votedFor == nil || state.votedFor != leader
        else { return }
        votes[term]?[server] = nil
        releasedVotes.insert(Vote(term: term, voter: server, candidate: candidate))
        if leader == nil { releasesEarly = true }
    }

    /// Adds a change to the history of terms, votes and commits.
    private func remember(_ change: Change) {
        let server = change.server
        let state = change.after
        if beginnings[state.term] == nil { beginnings[state.term] = (server, change.time) }
        if !change.isRestart, state.term > change.before.term {
            noteUnseenTerms(of: server, from: change.before, through: state.term - 1)
        }
        if change.isElection { leaders[state.term] = server }
        if change.isElection, state.votedFor == nil, votes[state.term]?[server] == nil, !isSoleVoter(server) {
            countedThemselves[state.term] = server
        }
        releaseVote(of: server, state)
        if let candidate = change.newVote, votes[state.term]?[server] == nil,
            candidate == server || leaders[state.term] != candidate
        {
            votes[state.term, default: [:]][server] = candidate
        }
        // Check the role too. A candidate may request its own vote over the network, as raft.tla allows, so `votedFor`
        // may not be set yet.
        if state.role == .candidate || change.newVote == server {
            if candidates[state.term]?[server] == nil { candidacies.append((server, state.term, change.time)) }
            // Keep the most up-to-date log seen. This step may have truncated the log after requesting votes, and a
            // server that lost its term in a crash can campaign twice in that term.
            let known = candidates[state.term]?[server] ?? (change.isRestart ? state : change.before).logEnd
            candidates[state.term, default: [:]][server] = max(known, state.logEnd)
            if change.concernsElections, !change.isRestart { hiddenEntries.noteCandidate(server, servers[server]) }
        }
        for index in change.newlyCommitted where index == committed.count + 1 {
            let term = servers[server].logTerms[index - 1]
            committed.append(CommittedEntry(term: term, inTerm: state.term, server: server))
        }
    }
}

extension RaftState {
    /// Whether a follower has voted for itself, so that it cannot vote for a candidate in its term.
    func abstains(as server: Int) -> Bool { role == .follower && votedFor == server }

    var logEnd: ClusterView.LogEnd { ClusterView.LogEnd(index: lastIndex, term: lastTerm) }
}
