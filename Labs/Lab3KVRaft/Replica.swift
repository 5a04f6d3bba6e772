import Lab2Raft
import LabKit

/// One server of a replicated service: a Raft instance, and the state machine that executes the committed commands.
public actor Replica<Machine: StateMachine>: LabActor {
    /// The machine that this server runs on.
    public nonisolated let node: Node
    /// The replica's Raft instance.
    public nonisolated let raft: Raft
    private let committed: AsyncStream<ApplyMessage>
    private var coder: Coder = Coder()
    private var maxRaftState: Int?

    /// The state of the service after the commands that this server has executed. Other servers may be ahead.
    public private(set) var machine: Machine
    private var waiting = WaitingRequests<Machine.Response>()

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

    /// Changes the size of Raft's state at which to take a snapshot.
    func setMaxRaftState(_ bytes: Int) { maxRaftState = bytes }

    /// Runs Raft and executes the committed commands until the machine crashes.
    public func run() async throws {
        // 3A: Add a task that fails the waiting requests when this server stops being the leader.
        // Sources/Lab3KVRaft/HANDOUT.md#step-4-handle-leader-changes
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.raft.run() }
            group.addTask { await self.runMachine() }
            group.addTask { try await self.coder.waitForFailure() }
            // Unlike `waitForAll()`, this loop throws as soon as one task does.
            for try await _ in group {}
        }
    }

    /// Submits a command to Raft and waits until this server has executed it.
    /// - Returns: the command's result, or `notLeader` if this server is not the leader or loses its leadership while
    ///   the command waits. After `notLeader`, the command may or may not be executed later.
    public func execute(_ command: Machine.Command) async -> ServerReply<Machine.Response> {
        node.log("begin here (Lab 3A): execute() hands nothing to Raft yet")
        // 3A: Submit the command to Raft, and wait until it has been executed.
        // Sources/Lab3KVRaft/HANDOUT.md#step-1-execute-commands-through-the-log
        return .notLeader
    }

    private func runMachine() async {
        for await message in committed {
            // 3A: Execute each command, and answer the request that waits for it (3A.5, 3A.11).
            // Decode it with `coder`, which stops the server if that fails. Skip empty entries, which are Raft's own.
            // 3B: Take and install snapshots.
            // Sources/Lab3KVRaft/HANDOUT.md#step-7-add-snapshots-to-the-service
            _ = message
        }
    }
}
