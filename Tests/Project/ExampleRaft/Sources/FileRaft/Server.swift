import LabKit

/// A server of a replicated store: Raft with snapshots, reads by ReadIndex, and a writer in the background.
actor Server: LabActor {
    enum Role { case follower, candidate, leader }

    /// What a leader knows of another server, or of its own files.
    struct Progress {
        var next: Int
        var match: Int = 0
        /// The latest round of heartbeats that the server has answered.
        var round: Int = 0
    }

    private static let entriesPerSnapshot: Int = 12

    nonisolated let node: Node
    let peers: [Peer]
    let me: Int
    private let storage: Storage

    var ballot: HardState = HardState() { didSet { if ballot != oldValue { didChange() } } }
    var log: Log = Log() { didSet { didChange() } }
    var role: Role = .follower
    var progress: [Progress] = []
    var round: Int = 0
    var electionDeadline: NodeClock.Instant
    private(set) var commitIndex: Int = 0
    private(set) var store: Store = Store()
    private(set) var isRecovered: Bool = false
    /// How often this incarnation has overwritten entries, and installed a leader's snapshot.
    var counts: (truncations: Int, snapshots: Int) = (0, 0)

    /// How many changes the ballot and the log have had, and how many of them are durable.
    private var changes: Int = 0
    private var durableChanges: Int = 0
    private var waiters: [(isDue: () -> Bool, continuation: CheckedContinuation<Void, Never>)] = []
    private var isStopped: Bool = false

    init(node: Node, peers: [Peer], me: Int) {
        self.node = node
        self.peers = peers
        self.me = me
        storage = Storage(in: node.files)
        electionDeadline = node.clock.now
    }

    var term: Int { ballot.term }
    var quorum: Int { peers.count / 2 + 1 }

    func run() async throws {
        defer {
            isStopped = true
            notify()
        }
        (ballot, log) = try await storage.recover()
        (commitIndex, store, isRecovered) = (log.snapshot.index, log.snapshot.store, true)
        node.serve(RequestVote.self) { try? await self.handle($0) }
        node.serve(AppendEntries.self) { try? await self.handle($0) }
        node.serve(InstallSnapshot.self) { try? await self.handle($0) }
        node.serve(Write.self) { try? await self.handle($0) }
        node.serve(Read.self) { try? await self.handle($0) }
        Task { await writeChanges() }
        resetElectionTimer()
        while true {
            try await node.clock.sleep(until: electionDeadline)
            if role == .leader {
                resetElectionTimer()
            } else if node.clock.now >= electionDeadline {
                startElection()
            }
        }
    }

    // MARK: - Waiting

    /// Waits for a condition, which `notify` checks. Other tasks can make it false again before the caller continues.
    func wait(until isDue: @escaping () -> Bool) async throws {
        if !isStopped, !isDue() { await withCheckedContinuation { waiters.append((isDue, $0)) } }
        if isStopped { throw CancellationError() }
    }

    func notify() {
        let all: [(isDue: () -> Bool, continuation: CheckedContinuation<Void, Never>)] = waiters
        waiters = []
        for waiter in all {
            if isStopped || waiter.isDue() { waiter.continuation.resume() } else { waiters.append(waiter) }
        }
    }

    // MARK: - Saving

    /// Returns when all earlier changes are durable.
    func flush() async throws {
        let wanted: Int = changes
        try await wait { self.durableChanges >= wanted }
    }

    private func didChange() {
        changes += 1
        notify()
    }

    private func writeChanges() async {
        do {
            while true {
                try await wait { self.durableChanges < self.changes }
                let (covered, ballot, log): (Int, HardState, Log) = (changes, ballot, log)
                try await storage.save(ballot, log)
                durableChanges = covered
                if leads(ballot.term) {
                    progress[me].match = log.lastIndex
                    advanceCommitIndex()
                }
                notify()
            }
        } catch {
            // Another sync would succeed without saving the bytes. After a crash, this call does nothing.
            node.stop("it cannot save its state")
        }
    }

    // MARK: - The state machine

    func commit(upTo index: Int) {
        guard index > commitIndex else { return }
        for next in (commitIndex + 1)...index { if let command = log[next].command { store.apply(command) } }
        commitIndex = index
        notify()
    }

    /// Call it before the log grows, so that the latest entries stay available for a while.
    func compactIfDue() {
        guard commitIndex - log.snapshot.index >= Self.entriesPerSnapshot else { return }
        log.install(Snapshot(index: commitIndex, term: log[commitIndex].term, store: store))
    }

    func install(_ snapshot: Snapshot) {
        guard snapshot.index > commitIndex else { return }
        node.log("installs a snapshot up to \(snapshot.index)")
        counts.snapshots += 1
        (commitIndex, store) = (snapshot.index, snapshot.store)
        log.install(snapshot)
    }

    // MARK: - Clients

    private func handle(_ write: Write) async throws -> Write.Reply {
        guard role == .leader else { return Write.Reply(isDone: false) }
        let (term, command): (Int, Append) = (term, write.command)
        let isDone: () -> Bool = { self.store.sequences[command.client, default: 0] >= command.sequence }
        compactIfDue()
        if !isDone() { log.entries.append(Entry(term: term, command: command)) }
        try await wait { isDone() || !self.leads(term) }
        return Write.Reply(isDone: isDone())
    }

    private func handle(_ read: Read) async throws -> Read.Reply {
        let term: Int = term
        // Only an entry of its own term tells a leader what is committed.
        try await wait { self.log.term(at: self.commitIndex) == term || !self.leads(term) }
        guard leads(term) else { return Read.Reply(value: nil) }
        let round: Int = beginRound()
        try await wait { !self.leads(term) || self.progress.count { $0.round >= round } >= self.quorum }
        return Read.Reply(value: leads(term) ? store.values[read.key, default: ""] : nil)
    }
}
