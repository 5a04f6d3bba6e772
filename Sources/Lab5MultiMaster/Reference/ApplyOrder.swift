import LabKit

/// Selects the next slot to apply (5B.17). All replicas compute the same order from their own state, because of any two
/// decided slots at least one depends on the other.
struct ApplyOrder {
    /// The slots that have been applied.
    private(set) var applied = Frontier()

    /// Returns the next slot to apply, and records it as applied.
    /// - Returns: nil if no slot can be applied until more slots are decided.
    mutating func next(in columns: Columns) -> Slot? {
        for column in Frontier.columns {
            guard let slot = first(from: column, in: columns) else { continue }
            applied.insert(slot)
            return slot
        }
        return nil
    }

    /// Visits the head of a column, the heads that it depends on, and so on. Returns the one that depends on the fewest
    /// columns.
    /// - Returns: nil if one of these heads is undecided, because its dependencies are then unknown.
    private func first(from start: Int, in columns: Columns) -> Slot? {
        var found: [(needs: Int, column: Int)] = []
        var waiting = [start]
        while let column = waiting.popLast() {
            let state = columns[head(of: column)]
            guard state.isCommitted, let value = state.value else { return nil }
            let needs = Frontier.columns.filter { $0 != column && value.dependencies[$0] > applied[$0] }
            found.append((needs.count, column))
            waiting += needs.filter { need in !waiting.contains(need) && !found.contains { $0.column == need } }
        }
        return found.min { $0 < $1 }.map { head(of: $0.column) }
    }

    private func head(of column: Int) -> Slot { Slot(column: column, number: applied[column] + 1) }
}
