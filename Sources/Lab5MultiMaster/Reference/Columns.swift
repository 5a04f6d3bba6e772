import LabKit

/// A replica's state for all slots. This type only stores the state; `Voting` decides how it changes.
struct Columns: Codable, Sendable {
    private var columns: [[SlotState]] = Frontier.columns.map { _ in [] }
    /// The replica's view: every slot that it knows of, and every slot that those depend on. Without the indirect
    /// dependencies, a write could be applied before one that had already returned.
    private(set) var view = Frontier()
    /// In each column, the decided slots before the first undecided one.
    private(set) var committed = Frontier()

    /// The replica's state for a slot. Setting it adds the slot and its dependencies to the view for good.
    subscript(slot: Slot) -> SlotState {
        get {
            let column = columns[slot.column]
            return slot.number <= column.count ? column[slot.number - 1] : SlotState()
        }
        set {
            let missing = slot.number - columns[slot.column].count
            if missing > 0 { columns[slot.column] += Array(repeating: SlotState(), count: missing) }
            columns[slot.column][slot.number - 1] = newValue
            view.insert(slot)
            if let value = newValue.value { view.formUnion(value.dependencies) }
            while self[next(of: slot.column)].isCommitted { committed[slot.column] += 1 }
        }
    }

    /// Adds another replica's view to this one.
    mutating func see(_ others: Frontier) { view.formUnion(others) }

    /// The slots in the view that are not known to be decided, including holes.
    var open: [Slot] {
        Frontier.columns.flatMap { column in
            (committed[column] + 1..<view[column] + 1).map { Slot(column: column, number: $0) }
                .filter { !self[$0].isCommitted }
        }
    }

    private func next(of column: Int) -> Slot { Slot(column: column, number: committed[column] + 1) }
}
