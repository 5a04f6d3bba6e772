import LabKit

/// A replica's voting rules, which need no clock, network or task. Save this state before any message reports it.
///
/// See Sources/Lab5MultiMaster/HANDOUT.md#step-1-decide-a-slot.
struct Voting: Codable, Sendable {
    /// This replica's index, which is also its column.
    let me: Int
    /// The state of all slots.
    private(set) var columns = Columns()
    // Also remember the ballots used so far, and the clients' writes that are not decided yet (5B.2 and 5B.7).

    /// - Parameter me: this replica's index.
    init(me: Int) {
        self.me = me
    }

    /// Assigns a write to the next slot of this replica's column.
    mutating func propose(_ write: Write) -> Slot? {
        nil
    }

    /// Starts an attempt in a ballot that has never been used.
    /// - Returns: the request to send to one other replica, or nil if the slot is already decided.
    mutating func begin(_ slot: Slot) -> AcceptSlot? {
        nil
    }

    /// Handles another replica's request: promises its ballot, chooses the value and accepts it (5B.3).
    mutating func accept(_ request: AcceptSlot) -> AcceptSlot.Reply? {
        nil
    }

    /// Handles the other replica's vote. It counts only if this replica has promised no larger ballot since.
    /// - Returns: whether this reply decides the slot.
    mutating func finish(_ request: AcceptSlot, _ value: SlotValue) -> Bool {
        false
    }

    /// Records a decision. If one of this replica's writes has lost the slot, it needs another one (5B.7).
    mutating func commit(_ slot: Slot, _ value: SlotValue) {}
}
