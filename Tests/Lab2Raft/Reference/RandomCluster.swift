import LabKit

@testable import Lab2Raft

/// A cluster of cores under a random scheduler, which delivers, drops, duplicates and reorders messages, and restarts
/// servers from their saved state. There is no clock, so any possible event can come next.
struct RandomCluster {
    enum Message {
        case voteRequest(RequestVote, to: Int)
        case vote(RequestVote.Reply, to: RequestVote, from: Int)
        case entries(AppendEntries, number: Int, to: Int)
        /// A nil reply tells the leader that the call has failed.
        case answer(AppendEntries.Reply?, to: AppendEntries, number: Int, from: Int)
    }

    /// The maximum log length: enough for a few dozen terms, and short enough to check often.
    private static let longestLog = 40

    /// The relative frequencies of events. They vary by seed, because different rare interleavings need different
    /// faults.
    private struct Weights {
        var election, restart, submission, sending, message: Int
        /// How many of every ten messages are lost, and how many are duplicated.
        var lost, duplicated: Int
        /// How many of every ten deliveries take the newest message. The cluster then advances quickly, and older
        /// messages are stale when they arrive.
        var hasty: Int
        /// The limit on messages in flight. A higher limit allows longer delays.
        var inFlight: Int

        init(_ random: inout SplitMix) {
            election = random.below(5) + 1
            restart = random.below(2)
            submission = random.below(10) + 2
            sending = random.below(30) + 10
            message = random.below(60) + 30
            lost = random.below(4)
            duplicated = random.below(4)
            hasty = random.below(10)
            inFlight = random.below(80) + 5
        }

        var total: Int { election + restart + submission + sending + message }
    }

    private(set) var cores: [RaftCore]
    private(set) var checks: SafetyChecks
    /// Each server's saved state, which is all that survives a crash.
    private var disks: [RaftCore.PersistentState]
    private var messages: [Message] = []
    private var random: SplitMix
    private let weights: Weights
    private var commands = 0
    private var isInTrouble = true

    init(size: Int, seed: UInt64) {
        cores = (0..<size).map { RaftCore(me: $0, peerCount: size) }
        disks = cores.map(\.persistent)
        checks = SafetyChecks(size: size)
        random = SplitMix(seed: seed)
        weights = Weights(&random)
    }

    // MARK: - The safety phase

    /// Executes one random event.
    /// - Throws: `SafetyChecks.Violation` if it broke a property.
    mutating func step() throws {
        var choice = random.below(weights.total)
        func falls(in weight: Int) -> Bool {
            choice -= weight
            return choice < 0
        }
        if falls(in: weights.election) {
            try change(random.below(cores.count)) { $0.startElection() }
        } else if falls(in: weights.restart) {
            try restart(random.below(cores.count))
        } else if falls(in: weights.submission) {
            try submit(to: anyLeader())
        } else if falls(in: weights.sending) {
            let isHeartbeat = random.below(2) == 0
            try change(anyLeader()) { isHeartbeat ? $0.sendHeartbeats() : $0.replicate() }
        } else {
            try touchMessage()
        }
        if messages.count > weights.inFlight { takeAnyMessage() }
    }

    /// A random server whose role is leader, or any server if there is no leader.
    private mutating func anyLeader() -> Int {
        let start = random.below(cores.count)
        let inTurn = (0..<cores.count).map { (start + $0) % cores.count }
        return inTurn.first { cores[$0].isLeader } ?? start
    }

    /// Picks a message in flight, and delivers, drops or duplicates it.
    private mutating func touchMessage() throws {
        guard !messages.isEmpty else { return }
        let fate = random.below(10)
        let message = random.below(10) < weights.hasty ? messages.removeLast() : takeAnyMessage()
        if fate < weights.lost { return lose(message) }
        if fate < weights.lost + weights.duplicated { messages.append(message) }
        try deliver(message)
    }

    @discardableResult
    private mutating func takeAnyMessage() -> Message {
        messages.remove(at: random.below(messages.count))
    }

