import LabKit

/// A replica's state for all slots. This type only stores the state; `Voting` decides how it changes.
struct Columns: Codable, Sendable {
    // Store a `SlotState` for each slot here. The tests inspect it.

    /// The replica's view: every slot that it knows of, and every slot that those depend on.
    private(set) var view = Frontier()

    /// The replica's state for a slot.
    subscript(slot: Slot) -> SlotState { SlotState() }

    /// The slots in the view that are not known to be decided, including holes.
    var open: [Slot] { [] }
}
