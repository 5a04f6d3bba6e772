import LabKit

/// The protocol: Figure 2 of the Raft paper as state and rules, without clocks, messages in flight or tasks.
///
/// Whatever happens to a server has a function here: the election time-out passed, a client submits a command, a
/// request comes in, or the reply to one. It looks at the state, changes it, and returns what to answer; what else is
/// to be done, such as requests to send, it leaves in `effects`. The actor `Raft` calls the functions and does what
/// they leave. Read the rules in the paper's order: terms, elections, replication as the leader and as a follower sees
/// it, snapshots, applying.
struct RaftCore {
    /// Figure 2, "Persistent state on all servers". It must be on disk before any message leaves that depends on it.
    struct PersistentState: Codable, Equatable {
        /// The latest term this server has seen.
        var currentTerm = 0
        /// Whom it voted for in that term.
        var votedFor: Int?
        /// Its log.
        var log = Log()
    }

    /// Figure 4: what a server is, with the state that it has only while it is that. A server that changes its role
    /// can't take votes or guesses of an earlier term along.
    enum Role: Equatable {
        case follower
        /// The servers that voted for this one so far. A set, since the same vote can arrive twice.
        case candidate(votes: Set<Int>)
        /// What it knows of each server's log; its own place is not used.
        case leader(progress: [PeerProgress])
    }

    let me: Int
    let peerCount: Int
    private(set) var quorum: Quorum

    private(set) var persistent: PersistentState {
        didSet { effects.mustSave = true }
    }
    /// The service's state after the entries that are no longer in the log (section 7); empty if all are there.
    private(set) var snapshot: [UInt8] {
        didSet { effects.mustSaveSnapshot = true }
    }
    private(set) var role = Role.follower
    /// The highest index known to be committed.
    private(set) var commitIndex = 0
    /// The highest index handed to the service.
    private(set) var lastApplied = 0
    /// What the rules have left to do since somebody emptied it: `DurableCore.step` does.
    var effects = Effects()
    /// Who takes part as long as the log doesn't say otherwise; nil if it is all servers, always (Lab 7).
    var firstMembership: Membership?
    /// The last change of the members that is over: committed, and known to be by those who have left (Lab 7).
    private(set) var lastSettled = 0

    /// - Parameters:
    ///   - me: this server's place among the servers.
    ///   - peerCount: how many servers the cluster has.
    ///   - restored: what was on disk.
    ///   - snapshot: the snapshot that was there, too.
    init(me: Int, peerCount: Int, restored: PersistentState = PersistentState(), snapshot: [UInt8] = []) {
        self.me = me
        self.peerCount = peerCount
        quorum = Quorum(majorityOf: 0..<peerCount)
        persistent = restored
        self.snapshot = snapshot
        // Only what was committed is ever replaced by a snapshot.
        commitIndex = restored.log.snapshotIndex
    }

    var term: Int { persistent.currentTerm }
    var log: Log { persistent.log }
    var isLeader: Bool { if case .leader = role { true } else { false } }

    // MARK: - Terms (section 5.1)

    /// Rules for all servers: whoever sees a newer term, in a request or a reply, adopts it and follows. The vote was
    /// for the old term.
    private mutating func observe(term: Int) {
        guard term > self.term else { return }
        persistent.currentTerm = term
        persistent.votedFor = nil
        role = .follower
    }

    // MARK: - Elections (sections 5.2 and 5.4.1)

    /// The election time-out passed: unless this server leads, it begins a new term as its candidate.
    mutating func startElection() {
        guard !isLeader else { return }
        persistent.currentTerm += 1
        persistent.votedFor = me
        role = .candidate(votes: [me])
        let request = RequestVote(
            term: term, candidateID: me, lastLogIndex: log.lastIndex, lastLogTerm: log.lastTerm)
        for peer in 0..<peerCount where peer != me { effects.send(.vote(request), to: peer) }
        // In a cluster of one, its own vote decides.
        becomeLeaderIfElected()
    }

