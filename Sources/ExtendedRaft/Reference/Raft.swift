import LabKit

/// A Raft server: tells `RaftCore` what happens, and does what its rules leave to do.
///
/// Between two `await`s nothing else runs on this actor, and no rule of the core awaits anything. So each rule sees and
/// leaves a consistent state; what an `await` separates must be checked again, and the core does that by comparing the
/// term of a reply's request with its own.
///
/// Three loops live as long as the server: they wait for the election time-out, for commands to replicate, and for
/// entries to apply. A fourth sends heartbeats as long as the server leads. When the machine crashes they are cancelled
/// or woken by an error, calls in flight return nil, and nothing has to be cleaned up.
public actor Raft: RaftPeer {
    /// The machine it runs on.
    public nonisolated let node: Node
    let peers: [Peer]
    private let apply: Apply

    /// Only `step` changes it.
    private var durable: DurableCore
    var core: RaftCore { durable.core }
    /// Who follows whom since when, for reads that leave nothing in the log (Lab 6).
    var reads = ReadState()

    /// When to start an election if nothing is heard until then.
    private var electionDeadline: NodeClock.Instant
    private let submitted = Signal()
    private let committed = Signal()

    /// Creates a server, new or restarted: what it had saved is on its node's disk.
    public init(node: Node, peers: [Peer], me: Int, apply: @escaping Apply) {
        self.node = node
        self.peers = peers
        self.apply = apply
        durable = DurableCore(me: me, peerCount: peers.count, disk: node.disk)
        electionDeadline = node.clock.now.advanced(by: node.random.duration(in: Timing.election))
    }

    // MARK: - RaftPeer

    /// The server's life: answers requests and runs its loops until the machine crashes.
    public func run() async throws {
        node.serve(RequestVote.self) { await self.handle($0) }
        node.serve(AppendEntries.self) { await self.handle($0) }
        node.serve(InstallSnapshot.self) { await self.handle($0) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.runElectionTimer() }
            group.addTask { await self.runReplicator() }
            group.addTask { await self.runApplier() }
            try await group.waitForAll()
        }
    }

    /// Appends a command if this server leads, and wakes the replicator. Returns at once.
    public func start(_ command: [UInt8]) -> Submission {
        guard let index = step({ $0.append(command) }) else {
            return Submission(index: 0, term: core.term, isLeader: false)
        }
        submitted.raise()
        return Submission(index: index, term: core.term, isLeader: true)
    }

    /// Puts the service's state after the entry at `index` in place of all entries up to there.
    public func snapshot(upTo index: Int, state: [UInt8]) {
        step { $0.compact(upTo: index, into: state) }
    }

    /// The current term, and whether this server believes it is the leader.
    public func status() -> (term: Int, isLeader: Bool) {
        (core.term, core.isLeader)
    }

    /// A look inside, which makes failure messages more precise.
    public func inspect() -> RaftState {
        let core = core
        let persistent = core.persistent
        let role: Role =
            switch core.role {
            case .follower: .follower
            case .candidate: .candidate
            case .leader: .leader
            }
        return RaftState(
            role: role, term: persistent.currentTerm, votedFor: persistent.votedFor,
            lastIndex: persistent.log.lastIndex, lastTerm: persistent.log.lastTerm,
            commitIndex: core.commitIndex, snapshotIndex: persistent.log.snapshotIndex)
    }

    /// Where a leader goes on for each peer, for the picture of a run.
    public func nextIndexes() -> [Int]? {
        guard case .leader(let progress) = durable.core.role else { return nil }
        return progress.map { $0.nextIndex }
    }

    /// The term of an entry, for checks.
    public func logTerm(at index: Int) -> Int? {
        index == 0 ? nil : core.log.term(at: index)
    }

    // MARK: - Steps

    /// Tells the core what has happened, and does what it leaves to do: the one way to change this server. When the
    /// rule's effects are seen, all that they depend on is on disk.
    func step<Result>(_ rule: (inout RaftCore) -> Result) -> Result {
        let (result, effects) = durable.step(rule)
        if effects.restartsElectionTimer { restartElectionTimer() }
        if effects.startsHeartbeats { startHeartbeats() }
        if effects.startsApplying { committed.raise() }
        for (request, peer) in effects.requests { Task { await send(request, to: peer) } }
        return result
    }

    private func handle(_ request: RequestVote) -> RequestVote.Reply {
        isBoundByLease ? RequestVote.Reply(term: core.term, voteGranted: false) : step { $0.answer(request) }
    }
    private func handle(_ request: AppendEntries) -> AppendEntries.Reply {
        didHear(request.leaderID, inTerm: request.term)
        return step { $0.answer(request) }
    }
    private func handle(_ request: InstallSnapshot) -> InstallSnapshot.Reply {
        didHear(request.leaderID, inTerm: request.term)
        return step { $0.answer(request) }
    }

    /// Sends a request, and tells the core what comes back: nothing if the request or its reply got lost.
    private func send(_ request: Request, to peer: Int) async {
        switch request {
        case .vote(let request):
            guard let reply = await peers[peer].call(request) else { return }
            step { $0.receive(reply, to: request, from: peer) }
        case .entries(let request, let number):
            let time = node.clock.now
            let reply = await peers[peer].call(request)
            step { $0.receive(reply, to: request, number: number, from: peer) }
            if reply?.term == request.term { didFollow(peer, inTerm: request.term, sentAt: time) }
        case .snapshot(let request, let number):
            let reply = await peers[peer].call(request)
            step { $0.receive(reply, to: request, number: number, from: peer) }
        }
    }

    // MARK: - What happens in time

    private func runElectionTimer() async throws {
        while true {
            try await node.clock.sleep(until: electionDeadline)
            // The deadline may have moved while we slept. One that moved closer is met late, but within the range.
            if node.clock.now >= electionDeadline { startElection() }
        }
    }

    private func restartElectionTimer() {
        electionDeadline = node.clock.now.advanced(by: node.random.duration(in: Timing.election))
    }

    /// The election time-out is over, or the leader wishes it so (Lab 6).
    func startElection() {
        guard core.mayBeCandidate else { return restartElectionTimer() }
        restartElectionTimer()
        if !core.isLeader { node.log("starts an election for term \(core.term + 1)") }
        step { $0.startElection() }
    }

    /// Sends heartbeats as long as this server leads the term.
    private func startHeartbeats() {
        let term = core.term
        node.log("leads term \(term)")
        Task {
            while core.isLeader, core.term == term {
                step { $0.sendHeartbeats() }
                try await node.clock.sleep(for: Timing.heartbeat)
            }
        }
    }

    /// Replicates what clients submit. `start` doesn't send by itself: commands that are submitted in a row travel
    /// together when this task's turn comes, in the same instant.
    private func runReplicator() async {
        for await _ in submitted.raised { step { $0.replicate() } }
    }

    /// Hands committed entries to the service, one after the other: the only place that does. What a snapshot has
    /// replaced when the server starts comes first, as that snapshot.
    private func runApplier() async {
        committed.raise()
        for await _ in committed.raised {
            while let message = step({ $0.nextToApply() }) { await apply(message) }
        }
    }
}