    /// Drops a message. For half of the dropped AppendEntries requests, the leader learns that the call failed.
    private mutating func lose(_ message: Message) {
        guard case .entries(let request, let number, let server) = message, random.below(2) == 0 else { return }
        messages.append(.answer(nil, to: request, number: number, from: server))
    }

    private mutating func submit(to server: Int) throws {
        guard cores[server].isLeader, cores[server].log.lastIndex < Self.longestLog else { return }
        commands += 1
        let command = [UInt8(truncatingIfNeeded: commands), UInt8(truncatingIfNeeded: commands >> 8)]
        _ = try change(server) { $0.append(command) }
    }

    /// Queues a request. While faults are on, its entries are truncated at random, to check that any
    /// batch size is safe.
    private mutating func send(_ request: Request, to peer: Int) {
        switch request {
        case .vote(let request): messages.append(.voteRequest(request, to: peer))
        case .entries(var request, let number):
            if isInTrouble { request.entries = Array(request.entries.prefix(random.below(4))) }
            messages.append(.entries(request, number: number, to: peer))
        case .snapshot: preconditionFailure("nobody here takes snapshots")
        }
    }

    private mutating func restart(_ server: Int) throws {
        cores[server] = RaftCore(me: server, peerCount: cores.count, restored: disks[server])
        checks.serverDidRestart(server)
    }

    private mutating func deliver(_ message: Message) throws {
        switch message {
        case .voteRequest(let request, let server):
            let reply = try change(server) { $0.answer(request) }
            messages.append(.vote(reply, to: request, from: server))
        case .vote(let reply, let request, let voter):
            try change(request.candidateID) { $0.receive(reply, to: request, from: voter) }
        case .entries(let request, let number, let server):
            let reply = try change(server) { $0.answer(request) }
            messages.append(.answer(reply, to: request, number: number, from: server))
        case .answer(let reply, let request, let number, let follower):
            try change(request.leaderID) { $0.receive(reply, to: request, number: number, from: follower) }
        }
    }

    /// Runs one step on a server, carries out its effects, checks all safety properties, and applies committed entries.
    private mutating func change<Result>(_ server: Int, _ rule: (inout RaftCore) -> Result) throws -> Result {
        let before = cores[server]
        cores[server].effects = Effects()
        let result = rule(&cores[server])
        let effects = cores[server].effects
        if effects.mustSave { disks[server] = cores[server].persistent }
        for (request, peer) in effects.requests { send(request, to: peer) }
        try checks.serverDidChange(server, from: before, in: cores)
        while case .command(let index, let term, let bytes)? = cores[server].nextToApply() {
            try checks.serverDidApply(LogEntry(term: term, command: bytes), at: index, on: server)
        }
        return result
    }

    // MARK: - The liveness phase

    /// Stops the faults, elects the server with the most up-to-date log, and lets it replicate.
    /// - Returns: whether every server then has the same log, committed to its end, with a new entry.
    mutating func settles() throws -> Bool {
        messages = []
        isInTrouble = false
        let newest = cores.indices.max { left, right in
            let end = cores[right].log
            return end.isMoreUpToDate(thanOneEndingAt: cores[left].log.lastIndex, inTerm: cores[left].log.lastTerm)
        }!
        // Restart the server in case it is a stale leader. Its first election may fail because its term is behind.
        try restart(newest)
        for _ in 0..<2 where !cores[newest].isLeader {
            try change(newest) { $0.startElection() }
            try deliverAll()
        }
        guard try change(newest, { $0.append([]) }) != nil else { return false }
        // One round trip for each term in a follower's log, and two to bring the entries and the commit index.
        for _ in 0..<(Self.longestLog + 2) {
            try change(newest) { $0.sendHeartbeats() }
            try deliverAll()
        }
        let log = cores[newest].log
        return cores.allSatisfy { $0.log == log && $0.commitIndex == log.lastIndex }
    }

    private mutating func deliverAll() throws {
        while !messages.isEmpty { try deliver(messages.removeFirst()) }
    }
}