    /// RequestVote RPC, receiver implementation.
    mutating func answer(_ request: RequestVote) -> RequestVote.Reply {
        observe(term: request.term)
        let isCurrent = request.term == term
        // A candidate that asks again, because it never heard the answer, gets the same vote again.
        let isFree = persistent.votedFor == nil || persistent.votedFor == request.candidateID
        let isCandidateBehind = log.isMoreUpToDate(thanOneEndingAt: request.lastLogIndex, inTerm: request.lastLogTerm)
        guard isCurrent, isFree, !isCandidateBehind else { return RequestVote.Reply(term: term, voteGranted: false) }
        if persistent.votedFor == nil { persistent.votedFor = request.candidateID }
        // Only a vote that is given puts off our own candidacy (Figure 2, rules for followers).
        effects.restartsElectionTimer = true
        return RequestVote.Reply(term: term, voteGranted: true)
    }

    /// Counts a vote, unless it comes too late: from another term than the current one, or when the election is over.
    mutating func receive(_ reply: RequestVote.Reply, to request: RequestVote, from peer: Int) {
        observe(term: reply.term)
        guard request.term == term, reply.voteGranted, case .candidate(var votes) = role else { return }
        votes.insert(peer)
        role = .candidate(votes: votes)
        becomeLeaderIfElected()
    }

    private mutating func becomeLeaderIfElected() {
        guard case .candidate(let votes) = role, quorum.isReached(by: votes.contains) else { return }
        role = .leader(progress: Array(repeating: PeerProgress(lastIndex: log.lastIndex), count: peerCount))
        effects.startsHeartbeats = true
    }

    // MARK: - Replication, the leader's side (section 5.3)

    /// A client's command: a leader appends it to its log.
    /// - Returns: its index; nil if this server isn't the leader.
    mutating func append(_ command: [UInt8]) -> Int? {
        guard isLeader else { return nil }
        persistent.log.append(LogEntry(term: term, command: command))
        // In a cluster of one, the leader alone is the majority.
        advanceCommitIndex()
        return log.lastIndex
    }

    /// Time for a heartbeat: a leader sends every peer what it lacks, or nothing, whether or not it has answered the
    /// last request. That answer may take seconds, or never come.
    mutating func sendHeartbeats() {
        for peer in 0..<peerCount where peer != me { sendEntries(to: peer) }
    }

    /// There are new entries: a leader sends them to every peer that waits for nothing.
    mutating func replicate() {
        for peer in 0..<peerCount where peer != me { sendNewEntries(to: peer) }
    }

    /// Sends a peer the entries it lacks, unless a request is on its way: what queues up meanwhile goes with the next.
    private mutating func sendNewEntries(to peer: Int) {
        guard case .leader(let progress) = role, !progress[peer].isAwaited else { return }
        if progress[peer].nextIndex <= log.lastIndex { sendEntries(to: peer) }
    }

    /// How many entries one request carries at most. A peer that lacks more gets them in portions, each after the
    /// answer to the last; sending everything again with every heartbeat would flood a network that loses messages.
    static let batchSize = 64

    /// Sends a peer what follows the entry that it is believed to have.
    private mutating func sendEntries(to peer: Int) {
        guard case .leader(var progress) = role else { return }
        let number = progress[peer].beginRequest()
        role = .leader(progress: progress)
        let previous = progress[peer].nextIndex - 1
        if let previousTerm = log.term(at: previous) {
            let request = AppendEntries(
                term: term, leaderID: me, prevLogIndex: previous, prevLogTerm: previousTerm,
                entries: log.entries(after: previous, atMost: Self.batchSize), leaderCommit: commitIndex,
                memberships: log.memberships.entries(after: previous, count: Self.batchSize))
            effects.send(.entries(request, number: number), to: peer)
        } else {
            // It lacks entries that the snapshot has replaced (section 7).
            let request = InstallSnapshot(
                term: term, leaderID: me, lastIncludedIndex: log.snapshotIndex, lastIncludedTerm: log.snapshotTerm,
                data: snapshot, membership: log.memberships.entry(at: log.snapshotIndex))
            effects.send(.snapshot(request, number: number), to: peer)
        }
    }

