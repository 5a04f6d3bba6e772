import LabKit

/// One of the three replicas.
public actor Master: MasterPeer {
    struct Saved: Codable {
        var slots: [Slot: SlotState] = [:]
        var view = Frontier()
        /// My undecided writes, by slot number.
        var pending: [Int: Write] = [:]
    }
    enum Goal { case written(RequestID), applied(Frontier) }

    /// The machine that this runs on.
    public nonisolated let node: Node
    private let peers: [Peer]
    private let me: Int
    private let apply: ApplySlot
    private var saved: Saved
    private var partner: Int
    private var decided = Frontier()
    private var applied = Frontier()
    private var safe: Set<RequestID> = []
    private var executed: Set<RequestID> = []
    private var driving: Set<Slot> = []
    private var openSince: [Slot: NodeClock.Instant] = [:]
    private var waiting = Waiting<Goal>()

    /// Creates a server, or restarts one from its disk.
    public init(node: Node, peers: [Peer], me: Int, apply: @escaping ApplySlot) {
        self.node = node
        self.peers = peers
        self.me = me
        self.apply = apply
        saved = node.disk.load(Saved.self) ?? Saved()
        partner = (me + 1) % 3
    }

    /// Runs until the server crashes.
    public func run() async throws {
        node.serve(AcceptSlot.self) { await self.accept($0) }
        node.serve(CommitSlot.self) {
            await self.commit($0.slot, $0.value)
            return CommitSlot.Reply()
        }
        node.serve(AskView.self) { _ in await self.saved.view }
        advance()
        while true {
            try await node.clock.sleep(for: .milliseconds(20))
            for column in Frontier.columns {
                for number in stride(from: decided[column] + 1, through: saved.view[column], by: 1) {
                    let slot = Slot(column: column, number: number)
                    if inspect(slot).isCommitted { continue }
                    let since = openSince[slot] ?? node.clock.now
                    openSince[slot] = since
                    if node.clock.now - since >= .milliseconds(40) { start(slot) }
                }
            }
        }
    }

    /// The state that the tests check.
    public func inspect(_ slot: Slot) -> SlotState { saved.slots[slot] ?? SlotState() }

    private func store(_ state: SlotState, at slot: Slot) {
        saved.slots[slot] = state
        saved.view.insert(slot)
        if let value = state.value { saved.view.formUnion(value.dependencies) }
        node.disk.save(saved)
    }

    /// Returns when the write's position is certain.
    public func write(_ write: Write) async throws {
        propose(write)
        try await wait(for: .written(write.id))
    }

    /// Returns when the store is safe to read.
    public func synchronize() async throws {
        var target = partner
        while true {
            if let view = await peers[target].call(AskView(), timeout: .milliseconds(40)) {
                partner = target
                saved.view.formUnion(view)
                node.disk.save(saved)
                return try await wait(for: .applied(saved.view))
            }
            target = 3 - me - target
            try await node.clock.sleep(for: .milliseconds(1))
        }
    }

    private func reached(_ goal: Goal) -> Bool {
        switch goal {
        case .written(let id): safe.contains(id)
        case .applied(let view): applied.isSuperset(of: view)
        }
    }

    private func wait(for goal: Goal) async throws {
        if reached(goal) { return }
        for await _ in waiting.add(goal) {}
        try Task.checkCancellation()
    }

    private func propose(_ write: Write) {
        let slot = Slot(column: me, number: saved.view[me] + 1)
        saved.view.insert(slot)
        saved.pending[slot.number] = write
        var state = SlotState()
        state.value = SlotValue(write: write, dependencies: saved.view)
        store(state, at: slot)
        start(slot)
    }

    private func start(_ slot: Slot) {
        guard driving.insert(slot).inserted else { return }
        Task { try await self.drive(slot) }
    }

    private func drive(_ slot: Slot) async throws {
        defer { driving.remove(slot) }
        var target = partner
        var floor = 0
        while !inspect(slot).isCommitted {
            var state = inspect(slot)
            let ballot = Ballot(number: max(state.promised.number, floor) + 1, proposer: me + 1)
            state.promised = ballot
            store(state, at: slot)
            let value = state.value ?? SlotValue(write: nil, dependencies: saved.view)
            let request = AcceptSlot(slot: slot, ballot: ballot, value: value, voted: state.voted)
            guard let reply = await peers[target].call(request, timeout: .milliseconds(40)) else {
                target = 3 - me - target
                try await node.clock.sleep(for: .milliseconds(1))
                continue
            }
            partner = target
            switch reply {
            case .committed(let value):
                return commit(slot, value)
            case .refused(let larger):
                floor = larger.number
            case .accepted(let value):
                if inspect(slot).isCommitted { return }
                guard inspect(slot).promised == ballot else { break }
                saved.slots[slot]!.voted = ballot
                commit(slot, value)
                for other in Frontier.columns where other != me {
                    Task { _ = await peers[other].call(CommitSlot(slot: slot, value: value)) }
                }
                return
            }
            try await node.clock.sleep(for: node.random.duration(in: .milliseconds(5) ... .milliseconds(40)))
        }
    }

    private func accept(_ request: AcceptSlot) -> AcceptSlot.Reply {
        var state = inspect(request.slot)
        if state.isCommitted { return .committed(state.value!) }
        if request.ballot < state.promised { return .refused(state.promised) }
        if request.voted > state.voted {
            state.value = request.value
        } else if state.voted == .zero {
            let write = request.value.write ?? state.value?.write
            state.value = SlotValue(write: write, dependencies: request.value.dependencies.union(saved.view))
        }
        state.promised = request.ballot
        state.voted = request.ballot
        store(state, at: request.slot)
        return .accepted(state.value!)
    }

    private func commit(_ slot: Slot, _ value: SlotValue) {
        var state = inspect(slot)
        if state.isCommitted { return }
        state.value = value
        state.isCommitted = true
        openSince[slot] = nil
        if slot.column == me, let mine = saved.pending.removeValue(forKey: slot.number), mine != value.write {
            saved.slots[slot] = state
            saved.view.formUnion(value.dependencies)
            propose(mine)
        }
        store(state, at: slot)
        advance()
    }

    private func advance() {
        for column in Frontier.columns {
            while case let state = inspect(Slot(column: column, number: decided[column] + 1)), state.isCommitted {
                decided[column] += 1
                if let write = state.value?.write { safe.insert(write.id) }
            }
        }
        while let column = Frontier.columns.compactMap({ choose(from: $0) }).first {
            applied[column] += 1
            let slot = Slot(column: column, number: applied[column])
            apply(slot, inspect(slot).value?.write.flatMap { executed.insert($0.id).inserted ? $0 : nil })
        }
        var list = waiting
        list.resume { reached($0) }
        waiting = list
    }

    private func choose(from first: Int) -> Int? {
        var needs: [Int: Int] = [:]
        var stack = [first]
        while let column = stack.popLast() {
            if needs[column] != nil { continue }
            let head = inspect(Slot(column: column, number: applied[column] + 1))
            guard head.isCommitted, let after = head.value?.dependencies else { return nil }
            let others = Frontier.columns.filter { $0 != column && after[$0] > applied[$0] }
            needs[column] = others.count
            stack += others
        }
        return needs.min { ($0.value, $0.key) < ($1.value, $1.key) }?.key
    }
}
