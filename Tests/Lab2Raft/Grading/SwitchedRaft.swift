import LabKit

/// A small Raft that is unlike the reference, with a switch for each mistake.
actor SwitchedRaft: RaftPeer {
    /// The raw value is part of the departure that the mistake must cause.
    enum Mistake: String, CaseIterable {
        case asksInTheOldTerm = "although it had not been a candidate in that term"
        case overstatesItsLog = "requested votes with lastLogIndex"
        case countsFromZero = "prevLogIndex -1 and entries up to"
        case sendsItsTermAsPrevLogTerm = "sent prevLogIndex"
        case hidesItsCommits = "leaderCommit 0, but its commitIndex was"
        case mislabelsSnapshots = "with lastIncludedTerm"
        case keepsItsTerm = "and was then a"
        case acceptsOldLeaders = "although it was in term 2 (Figures 2 and 13, receivers"
        case echoesTheTerm = "(Figures 2 and 13, results)"
        case staysACandidate = "remained a candidate in term"
        case needsTermAndLength = "is newer than its own 1 (Figure 2, RequestVote, rule 2)"
        case keepsItsVote = "without clearing the votedFor of term"
        case forgetsItsVote = "without setting votedFor"
        case ignoresPrevLogTerm = "(Figure 2, AppendEntries, rule 2)"
        case overwritesInPlace = "replaced its conflicting entry at index 2, but kept later ones"
        case truncatesAlways = "which does not conflict with"
        case storesOneEntry = "(Figure 2, AppendEntries, rule 4)"
        case commitsOnlyWithEntries = "left commitIndex at"
        case dropsTheSuffix = "although it had the snapshot's last entry"
        case ignoresSnapshots = "did not install a snapshot"
        case savesNoEntries = "changed its log and replied"
        case savesNoCommands = "had saved nothing since its log ended at index 1"
        case savesNoSnapshot = "the snapshot on its disk had not changed"
        case savesNoCandidacy = "had saved nothing since it entered that term"
        case compactsWithAnotherTerm = "compacted its log up to index"
        case restoresNoSnapshotTerm = "restarted with a snapshot up to index"
        case skipsAheadWhenRejected = "(term 1). nextIndex then rose from"
        case restoresNoVote = "restarted with a different votedFor"
        case ignoresTermsInReplies = "but remained a leader in term"
        case needsAllVotes = "make a majority, but remained a candidate"
        case matchesOneLess = "was then only"
        case needsAllCopies = "but its commitIndex stayed at"
        case neverGoesBack = "fourth rejection in a row"
        case sendsNoEntries = "sixth acknowledgement in a row"
        case countsOldReplies = "on the reply to a request of term"
        case matchesItsOwnLog = "whose log did not match its own that far"
        case lowersMatchIndex = "lowered its matchIndex"
        case startsFromTheFirstEntry = "with nextIndex 1 for"
        case sendsTheLastEntryAgain = "although matchIndex was"
        case beatsRarely = "was the leader, but had sent"
        case waitsForEachReply = "No reply from"
        case hasNoTimer = "it received 0 requests"
        case neverTimesOut = "had started no election for"
    }

    /// Harmless traits, which can be combined with a mistake.
    enum Habit { case omitsTermInVotes, hasNoCandidateRole, installsSnapshotsLater }

    struct Entry: Codable {
        var term: Int
        var command: [UInt8] = []
    }
    struct Saved: Codable {
        var term = 0
        var vote: Int?
        var base = 0
        var log = [Entry(term: 0)]
    }
    /// Each reply also has the flag of the other request.
    struct Answer: Codable {
        var term: Int
        var success = true
        var granted = false
    }
    struct RequestVote: RPC {
        typealias Reply = Answer
        var term, sender, lastIndex, lastTerm: Int
    }
    struct AppendEntries: RPC {
        typealias Reply = Answer
        var term, prevIndex, prevTerm, commit: Int
        var entries: [Entry]
    }
    /// Only its fields show that it is an InstallSnapshot.
    struct Image: RPC {
        typealias Reply = Answer
        var term, index, lastTerm: Int
        var data: [UInt8]

        enum CodingKeys: String, CodingKey {
            case term, data
            case index = "lastIncludedIdx"
            case lastTerm = "lastIncludedTerm"
        }
    }

    nonisolated(unsafe) static var mistake: Mistake?
    nonisolated(unsafe) static var habit: Habit?

    nonisolated let node: Node
    private let peers: [Peer], me: Int, apply: Apply
    private var saved: Saved, role = Role.follower, commit: Int, applied = 0, ticks = 0, votes = 0
    private var next: [Int] = [], match: [Int: Int] = [:], awaited: Set<Int> = []
    private var last: Int { saved.base + saved.log.count - 1 }
    private var others: [Int] { peers.indices.filter { $0 != me } }

    init(node: Node, peers: [Peer], me: Int, apply: @escaping Apply) {
        (self.node, self.peers, self.me, self.apply) = (node, peers, me, apply)
        var restored = node.disk.load(Saved.self) ?? Saved()
        if Self.mistake == .restoresNoVote { restored.vote = nil }
        if Self.mistake == .restoresNoSnapshotTerm { restored.log[0].term = 0 }
        (saved, commit) = (restored, restored.base)
    }

    private func has(_ mistake: Mistake) -> Bool { Self.mistake == mistake }
    private func entry(_ index: Int) -> Entry { saved.log[index - saved.base] }
    private func resetTimer() { ticks = Int.random(in: 20...35, using: &node.random) }

    func status() -> (term: Int, isLeader: Bool) { (saved.term, role == .leader) }
    func logTerm(at index: Int) -> Int? { (saved.base...last).contains(index) ? entry(index).term : nil }
    func inspect() -> RaftState {
        RaftState(
            role: Self.habit == .hasNoCandidateRole && role == .candidate ? .follower : role, term: saved.term,
            votedFor: saved.vote, lastIndex: last,
            lastTerm: entry(last).term,
            commitIndex: commit, snapshotIndex: saved.base)
    }

    func run() async throws {
        node.serve(RequestVote.self) { await self.answer($0) }
        node.serve(AppendEntries.self) { await self.answer($0) }
        node.serve(Image.self) { await self.answer($0) }
        resetTimer()
        while true {
            try await node.clock.sleep(for: has(.hasNoTimer) ? .seconds(100) : .milliseconds(20))
            ticks -= 1
            if ticks <= 0, role == .leader {
                ticks = has(.beatsRarely) ? 19 : 5
                for peer in others { Task { await replicate(to: peer) } }
            } else if ticks <= 0, !has(.neverTimesOut) {
                campaign()
            }
            while applied < min(commit, last) {
                applied = max(applied + 1, saved.base)
                await apply(
                    applied == saved.base
                        ? .snapshot(index: applied, term: entry(applied).term, bytes: node.disk.snapshot)
                        : .command(index: applied, term: entry(applied).term, bytes: entry(applied).command))
            }
        }
    }

    func start(_ command: [UInt8]) -> Submission {
        if role == .leader { saved.log.append(Entry(term: saved.term, command: command)) }
        if !has(.savesNoCommands) { node.disk.save(saved) }
        return Submission(index: last, term: saved.term, isLeader: role == .leader)
    }

    func snapshot(upTo index: Int, state: [UInt8]) {
        guard index > saved.base else { return }
        (saved.log, saved.base) = (Array(saved.log[(index - saved.base)...]), index)
        if has(.compactsWithAnotherTerm) { saved.log[0].term -= 1 }
        node.disk.save(saved, snapshot: state)
    }

    private func observe(_ term: Int) {
        guard term > saved.term else { return }
        if role == .leader { resetTimer() }
        (saved.term, saved.vote, role) = (term, has(.keepsItsVote) ? saved.vote : nil, .follower)
        node.disk.save(saved)
    }

    private func campaign() {
        resetTimer()
        let term = saved.term + 1
        (saved.term, saved.vote, role, votes) = (term, me, .candidate, 1)
        if !has(.savesNoCandidacy) { node.disk.save(saved) }
        let request = RequestVote(
            term: has(.asksInTheOldTerm) ? term - 1 : term, sender: me,
            lastIndex: has(.overstatesItsLog) ? last + 1 : last, lastTerm: entry(last).term)
        for peer in others {
            Task {
                guard let reply = await peers[peer].call(request) else { return }
                observe(reply.term)
                guard reply.granted, saved.term == term, role == .candidate else { return }
                votes += 1
                guard votes > (has(.needsAllVotes) ? others.count : peers.count / 2) else { return }
                (role, ticks) = (.leader, 0)
                next = peers.map { _ in has(.startsFromTheFirstEntry) ? 1 : last + 1 }
                for peer in others { match[peer] = has(.matchesItsOwnLog) ? last : 0 }
            }
        }
    }

    private func replicate(to peer: Int) async {
        guard role == .leader, awaited.insert(peer).inserted || !has(.waitsForEachReply) else { return }
        defer { awaited.remove(peer) }
        let (term, previous) = (saved.term, min(next[peer] - 1, last))
        var end = saved.base
        let reply: Answer?
        if let previousTerm = logTerm(at: previous) {
            end = has(.sendsNoEntries) ? previous : last
            reply = await peers[peer].call(
                AppendEntries(
                    term: term, prevIndex: has(.countsFromZero) ? previous - 1 : previous,
                    prevTerm: has(.sendsItsTermAsPrevLogTerm) && previous > 0 ? term : previousTerm,
                    commit: has(.hidesItsCommits) ? 0 : commit, entries: saved.log.suffix(end - previous)))
        } else {
            reply = await peers[peer].call(
                Image(
                    term: term, index: end, lastTerm: has(.mislabelsSnapshots) ? 1 : entry(end).term,
                    data: node.disk.snapshot))
        }
        guard let reply, reply.term == term || !has(.ignoresTermsInReplies) else { return }
        observe(reply.term)
        guard role == .leader, saved.term == term || has(.countsOldReplies), let known = match[peer] else { return }
        guard reply.success else {
            if !has(.neverGoesBack) { next[peer] = max(known + 1, min(next[peer], previous)) }
            if has(.skipsAheadWhenRejected) { next[peer] = last + 3 }
            return
        }
        let index = has(.lowersMatchIndex) ? end : max(known, has(.matchesOneLess) ? end - 1 : end)
        match[peer] = index
        next[peer] = has(.sendsTheLastEntryAgain) ? max(1, index) : index + 1
        let stored = match.values.sorted()[has(.needsAllCopies) ? 0 : others.count / 2]
        if logTerm(at: stored) == saved.term { commit = max(commit, stored) }
    }

    private func answer(_ request: RequestVote) -> Answer {
        observe(request.term)
        let term = Self.habit == .omitsTermInVotes && request.term == saved.term ? 0 : saved.term
        let isUpToDate =
            (request.lastTerm, request.lastIndex) >= (entry(last).term, last)
            && (request.lastIndex >= last || !has(.needsTermAndLength))
        guard request.term == saved.term, saved.vote ?? request.sender == request.sender, isUpToDate else {
            return Answer(term: term, granted: false)
        }
        if !has(.forgetsItsVote) { saved.vote = request.sender }
        node.disk.save(saved)
        resetTimer()
        return Answer(term: term, granted: true)
    }

    private func follows(_ term: Int) -> Bool {
        if !has(.keepsItsTerm) { observe(term) }
        guard term >= saved.term || has(.acceptsOldLeaders) else { return false }
        if !has(.staysACandidate) { role = .follower }
        resetTimer()
        return true
    }

    private func answer(_ request: AppendEntries) -> Answer {
        guard follows(request.term), request.prevIndex <= last,
            has(.ignoresPrevLogTerm) || logTerm(at: request.prevIndex) ?? request.prevTerm == request.prevTerm
        else { return Answer(term: has(.echoesTheTerm) ? request.term : saved.term, success: false) }
        let end = request.prevIndex + request.entries.count
        if has(.truncatesAlways) { saved.log.removeLast(max(0, last - max(commit, end))) }
        for (index, new) in zip((request.prevIndex + 1)..., request.entries)
        where index > saved.base && logTerm(at: index) != new.term {
            let stop = has(.overwritesInPlace) ? min(index, last) : last
            saved.log.replaceSubrange(index - saved.base..<stop + 1 - saved.base, with: [new])
            if has(.storesOneEntry) { break }
        }
        if !has(.savesNoEntries) { node.disk.save(saved) }
        if !request.entries.isEmpty || !has(.commitsOnlyWithEntries) { commit = max(commit, min(request.commit, end)) }
        return Answer(term: saved.term, success: true)
    }

    private func answer(_ request: Image) -> Answer {
        guard follows(request.term), !has(.ignoresSnapshots) else {
            return Answer(term: saved.term, success: request.term == saved.term)
        }
        if Self.habit == .installsSnapshotsLater {
            Task {
                try await node.clock.sleep(for: .microseconds(10))
                install(request)
            }
        } else {
            install(request)
        }
        return Answer(term: saved.term)
    }

    private func install(_ request: Image) {
        if request.index > saved.base {
            let kept = logTerm(at: request.index) == request.lastTerm ? last - request.index : 0
            (saved.log, saved.base) = ([Entry(term: request.lastTerm)] + saved.log.suffix(kept), request.index)
            commit = max(commit, request.index)
            if has(.savesNoSnapshot) { node.disk.save(saved) } else { node.disk.save(saved, snapshot: request.data) }
        } else if request.index == saved.base, has(.dropsTheSuffix) {
            saved.log = [saved.log[0]]
        }
    }
}