    /// Learns from a follower's answer, unless it is about another term than the current one.
    /// - Parameters:
    ///   - reply: nil if none came; the next heartbeat tries again.
    ///   - request: what was asked.
    ///   - number: the request's number.
    ///   - peer: who answers.
    mutating func receive(_ reply: AppendEntries.Reply?, to request: AppendEntries, number: Int, from peer: Int) {
        endRequest(number, to: peer, inTerm: request.term)
        guard let reply else { return }
        observe(term: reply.term)
        guard isOfThisTime(number, to: peer) else { return }
        guard request.term == term, case .leader(var progress) = role else { return }
        if reply.success {
            // What the follower confirmed follows from the request, not from what the log is by now.
            progress[peer].confirm(upTo: request.lastIndex)
        } else if let conflict = reply.conflict, request.prevLogIndex == progress[peer].nextIndex - 1 {
            // Only a refusal of the present guess says anything about it.
            progress[peer].retreat(to: nextIndex(after: conflict, before: request.prevLogIndex))
        }
        role = .leader(progress: progress)
        advanceCommitIndex()
        sendNewEntries(to: peer)
    }

    /// A leader's request has been answered or given up.
    private mutating func endRequest(_ number: Int, to peer: Int, inTerm term: Int) {
        guard term == self.term, case .leader(var progress) = role else { return }
        progress[peer].endRequest(number)
        role = .leader(progress: progress)
    }

    /// Where to try next (section 5.3, last paragraphs): after our own last entry of the follower's conflicting term
    /// if we have one, else at the first entry of that term in the follower's log.
    ///
    /// A term begins at the same index in all logs that have entries of it, for one leader put them there. So the first
    /// choice is sure to match, and the second skips a term that we lack as a whole: one round trip for each such term.
    private func nextIndex(after conflict: AppendEntries.Conflict, before previous: Int) -> Int {
        guard let term = conflict.term, let last = log.lastIndex(ofTerm: term, upTo: previous) else {
            return conflict.index
        }
        return last + 1
    }

    /// Rules for leaders: "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and
    /// log[N].term == currentTerm: set commitIndex = N". An entry of an older term can be on a majority and still be
    /// overwritten (section 5.4.2, Figure 8); it is committed along with the first of the current one.
    private mutating func advanceCommitIndex() {
        guard commitIndex < log.lastIndex, case .leader(let progress) = role else { return }
        var matchIndexes = progress.map { $0.matchIndex }
        matchIndexes[me] = log.lastIndex
        for index in matchIndexes where index > commitIndex && log.term(at: index) == term {
            if quorum.isReached(by: { matchIndexes[$0] >= index }) { commit(upTo: index) }
        }
    }

    /// What is committed stays so, whatever a late message says.
    private mutating func commit(upTo index: Int) {
        guard index > commitIndex else { return }
        commitIndex = index
        effects.startsApplying = true
    }

    // MARK: - Replication, the follower's side (section 5.3)

    /// AppendEntries RPC, receiver implementation.
    mutating func answer(_ request: AppendEntries) -> AppendEntries.Reply {
        observe(term: request.term)
        guard request.term == term else { return AppendEntries.Reply(term: term, success: false) }
        followLeader()
        // What a snapshot has replaced was committed, and so is the same in every log.
        let request = request.dropping(upTo: log.snapshotIndex, term: log.snapshotTerm)
        if let conflict = conflict(with: request) {
            return AppendEntries.Reply(term: term, success: false, conflict: conflict)
        }
        // Only from the first difference on: a late request may bring entries that are long in the log, and cutting off
        // what follows them would lose entries that were acknowledged (Figure 2, AppendEntries steps 3 and 4).
        if let first = log.firstDifference(in: request.entries, after: request.prevLogIndex) {
            persistent.log.replace(after: request.prevLogIndex + first, with: request.entries[first...])
            if let memberships = request.memberships { persistent.log.memberships.append(memberships) }
        }
        // Beyond the last entry of this request our log may hold what the leader's doesn't.
        commit(upTo: min(request.leaderCommit, request.lastIndex))
        return AppendEntries.Reply(term: term, success: true)
    }

    /// The leader of the current term has spoken: nobody needs an election, and a candidate has lost its own (section
    /// 5.2).
    private mutating func followLeader() {
        role = .follower
        effects.restartsElectionTimer = true
    }

