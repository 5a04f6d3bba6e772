import Lab2Raft
import Lab7Membership
import LabKit

/// A server of the key/value store. Raft orders commands, the witness records commands that are not yet ordered, and
/// the store executes committed commands.
///
/// Raft, `MemberServer` and this actor are on the same node, so only one of them runs at a time. A call to Raft without
/// `await` is atomic with the code around it. The leader therefore checks commands for conflicts in log order.
public actor CurpServer: CurpPeer {
    /// The machine that this server runs on.
    public nonisolated let node: Node
    let peers: [Peer]
    let me: Int
    let member: MemberServer
    private let maxRaftState: Int?
    private let committed: AsyncStream<ApplyMessage>
    private var coder: Coder = Coder()

    private var store = Store()
    private var lastApplied = 0
    /// Modify it only through `changeWitness`.
    private(set) var witness: Witness
    /// Nil if this server is not the leader.
    var leadership: Leadership?
    private var goal: (term: Int, members: [Int])?

    /// Creates a new server, or restarts one. Raft restores the log, and the witness is loaded from disk.
    public init(node: Node, peers: [Peer], me: Int, members: [Int], maxRaftState: Int?) {
        self.node = node
        self.peers = peers
        self.me = me
        self.maxRaftState = maxRaftState
        let (committed, inbox) = AsyncStream.makeStream(of: ApplyMessage.self)
        self.committed = committed
        member = MemberServer(
            node: node, peers: peers, me: me, first: Membership(voters: .majority(members)),
            apply: { inbox.yield($0) })
        witness = node.disk.load(serviceState: Witness.self) ?? Witness(members: members)
    }

    /// This server's Raft instance.
    public nonisolated var raft: Raft { member.raft }

    /// Serves RPCs and executes committed entries until the server crashes.
    public func run() async throws {
        node.serve(Propose.self) { await self.answer($0) }
        node.serve(Record.self) { await self.answer($0) }
        node.serve(Sync.self) { await self.answer($0) }
        node.serve(Collect.self) { await self.answer($0) }
        node.serve(ReportOrphan.self) { await self.answer($0) }
        node.serve(ReadRequest.self) { await self.answer($0) }
        node.serve(TermRequest.self) { _ in TermRequest.Reply(term: await self.raft.status().term) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.member.run() }
            group.addTask { await self.execute() }
            group.addTask { try await self.watchLeadership() }
            group.addTask { try await self.reportOrphans() }
            group.addTask { try await self.coder.waitForFailure() }
            // Unlike `waitForAll()`, this loop throws as soon as one task does.
            for try await _ in group {}
        }
    }

    // MARK: - Clients

    private func answer(_ request: Propose) async -> Propose.Reply {
        let command = request.command
        if case .executed(let result) = store.outcome(of: command.id) { return .executed(result: result ?? "") }
        guard isOpen, request.view == witness.view, submit(command) else { return .refused(standing) }
        // A duplicate request gets the same reply as the original.
        if let result = leadership?.result(of: command.id) { return .accepted(result: result) }
        return await whenExecuted(command.id).map { .executed(result: $0) } ?? .refused(standing)
    }

    private func answer(_ request: Sync) async -> Sync.Reply {
        if case .executed(let result) = store.outcome(of: request.id) { return .executed(result: result ?? "") }
        return await whenExecuted(request.id).map { .executed(result: $0) } ?? .refused(standing)
    }

    private func answer(_ request: Record) -> Record.Reply {
        guard request.view == witness.view else { return .refused(standing) }
        if store.outcome(of: request.command.id) != .unknown { return .accepted }
        return switch changeWitness({ $0.record(request.command, in: request.view) }) {
        case .accepted: .accepted
        case .conflict: .conflict
        case .closed: .refused(standing)
        }
    }

    /// Answers a get without a log entry. The clerk confirms that this server is still the leader.
    private func answer(_ request: ReadRequest) async -> ReadRequest.Reply {
        let refusal = ReadRequest.Reply(term: nil, value: "")
        guard isOpen, hasFastPath, request.view == witness.view, let term = leadership?.term else { return refusal }
        if let write = leadership?.lastWrite(to: request.key), await whenExecuted(write) == nil { return refusal }
        return ReadRequest.Reply(term: term, value: store.values[request.key] ?? "")
    }

    private func whenExecuted(_ id: CommandID) async -> String? {
        guard let results = leadership?.whenExecuted(id) else { return nil }
        for await result in results { return result }
        return nil
    }

    /// The view, members and leader that this server reports in a refusal.
    private var standing: Standing {
        // If your Raft tracks the current leader (Lab 6A), name it here so that clerks find it sooner.
        Standing(view: witness.view, members: witness.members, leader: raft.assumeIsolated { $0.leader })
    }

    // MARK: - The leader

    /// Whether this server is the leader and has executed its own marker. Its store then reflects every command that
    /// was completed in an earlier view.
    var isOpen: Bool { leadership?.view == witness.view }

    /// Whether commands may complete in one round trip. During a membership change, the superquorum is undefined.
    private var hasFastPath: Bool {
        guard let entry = membership(), case .majority = entry.membership.voters else { return false }
        return entry.index == witness.view.membership
    }

    /// Appends a command unless it is already pending, and computes its early result if it has no conflict.
    /// - Returns: false if this server is no longer the leader.
    func submit(_ command: CurpCommand) -> Bool {
        guard let leadership else { return false }
        if leadership.contains(command.id) { return true }
        let hasConflict = leadership.hasConflict(with: command)
        guard append(.command(command)) else { return false }
        let view = witness.view
        let isOnRecord = !hasConflict && hasFastPath && changeWitness { $0.record(command, in: view) } == .accepted
        self.leadership?.add(command, result: isOnRecord ? store.result(of: command) : nil)
        return true
    }

    /// Appends an entry to the log.
    /// - Returns: whether this server is still the leader of the term in `leadership`.
    func append(_ entry: Entry) -> Bool {
        guard let leadership, raft.assumeIsolated({ $0.status() }) == (leadership.term, true),
            let bytes = coder.encode(entry)
        else { return false }
        return raft.assumeIsolated { $0.start(bytes) }.isLeader
    }

    // MARK: - The log

    private func execute() async {
        for await message in committed {
            switch message {
            case .command(let index, _, let bytes):
                lastApplied = index
                // Raft's own entries are empty.
                if !bytes.isEmpty, let entry = coder.decode(Entry.self, from: bytes, at: index) { execute(entry) }
                await takeSnapshotIfDue()
            case .snapshot(let index, _, let bytes):
                install(bytes, upTo: index)
            }
        }
    }

    private func execute(_ entry: Entry) {
        switch entry {
        case .command(let command):
            let result = store.execute(command)
            witness.forget(command.id)
            leadership?.didExecute(command.id, result: result)
        // 8A: Followers keep the command on record until they learn that it is committed. That happens with the next
        // heartbeat, unless you make Raft notify them sooner, which is optional.
        case .marker(let view, let members):
            (store.view, store.members) = (view, members)
            changeWitness { $0.open(view, members: members) }
        }
    }

    private func takeSnapshotIfDue() async {
        guard let maxRaftState, node.disk.raftState.count >= maxRaftState else { return }
        guard let bytes = coder.encode(store) else { return }
        await raft.snapshot(upTo: lastApplied, state: bytes)
    }

    private func install(_ bytes: [UInt8], upTo index: Int) {
        guard index > lastApplied, let restored = coder.decode(Store.self, from: bytes, at: index) else { return }
        store = restored
        lastApplied = index
        changeWitness { witness in
            witness.open(restored.view, members: restored.members)
            for command in witness.commands where restored.outcome(of: command.id) != .unknown {
                witness.forget(command.id)
            }
        }
    }

    // MARK: - The witness

    /// Modifies the witness and saves it to disk before any reply is sent.
    @discardableResult
    func changeWitness<Result>(_ body: (inout Witness) -> Result) -> Result {
        let result = body(&witness)
        node.disk.save(serviceState: witness)
        return result
    }

    // MARK: - Members (Lab 7)

    /// The membership that this server currently uses.
    public func membership() -> MembershipEntry? { member.assumeIsolated { $0.membership() } }

    /// Moves the cluster to the given members.
    public func change(to members: [Int]) {
        let (term, leads) = raft.assumeIsolated { $0.status() }
        if leads { goal = (term, members) }
        pursueGoal()
    }

    func pursueGoal() {
        guard let (term, members) = goal, isOpen, leadership?.term == term else { return }
        goal = nil
        member.assumeIsolated { $0.change(to: Membership(voters: .majority(members))) }
    }

    // MARK: - Checks

    /// The state that the graders check.
    public func inspect() -> CurpState {
        CurpState(
            view: witness.view, frozenFor: witness.frozenFor, commands: witness.commands, lastApplied: lastApplied,
            remembered: store.resultCount + (leadership?.pendingCount ?? 0))
    }

    /// Whether this server has executed a command, and with which result.
    public func outcome(of id: CommandID) -> CommandOutcome { store.outcome(of: id) }

    /// The keys and values after the last executed entry.
    public func values() -> [String: String] { store.values }
}
