// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
import LabKit

struct Entry: Codable, Sendable {
    var term: Int
    var command: [UInt8]
}

struct RequestVoteArgs: RPC {
    var term: Int
    var candidateId: Int
    var lastLogIndex: Int
    var lastLogTerm: Int

    struct Reply: Codable, Sendable {
        var term: Int
        var voteGranted: Bool
    }
}

struct AppendEntriesArgs: RPC {
    var term: Int
    var leaderId: Int
    var prevLogIndex: Int
    var prevLogTerm: Int
    var entries: [Entry]
    var leaderCommit: Int

    struct Reply: Codable, Sendable {
        var term: Int
        var success = false
        var xTerm = -1
        var xIndex = -1
        var xLen = -1
    }
}

struct Saved: Codable, Sendable {
    var currentTerm: Int
    var votedFor: Int
    var log: [Entry]
}

public actor Raft: RaftPeer {
    public nonisolated let node: Node
    private let peers: [Peer]
    private let me: Int
    private let apply: Apply

    private var currentTerm = 0
    private var votedFor = -1
    private var log = [Entry(term: 0, command: [])]

    private var role = Role.follower
    private var commitIndex = 0
    private var lastApplied = 0
    private var votes: Set<Int> = []

    private var nextIndex: [Int] = []
    private var matchIndex: [Int] = []
    private var serial = 0
    /// The last request with entries that is under way to each follower.
    private var awaited: [Int: Int] = [:]
    private var flushScheduled = false

    private var electionTimer: Task<Void, Never>?
    private var heartbeatTimers: [Int: Task<Void, Never>] = [:]

    private var lastIndex: Int { log.count - 1 }
    private var others: [Int] { peers.indices.filter { $0 != me } }

    public init(node: Node, peers: [Peer], me: Int, apply: @escaping Apply) {
        self.node = node
        self.peers = peers
        self.me = me
        self.apply = apply
        if let saved = node.disk.load(Saved.self) {
            currentTerm = saved.currentTerm
            votedFor = saved.votedFor
            log = saved.log
        }
    }

    public func run() async throws {
        node.serve(RequestVoteArgs.self) { await self.requestVote($0) }
        node.serve(AppendEntriesArgs.self) { await self.appendEntries($0) }
        resetElectionTimer()
        while true {
            while lastApplied < commitIndex {
                lastApplied += 1
                let entry = log[lastApplied]
                await apply(.command(index: lastApplied, term: entry.term, bytes: entry.command))
            }
            try await node.clock.sleep(for: .milliseconds(10))
        }
    }

    public func start(_ command: [UInt8]) -> Submission {
        guard role == .leader else { return Submission(index: -1, term: currentTerm, isLeader: false) }
        log.append(Entry(term: currentTerm, command: command))
        persist()
        matchIndex[me] = lastIndex
        updateCommitIndex()
        if !flushScheduled {
            flushScheduled = true
            Task {
                flushScheduled = false
                for peer in others { sendIfBehind(peer) }
            }
        }
        return Submission(index: lastIndex, term: currentTerm, isLeader: true)
    }

    public func status() -> (term: Int, isLeader: Bool) { (currentTerm, role == .leader) }

    public func inspect() -> RaftState {
        RaftState(
            role: role, term: currentTerm, votedFor: votedFor < 0 ? nil : votedFor, lastIndex: lastIndex,
            lastTerm: log[lastIndex].term, commitIndex: commitIndex)
    }

    public func logTerm(at index: Int) -> Int? { index >= 1 && index <= lastIndex ? log[index].term : nil }

    private func persist() { node.disk.save(Saved(currentTerm: currentTerm, votedFor: votedFor, log: log)) }

    private func stepDownIfNewer(_ term: Int) {
        guard term > currentTerm else { return }
        if role == .leader {
            for peer in others { heartbeatTimers[peer]?.cancel() }
            resetElectionTimer()
        }
        role = .follower
        currentTerm = term
        votedFor = -1
        persist()
    }

    // MARK: - Elections

    private func resetElectionTimer() {
        electionTimer?.cancel()
        let deadline = node.clock.now + .milliseconds(Int.random(in: 520...900, using: &node.random))
        electionTimer = Task {
            do { try await node.clock.sleep(until: deadline) } catch { return }
            if !Task.isCancelled { startElection() }
        }
    }

    private func startElection() {
        role = .candidate
        currentTerm += 1
        votedFor = me
        votes = [me]
        persist()
        resetElectionTimer()
        let args = RequestVoteArgs(
            term: currentTerm, candidateId: me, lastLogIndex: lastIndex, lastLogTerm: log[lastIndex].term)
        for peer in others { Task { await askForVote(peer, args) } }
        if votes.count > peers.count / 2 { becomeLeader() }
    }

    private func askForVote(_ peer: Int, _ args: RequestVoteArgs) async {
        while role == .candidate, currentTerm == args.term {
            if let reply = await peers[peer].call(args) {
                stepDownIfNewer(reply.term)
                guard role == .candidate, currentTerm == args.term, reply.voteGranted else { return }
                votes.insert(peer)
                if votes.count > peers.count / 2 { becomeLeader() }
                return
            }
            do { try await node.clock.sleep(for: .milliseconds(150)) } catch { return }
        }
    }

    private func requestVote(_ args: RequestVoteArgs) -> RequestVoteArgs.Reply {
        stepDownIfNewer(args.term)
        let upToDate = (args.lastLogTerm, args.lastLogIndex) >= (log[lastIndex].term, lastIndex)
        guard args.term == currentTerm, votedFor == -1 || votedFor == args.candidateId, upToDate else {
            return .init(term: currentTerm, voteGranted: false)
        }
        votedFor = args.candidateId
        persist()
        resetElectionTimer()
        return .init(term: currentTerm, voteGranted: true)
    }

    private func becomeLeader() {
        role = .leader
        electionTimer?.cancel()
        nextIndex = peers.map { _ in log.count }
        matchIndex = peers.map { _ in 0 }
        matchIndex[me] = lastIndex
        awaited = [:]
        for peer in others { send(to: peer) }
    }

    // MARK: - Replication

    private func sendIfBehind(_ peer: Int) {
        if role == .leader, awaited[peer] == nil, nextIndex[peer] <= lastIndex { send(to: peer) }
    }

    /// Every request is a heartbeat: the follower's next one is due 150 ms from now.
    private func send(to peer: Int) {
        let prev = nextIndex[peer] - 1
        let args = AppendEntriesArgs(
            term: currentTerm, leaderId: me, prevLogIndex: prev, prevLogTerm: log[prev].term,
            entries: Array(log[(prev + 1)...]), leaderCommit: commitIndex)
        serial += 1
        let number = serial
        if !args.entries.isEmpty { awaited[peer] = number }
        Task {
            guard role == .leader, currentTerm == args.term else { return }
            let reply = await peers[peer].call(args)
            handle(reply, to: args, number: number, from: peer)
        }
        heartbeatTimers[peer]?.cancel()
        heartbeatTimers[peer] = Task {
            do { try await node.clock.sleep(for: .milliseconds(150)) } catch { return }
            if !Task.isCancelled, role == .leader, currentTerm == args.term { send(to: peer) }
        }
    }

    private func handle(_ reply: AppendEntriesArgs.Reply?, to args: AppendEntriesArgs, number: Int, from peer: Int) {
        if let reply { stepDownIfNewer(reply.term) }
        guard role == .leader, currentTerm == args.term else { return }
        if let last = awaited[peer], last <= number { awaited[peer] = nil }
        guard let reply else { return }
        if reply.success {
            matchIndex[peer] = max(matchIndex[peer], args.prevLogIndex + args.entries.count)
            nextIndex[peer] = max(nextIndex[peer], matchIndex[peer] + 1)
            updateCommitIndex()
        } else if args.prevLogIndex == nextIndex[peer] - 1, args.prevLogIndex > matchIndex[peer] {
            var next = reply.xLen
            if reply.xTerm != -1 {
                next = log[..<args.prevLogIndex].lastIndex { $0.term == reply.xTerm }.map { $0 + 1 } ?? reply.xIndex
            }
            nextIndex[peer] = max(next, matchIndex[peer] + 1)
            awaited[peer] = nil
        }
        sendIfBehind(peer)
    }

    private func updateCommitIndex() {
        let n = matchIndex.sorted(by: >)[peers.count / 2]
        if n > commitIndex, log[n].term == currentTerm { commitIndex = n }
    }

    private func appendEntries(_ args: AppendEntriesArgs) -> AppendEntriesArgs.Reply {
        stepDownIfNewer(args.term)
        var reply = AppendEntriesArgs.Reply(term: currentTerm)
        guard args.term == currentTerm else { return reply }
        role = .follower
        resetElectionTimer()
        reply.xLen = log.count
        guard args.prevLogIndex <= lastIndex else { return reply }
        let term = log[args.prevLogIndex].term
        guard term == args.prevLogTerm else {
            reply.xTerm = term
            reply.xIndex = log.firstIndex { $0.term == term } ?? 1
            return reply
        }
        for (offset, entry) in args.entries.enumerated() {
            let index = args.prevLogIndex + 1 + offset
            if index <= lastIndex, log[index].term == entry.term { continue }
            log.removeSubrange(index...)
            log += args.entries[offset...]
            persist()
            break
        }
        commitIndex = max(commitIndex, min(args.leaderCommit, args.prevLogIndex + args.entries.count))
        reply.success = true
        return reply
    }
}
