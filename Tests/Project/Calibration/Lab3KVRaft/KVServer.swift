import Lab2Raft
import LabKit

/// A plain key/value server with the structure of MIT's skeleton: handlers submit commands, and one loop executes them.
///
/// It is correct unless a `Habit` is switched on.
public actor KVServer: KeyValueServer {
    private struct Snapshot: Codable {
        let store: [String: String]
        let lastSequence: [UInt64: Int]
    }

    /// A handler that waits for its command. It is found by client and sequence number, because another leader may
    /// put a different command at the index that `start` named.
    private final class Waiter {
        let command: Command
        var reply: Command.Reply?
        var continuation: CheckedContinuation<Void, Never>?

        init(for command: Command) { self.command = command }

        func finish(with reply: Command.Reply) {
            guard self.reply == nil else { return }
            self.reply = reply
            continuation?.resume()
        }
    }

    /// The machine that this server runs on.
    public nonisolated let node: Node
    /// The Raft server inside.
    public nonisolated let raft: Raft
    private let maxRaftState: Int?
    private let applied: AsyncStream<ApplyMessage>
    /// A leader that is cut off never learns what became of a command, so handlers give up after this long.
    private let patience: Duration = .milliseconds(600)

    private var store: [String: String] = [:]
    /// The duplicate table: the number of each client's last write.
    private var lastSequence: [UInt64: Int] = [:]
    private var waiters: [Waiter] = []

    /// Creates a server and its Raft.
    public init(node: Node, peers: [Peer], me: Int, maxRaftState: Int?) {
        self.node = node
        self.maxRaftState = maxRaftState
        let (stream, continuation) = AsyncStream.makeStream(of: ApplyMessage.self)
        applied = stream
        raft = Raft(node: node, peers: peers, me: me) { continuation.yield($0) }
    }

    /// Answers clerks, and runs Raft and the applier until the machine crashes.
    public func run() async throws {
        if Habit.readsSnapshotFromDisk.isOn { try restore(from: node.disk.snapshot) }
        node.serve(Command.self) { try? await self.handle($0) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.raft.run() }
            group.addTask { try await self.applier() }
            for try await _ in group {}
        }
    }

    /// How much the server remembers.
    public func inspect() -> KeyValueServerState {
        KeyValueServerState(duplicateTableEntries: lastSequence.count, waitingRequests: waiters.count)
    }

    // MARK: - Requests

    private func handle(_ command: Command) async throws -> Command.Reply {
        if command.kind == .get && Habit.localGets.isOn {
            guard await raft.status().isLeader else { return Command.Reply(isDone: false) }
            return Command.Reply(isDone: true, value: store[command.key] ?? "")
        }
        // Registered first, because the command may be executed before `start` has returned.
        let waiter = Waiter(for: command)
        waiters.append(waiter)
        defer { waiters.removeAll { $0 === waiter } }
        guard try await raft.start(WireEncoder().encode(command)).isLeader else { return Command.Reply(isDone: false) }
        if Habit.pollsForResult.isOn { try await poll(waiter) } else { await wait(for: waiter) }
        return waiter.reply ?? Command.Reply(isDone: false)
    }

    private func wait(for waiter: Waiter) async {
        guard waiter.reply == nil else { return }
        let timer = Task {
            try? await node.clock.sleep(for: patience)
            waiter.finish(with: Command.Reply(isDone: false))
        }
        await withCheckedContinuation { waiter.continuation = $0 }
        timer.cancel()
    }

    private func poll(_ waiter: Waiter) async throws {
        let deadline = node.clock.now + patience
        while waiter.reply == nil && node.clock.now < deadline {
            try await node.clock.sleep(for: .milliseconds(10))
        }
    }

    // MARK: - The state machine

    private func applier() async throws {
        for await message in applied {
            switch message {
            case .snapshot(_, _, let bytes):
                try restore(from: bytes)
            case .command(let index, _, let bytes):
                let command = try WireDecoder().decode(Command.self, from: bytes)
                let reply = Command.Reply(isDone: true, value: execute(command))
                for waiter in waiters
                where waiter.command.clientID == command.clientID && waiter.command.sequence == command.sequence {
                    waiter.finish(with: reply)
                }
                if let maxRaftState, node.disk.raftState.count >= maxRaftState {
                    try await raft.snapshot(upTo: index, state: encodeSnapshot())
                }
            }
        }
    }

    private func execute(_ command: Command) -> String {
        if command.kind == .get { return store[command.key] ?? "" }
        if !Habit.noDuplicateDetection.isOn {
            guard command.sequence > lastSequence[command.clientID] ?? 0 else { return "" }
            lastSequence[command.clientID] = command.sequence
        }
        if command.kind == .put {
            store[command.key] = command.value
        } else {
            store[command.key, default: ""] += command.value
        }
        return ""
    }

    private func encodeSnapshot() throws -> [UInt8] {
        try WireEncoder().encode(
            Snapshot(store: store, lastSequence: Habit.duplicatesNotInSnapshot.isOn ? [:] : lastSequence))
    }

    private func restore(from bytes: [UInt8]) throws {
        guard !bytes.isEmpty else { return }
        let snapshot = try WireDecoder().decode(Snapshot.self, from: bytes)
        store = snapshot.store
        if !Habit.duplicatesNotInSnapshot.isOn { lastSequence = snapshot.lastSequence }
    }
}
