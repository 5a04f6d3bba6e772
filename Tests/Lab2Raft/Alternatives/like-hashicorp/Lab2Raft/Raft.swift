// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
import LabKit

public actor Raft: RaftPeer {
    private static let electionTimeout = Duration.milliseconds(500)
    private static let callTimeout = Duration.milliseconds(120)

    private struct Follower {
        var next: Int
        var match = 0
        var contact: NodeClock.Instant
        let trigger = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    }

    public nonisolated let node: Node
    private let peers: [Peer]
    private let me: Int
    private let apply: Apply

    private var state: Stable
    private var snapshot: [UInt8]
    private var role = Role.follower
    private var leader: Int?
    private var contact: NodeClock.Instant
    /// Counts the rounds of votes and pre-votes.
    private var round = 0
    private var votes: Set<Int> = []
    private var followers: [Follower] = []
    private var commit = 0
    private var applied = 0
    private let toApply = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    public init(node: Node, peers: [Peer], me: Int, apply: @escaping Apply) {
        (self.node, self.peers, self.me, self.apply) = (node, peers, me, apply)
        (state, snapshot) = (node.disk.load(Stable.self) ?? Stable(), node.disk.snapshot)
        contact = node.clock.now
    }

    private var others: [Int] { peers.indices.filter { $0 != me } }
    private var quorum: Int { peers.count / 2 + 1 }

    public func start(_ command: [UInt8]) -> Submission {
        guard role == .leader else { return Submission(index: 0, term: state.term, isLeader: false) }
        dispatch(command)
        return Submission(index: state.last, term: state.term, isLeader: true)
    }

    public func snapshot(upTo index: Int, state bytes: [UInt8]) {
        guard index > state.snapshotIndex, let term = state.term(at: index) else { return }
        keep(bytes, upTo: index, term: term)
    }

    public func status() -> (term: Int, isLeader: Bool) { (state.term, role == .leader) }

    public func inspect() -> RaftState {
        RaftState(
            role: role, term: state.term, votedFor: state.votedFor, lastIndex: state.last, lastTerm: state.lastTerm,
            commitIndex: commit, snapshotIndex: state.snapshotIndex)
    }

    public func logTerm(at index: Int) -> Int? { index == 0 ? nil : state.term(at: index) }

    public func run() async throws {
        node.serve(RequestVote.self) { await self.handle($0) }
        node.serve(AppendEntries.self) { await self.handle($0) }
        node.serve(InstallSnapshot.self) { await self.handle($0) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.runTimer() }
            group.addTask { await self.runApplier() }
            try await group.waitForAll()
        }
    }

    private func sleep(atLeast duration: Duration) async throws {
        try await node.clock.sleep(for: node.random.duration(in: duration...duration * 2))
    }

    private func backOff(after failures: Int) async throws {
        if failures > 0 { try await node.clock.sleep(for: .milliseconds(10 << min(max(failures - 2, 0), 3))) }
    }

    // MARK: - Elections

    private func runTimer() async throws {
        while true {
            try await sleep(atLeast: Self.electionTimeout)
            guard role != .leader, contact.duration(to: node.clock.now) >= Self.electionTimeout else { continue }
            (role, leader) = (.candidate, nil)
            campaign(isPreVote: true)
        }
    }

    private func campaign(isPreVote: Bool) {
        if !isPreVote {
            (state.term, state.voteTerm, state.vote) = (state.term + 1, state.term + 1, me)
            node.disk.save(state)
            contact = node.clock.now.advanced(by: .milliseconds(-200))
        }
        (round, votes) = (round + 1, [])
        let request = RequestVote(
            term: state.term + (isPreVote ? 1 : 0), candidate: me, lastIndex: state.last, lastTerm: state.lastTerm,
            isPreVote: isPreVote)
        for peer in others {
            Task { [round] in
                guard let answer = await peers[peer].call(request), round == self.round, role == .candidate else {
                    return
                }
                if !answer.isSuccess, answer.term > state.term { return adopt(answer.term) }
                if answer.isSuccess { count(peer, isPreVote: isPreVote) }
            }
        }
        count(me, isPreVote: isPreVote)
    }

    private func count(_ voter: Int, isPreVote: Bool) {
        votes.insert(voter)
        guard votes.count >= quorum else { return }
        if isPreVote { campaign(isPreVote: false) } else { lead() }
    }

    private func adopt(_ term: Int) {
        stepDown()
        guard term > state.term else { return }
        state.term = term
        node.disk.save(state)
    }

    private func stepDown() {
        if role == .leader { contact = node.clock.now }
        for follower in followers { follower.trigger.continuation.finish() }
        (role, leader, followers) = (.follower, nil, [])
    }

    private func handle(_ request: RequestVote) -> Answer {
        guard leader ?? request.candidate == request.candidate, request.term >= state.term else {
            return Answer(term: state.term)
        }
        let isUpToDate = (request.lastTerm, request.lastIndex) >= (state.lastTerm, state.last)
        if request.isPreVote { return Answer(term: state.term, isSuccess: isUpToDate) }
        if request.term > state.term { adopt(request.term) }
        if let vote = state.votedFor { return Answer(term: state.term, isSuccess: vote == request.candidate) }
        guard isUpToDate else { return Answer(term: state.term) }
        (state.voteTerm, state.vote, contact) = (state.term, request.candidate, node.clock.now)
        node.disk.save(state)
        return Answer(term: state.term, isSuccess: true)
    }

    // MARK: - The leader

    private func leads(_ term: Int) -> Bool { role == .leader && state.term == term }

    private func lead() {
        let term = state.term
        (role, leader) = (.leader, me)
        followers = peers.map { _ in Follower(next: state.last + 1, contact: node.clock.now) }
        for peer in others {
            Task { try await replicate(to: peer, in: term) }
            Task { try await sendHeartbeats(to: peer, in: term) }
            Task {
                // This tells an idle follower the commit index.
                while leads(term) {
                    followers[peer].trigger.continuation.yield()
                    try await sleep(atLeast: .milliseconds(150))
                }
            }
        }
        Task { try await checkLease(in: term) }
        dispatch(nil)
    }

    private func checkLease(in term: Int) async throws {
        while leads(term) {
            let recent = others.count { followers[$0].contact.duration(to: node.clock.now) <= Self.electionTimeout }
            if recent + 1 < quorum { return stepDown() }
            try await node.clock.sleep(for: .milliseconds(100))
        }
    }

    private func dispatch(_ command: [UInt8]?) {
        state.entries.append(Entry(term: state.term, command: command))
        node.disk.save(state)
        match(me, upTo: state.last)
        for follower in followers { follower.trigger.continuation.yield() }
    }

    private func match(_ peer: Int, upTo index: Int) {
        (followers[peer].match, followers[peer].next) = (max(followers[peer].match, index), index + 1)
        let stored = followers.map(\.match).sorted(by: >)[quorum - 1]
        guard stored > commit, state.term(at: stored) == state.term else { return }
        commit = stored
        toApply.continuation.yield()
    }

    private func sendHeartbeats(to peer: Int, in term: Int) async throws {
        var failures = 0
        while true {
            try await sleep(atLeast: .milliseconds(100))
            guard leads(term) else { return }
            let answer = await peers[peer].call(AppendEntries(term: term, leader: me), timeout: Self.callTimeout)
            if answer != nil, leads(term) { followers[peer].contact = node.clock.now }
            failures = answer == nil ? failures + 1 : 0
            try await backOff(after: failures)
        }
    }

    private func replicate(to peer: Int, in term: Int) async throws {
        guard leads(term) else { return }
        var failures = 0
        for await _ in followers[peer].trigger.stream {
            repeat {
                try await backOff(after: failures)
                guard leads(term) else { return }
                let next = followers[peer].next
                let (answer, end) = await send(from: next, to: peer)
                guard leads(term) else { return }
                failures = answer == nil ? failures + 1 : 0
                guard let answer else { break }
                guard answer.term <= term else { return stepDown() }
                followers[peer].contact = node.clock.now
                if answer.isSuccess {
                    match(peer, upTo: end)
                } else {
                    followers[peer].next = max(min(next - 1, answer.lastIndex + 1), 1)
                }
            } while followers[peer].next <= state.last
        }
    }

    private func send(from next: Int, to peer: Int) async -> (Answer?, end: Int) {
        guard let prevTerm = state.term(at: next - 1) else {
            let request = InstallSnapshot(
                term: state.term, leader: me, lastIndex: state.snapshotIndex, lastTerm: state.snapshotTerm,
                data: snapshot)
            return (await peers[peer].call(request, timeout: Self.callTimeout * 3), request.lastIndex)
        }
        let entries = Array(state.entries[(next - state.snapshotIndex - 1)...].prefix(64))
        let request = AppendEntries(
            term: state.term, leader: me, prevIndex: next - 1, prevTerm: prevTerm, entries: entries, commit: commit)
        return (await peers[peer].call(request, timeout: Self.callTimeout * 3), next - 1 + entries.count)
    }

    // MARK: - A follower

    private func follow(_ leader: Int, in term: Int) -> Bool {
        guard term >= state.term else { return false }
        adopt(term)
        (self.leader, contact) = (leader, node.clock.now)
        return true
    }

    private func handle(_ request: AppendEntries) -> Answer {
        guard follow(request.leader, in: request.term),
            request.prevIndex < state.snapshotIndex || state.term(at: request.prevIndex) == request.prevTerm
        else { return Answer(term: state.term, lastIndex: state.last) }
        for (index, entry) in zip((request.prevIndex + 1)..., request.entries)
        where index > state.snapshotIndex && state.term(at: index) != entry.term {
            state.entries.replaceSubrange((index - state.snapshotIndex - 1)..., with: [entry])
        }
        if !request.entries.isEmpty { node.disk.save(state) }
        if request.commit > commit {
            commit = min(request.commit, request.prevIndex + request.entries.count)
            toApply.continuation.yield()
        }
        return Answer(term: state.term, isSuccess: true)
    }

    private func handle(_ request: InstallSnapshot) -> Answer {
        guard follow(request.leader, in: request.term) else { return Answer(term: state.term) }
        if request.lastIndex > max(applied, state.snapshotIndex) {
            keep(request.data, upTo: request.lastIndex, term: request.lastTerm)
        }
        return Answer(term: state.term, isSuccess: true)
    }

    private func keep(_ bytes: [UInt8], upTo index: Int, term: Int) {
        snapshot = bytes
        state.compact(upTo: index, term: term)
        node.disk.save(state, snapshot: bytes)
        toApply.continuation.yield()
    }

    private func runApplier() async {
        toApply.continuation.yield()
        for await _ in toApply.stream {
            while applied < max(commit, state.snapshotIndex) {
                if applied < state.snapshotIndex {
                    applied = state.snapshotIndex
                    await apply(.snapshot(index: applied, term: state.snapshotTerm, bytes: snapshot))
                    continue
                }
                applied += 1
                let entry = state.entries[applied - state.snapshotIndex - 1]
                if let command = entry.command {
                    await apply(.command(index: applied, term: entry.term, bytes: command))
                }
            }
        }
    }
}
