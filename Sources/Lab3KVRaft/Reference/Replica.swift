import Lab2Raft
import LabKit

/// One server of a replicated service: a Raft instance, and the state machine that executes the committed commands.
///
/// Each request becomes a log entry. Once the entry is committed, every replica executes it, and the replica that
/// received the request replies. Commands change the state machine only in `apply`, in log order, and every reply is a
/// result computed there.
public actor Replica<Machine: StateMachine>: LabActor {
    /// How often a server with waiting requests checks that it is still the leader.
    private static var leadershipCheck: Duration { .milliseconds(100) }

    /// The machine that this server runs on.
    public nonisolated let node: Node
    /// The replica's Raft instance.
    public nonisolated let raft: Raft
    private let committed: AsyncStream<ApplyMessage>
    private var coder: Coder = Coder()
    private var maxRaftState: Int?

    /// The state of the service after the commands that this server has executed. Other servers may be ahead.
    public private(set) var machine: Machine
    private var lastApplied = 0
    private var waiting = WaitingRequests<Machine.Response>()
    /// Wakes `watchLeadership` when a request starts to wait. Signals that arrive before it wakes are merged.
    private let watch = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    /// Creates a replica. After a restart, Raft delivers the saved state as a snapshot followed by commands.
    /// - Parameters:
    ///   - machine: the service in its initial state.
    ///   - node: the machine that this server runs on.
    ///   - peers: all servers of the group; `peers[me]` is this server.
    ///   - me: this server's index in `peers`.
    ///   - maxRaftState: the size of Raft's state, in bytes, at which to take a snapshot; nil disables snapshots.
    public init(_ machine: Machine, node: Node, peers: [Peer], me: Int, maxRaftState: Int?) {
        self.node = node
        self.maxRaftState = maxRaftState
        self.machine = machine
        // The stream buffers committed entries, so Raft never waits for the service and the two cannot deadlock.
        let (committed, inbox) = AsyncStream.makeStream(of: ApplyMessage.self)
        self.committed = committed
        raft = Raft(node: node, peers: peers, me: me, apply: { inbox.yield($0) })
    }

    /// The number of commands that are waiting for a result.
    public var waitingRequests: Int { waiting.count }

    /// Runs Raft, executes the committed commands, and fails the waiting requests when leadership is lost.
    public func run() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.raft.run() }
            group.addTask { await self.runMachine() }
            group.addTask { try await self.watchLeadership() }
            group.addTask { try await self.coder.waitForFailure() }
            // Unlike `waitForAll()`, this loop throws as soon as one task does.
            for try await _ in group {}
        }
    }

    // MARK: - Commands

    /// Submits a command to Raft and waits until this server has executed it.
    /// - Returns: the command's result, or `notLeader` if this server is not the leader or loses its leadership while
    ///   the command waits. After `notLeader`, the command may or may not be executed later.
    public func execute(_ command: Machine.Command) async -> ServerReply<Machine.Response> {
        // This shortcut only keeps duplicates out of the log. The check in `apply` is the one that matters, because the
        // first copy may be in the log without having been executed.
        if let response = machine.earlierResponse(to: command) { return .done(response) }
        guard let bytes = coder.encode(command) else { return .notLeader }
        let submission = await raft.start(bytes)
        guard submission.isLeader else { return .notLeader }
        // In a cluster of one server, the command may have been executed before `start` returned.
        if submission.index <= lastApplied {
            return machine.earlierResponse(to: command).map { .done($0) } ?? .notLeader
        }
        let answers = waiting.add(index: submission.index, term: submission.term)
        watch.continuation.yield()
        for await response in answers { return .done(response) }
        return .notLeader
    }

    private func runMachine() async {
        for await message in committed {
            switch message {
            case .command(let index, let term, let bytes):
                apply(bytes, index: index, term: term)
                await takeSnapshotIfDue()
            case .snapshot(let index, _, let bytes):
                install(bytes, upTo: index)
            }
        }
    }

    private func apply(_ bytes: [UInt8], index: Int, term: Int) {
        lastApplied = index
        // An empty entry is Raft's own, such as the one that a new leader may append (section 8).
        guard !bytes.isEmpty else { return }
        guard let command = coder.decode(Machine.Command.self, from: bytes, at: index) else { return }
        waiting.resolve(index: index, term: term, with: machine.apply(command))
    }

    // MARK: - Snapshots

    /// Changes the size of Raft's state at which to take a snapshot.
    func setMaxRaftState(_ bytes: Int) { maxRaftState = bytes }

    private func takeSnapshotIfDue() async {
        guard let maxRaftState, node.disk.raftState.count >= maxRaftState else { return }
        guard let bytes = coder.encode(machine) else { return }
        await raft.snapshot(upTo: lastApplied, state: bytes)
    }

    private func install(_ bytes: [UInt8], upTo index: Int) {
        guard index > lastApplied, let restored = coder.decode(Machine.self, from: bytes, at: index) else { return }
        machine = restored
        lastApplied = index
        // The snapshot does not show which commands were executed at these indexes, so their clerks must retry.
        waiting.giveUp { waitingIndex, _ in waitingIndex <= index }
    }

    // MARK: - Leadership

    /// Fails the waiting requests of a deposed leader, so that their clerks try another server. Without this, a request
    /// would wait forever if nothing were executed at its index. The task sleeps while no request is waiting.
    private func watchLeadership() async throws {
        for await _ in watch.stream {
            while waiting.count > 0 {
                try await node.clock.sleep(for: Self.leadershipCheck)
                let (term, isLeader) = await raft.status()
                waiting.giveUp { _, waitingTerm in !isLeader || waitingTerm != term }
            }
        }
    }
}
