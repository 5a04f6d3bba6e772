import Lab2Raft
import LabKit

/// Runs a state machine on Raft.
public actor Replica<Machine: StateMachine>: LabActor {
    /// The machine that this runs on.
    public nonisolated let node: Node
    /// This server's Raft.
    public nonisolated let raft: Raft
    private let committed: AsyncStream<ApplyMessage>
    private var coder: Coder = Coder()
    private var maxRaftState: Int?

    /// The replicated state.
    public private(set) var machine: Machine
    private var waiting = WaitingRequests<Machine.Response>()

    /// Creates a server, or restarts one from its disk.
    public init(_ machine: Machine, node: Node, peers: [Peer], me: Int, maxRaftState: Int?) {
        self.node = node
        self.maxRaftState = maxRaftState
        self.machine = machine
        let (committed, inbox) = AsyncStream.makeStream(of: ApplyMessage.self)
        self.committed = committed
        raft = Raft(node: node, peers: peers, me: me, apply: { inbox.yield($0) })
    }

    /// The number of requests that wait for the log.
    public var waitingRequests: Int { waiting.count }

    func setMaxRaftState(_ bytes: Int) { maxRaftState = bytes }

    /// Runs until the server crashes.
    public func run() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.raft.run() }
            group.addTask { await self.runMachine() }
            group.addTask { try await self.watchLeadership() }
            group.addTask { try await self.coder.waitForFailure() }
            for try await _ in group {}
        }
    }

    /// Commits a command, and returns its result.
    public func execute(_ command: Machine.Command) async -> ServerReply<Machine.Response> {
        guard let bytes = coder.encode(command), let stream = submit(bytes) else { return .notLeader }
        for await response in stream { return .done(response) }
        return .notLeader
    }

    private func submit(_ bytes: [UInt8]) -> AsyncStream<Machine.Response>? {
        let outcome = raft.assumeIsolated { $0.start(bytes) }
        return outcome.isLeader ? waiting.add(index: outcome.index, term: outcome.term) : nil
    }

    private func watchLeadership() async throws {
        while true {
            try await node.clock.sleep(for: .milliseconds(100))
            guard waiting.count > 0 else { continue }
            let status = await raft.status()
            waiting.fail { _, term in !status.isLeader || term != status.term }
        }
    }

    private func runMachine() async {
        for await message in committed {
            switch message {
            case .command(let index, let term, let bytes):
                guard !bytes.isEmpty, let command = coder.decode(Machine.Command.self, from: bytes, at: index) else {
                    continue
                }
                waiting.answer(index: index, term: term, with: machine.apply(command))
                if let maxRaftState, node.disk.raftState.count >= maxRaftState, let state = coder.encode(machine) {
                    await raft.snapshot(upTo: index, state: state)
                }
            case .snapshot(let index, _, let bytes):
                guard let restored = coder.decode(Machine.self, from: bytes, at: index) else { continue }
                machine = restored
                waiting.fail { waitingAt, _ in waitingAt <= index }
            }
        }
    }
}