    /// The consistency check: how our log differs at the entry before the new ones; nil if it doesn't.
    private func conflict(with request: AppendEntries) -> AppendEntries.Conflict? {
        guard let ours = log.term(at: request.prevLogIndex) else {
            return AppendEntries.Conflict(term: nil, index: log.lastIndex + 1)
        }
        guard ours != request.prevLogTerm else { return nil }
        return AppendEntries.Conflict(term: ours, index: log.firstIndex(ofTermAt: request.prevLogIndex))
    }

    // MARK: - Snapshots (section 7)

    /// The service has put its state after the entry at `index` into a snapshot: it takes the place of the entries up
    /// to there, unless it is older than the last one.
    mutating func compact(upTo index: Int, into snapshot: [UInt8]) {
        guard index > log.snapshotIndex, index <= lastApplied, let term = log.term(at: index) else { return }
        persistent.log.compact(upTo: index, term: term)
        self.snapshot = snapshot
    }

    /// InstallSnapshot RPC, receiver implementation (Figure 13).
    mutating func answer(_ request: InstallSnapshot) -> InstallSnapshot.Reply {
        observe(term: request.term)
        guard request.term == term else { return InstallSnapshot.Reply(term: term) }
        followLeader()
        // A late request must not take back what was committed since.
        if request.lastIncludedIndex > commitIndex {
            persistent.log.compact(upTo: request.lastIncludedIndex, term: request.lastIncludedTerm)
            persistent.log.memberships.adopt(request.membership, at: request.lastIncludedIndex)
            snapshot = request.data
            commit(upTo: request.lastIncludedIndex)
        }
        return InstallSnapshot.Reply(term: term)
    }

    /// Learns that a follower has what a snapshot stands for, unless that was in another term.
    mutating func receive(_ reply: InstallSnapshot.Reply?, to request: InstallSnapshot, number: Int, from peer: Int) {
        endRequest(number, to: peer, inTerm: request.term)
        guard let reply else { return }
        observe(term: reply.term)
        guard isOfThisTime(number, to: peer) else { return }
        guard request.term == term, case .leader(var progress) = role else { return }
        progress[peer].confirm(upTo: request.lastIncludedIndex)
        role = .leader(progress: progress)
        advanceCommitIndex()
        sendNewEntries(to: peer)
    }

    // MARK: - Applying (section 5.3)

    /// Takes what the service hasn't seen and gets next: the snapshot, if it doesn't have all that was replaced by it,
    /// or a committed entry.
    mutating func nextToApply() -> ApplyMessage? {
        guard lastApplied < commitIndex else { return nil }
        if lastApplied < log.snapshotIndex {
            lastApplied = log.snapshotIndex
            return .snapshot(index: log.snapshotIndex, term: log.snapshotTerm, bytes: snapshot)
        }
        lastApplied += 1
        let entry = log[lastApplied]
        return .command(index: lastApplied, term: entry.term, bytes: entry.command)
    }

    // MARK: - Members (section 6; Lab 7)

    /// A leader changes who takes part: `propose(_:after:)` says when it may.
    /// - Returns: the entry's index.
    mutating func append(_ membership: Membership) -> Int {
        if case .leader(var progress) = role {
            for peer in progress.indices where isNew(peer, in: membership) {
                progress[peer].begin(lastIndex: log.lastIndex)
            }
            role = .leader(progress: progress)
        }
        persistent.log.append(LogEntry(term: term, command: []))
        persistent.log.memberships.append([MembershipEntry(index: log.lastIndex, membership: membership)])
        return log.lastIndex
    }

    /// After each rule: goes by the last membership in the log, whatever the rule has made of that.
    mutating func followMembership() {
        guard firstMembership != nil, let last = membership else { return }
        quorum = Quorum(of: last.membership.voters)
        // That may be fewer than before, and what they have is enough.
        advanceCommitIndex()
        let isOver = lastSettled < last.index && last.index <= commitIndex
        // Those who have left learn of it now or never.
        if isOver { sendHeartbeats() }
        effects.send(onlyTo: isPeer)
        guard isOver else { return }
        lastSettled = last.index
        // The others can go on without a leader that has left.
        if isLeader, !last.membership.voters.contains(me) { role = .follower }
    }
}
