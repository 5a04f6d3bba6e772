import LabKit

/// A replica's voting rules (5B.1 to 5B.7), which need no clock, network or task. This state must be on disk before any
/// message reports it.
///
/// Every slot is an instance of Paxos with three acceptors, of which any two are a quorum. The proposer is one of them,
/// so it needs only one other, and both phases fit in one message. `begin` is the proposer's half of phase 1, `accept`
/// is the other replica's half and its vote, and `finish` is the proposer's vote.
struct Voting: Codable, Sendable {
    /// This replica's index, which is also its column.
    let me: Int
    /// The state of all slots.
    private(set) var columns = Columns()
    /// The clients' writes that are not decided yet, by their slot number in this replica's column.
    private var pending: [Int: Write] = [:]

    /// - Parameter me: this replica's index.
    init(me: Int) {
        self.me = me
    }

    // MARK: - Proposing

    /// Assigns a write to the next slot of this replica's column (5B.1).
    mutating func propose(_ write: Write) -> Slot {
        let slot = Slot(column: me, number: columns.view[me] + 1)
        pending[slot.number] = write
        writeDown(write, at: slot)
        return slot
    }

    /// Records a value without voting for it. It depends on this replica's whole view.
    private mutating func writeDown(_ write: Write?, at slot: Slot) {
        var dependencies = columns.view
        dependencies.insert(slot)
        columns[slot].value = SlotValue(write: write, dependencies: dependencies)
    }

    /// Starts an attempt in a ballot that has never been used (5B.2). An unknown slot is proposed as empty.
    /// - Returns: the request to send to one other replica, or nil if the slot is already decided.
    mutating func begin(_ slot: Slot) -> AcceptSlot? {
        guard !columns[slot].isCommitted else { return nil }
        if columns[slot].value == nil { writeDown(nil, at: slot) }
        columns[slot].promised = Ballot(number: columns[slot].promised.number + 1, proposer: me + 1)
        let state = columns[slot]
        return state.value.map { AcceptSlot(slot: slot, ballot: state.promised, value: $0, voted: state.voted) }
    }

    /// Handles the other replica's vote. If this replica has promised no larger ballot since, it accepts too, which
    /// decides the slot (5B.4).
    /// - Returns: whether this reply decides the slot.
    mutating func finish(_ request: AcceptSlot, _ value: SlotValue) -> Bool {
        guard columns[request.slot].promised == request.ballot, !columns[request.slot].isCommitted else { return false }
        columns[request.slot].voted = request.ballot
        commit(request.slot, value)
        return true
    }

    /// Handles a refusal. Promising the larger ballot too is harmless, and puts the next attempt above it.
    mutating func yield(_ slot: Slot, to ballot: Ballot) {
        columns[slot].promised = max(columns[slot].promised, ballot)
    }

    // MARK: - Accepting

    /// Handles another replica's request (5B.3).
    mutating func accept(_ request: AcceptSlot) -> AcceptSlot.Reply {
        let slot = request.slot
        if let value = columns[slot].value, columns[slot].isCommitted { return .committed(value) }
        guard request.ballot >= columns[slot].promised else { return .refused(columns[slot].promised) }
        let value = choose(request)
        columns[slot].value = value
        columns[slot].promised = request.ballot
        columns[slot].voted = request.ballot
        return .accepted(value)
    }

    /// Chooses the value to accept. The vote with the larger ballot may already be decided, so it must be kept. If
    /// neither replica has voted, no smaller ballot can decide the slot. It then depends on the views that both
    /// replicas had when they first learned of it.
    private mutating func choose(_ request: AcceptSlot) -> SlotValue {
        if columns[request.slot].value == nil { writeDown(request.value.write, at: request.slot) }
        guard let own = columns[request.slot].value else { return request.value }
        if request.voted > columns[request.slot].voted { return request.value }
        if columns[request.slot].voted > .zero { return own }
        return SlotValue(
            write: request.value.write ?? own.write,
            dependencies: own.dependencies.union(request.value.dependencies))
    }

    // MARK: - Learning

    /// Records a decision. If one of this replica's writes has lost the slot, it gets another one (5B.7).
    mutating func commit(_ slot: Slot, _ value: SlotValue) {
        guard !columns[slot].isCommitted else { return }
        columns[slot].value = value
        columns[slot].isCommitted = true
        guard slot.column == me, let write = pending.removeValue(forKey: slot.number), write != value.write else {
            return
        }
        _ = propose(write)
    }

    /// Adds another replica's view to this one.
    mutating func see(_ others: Frontier) { columns.see(others) }
}
