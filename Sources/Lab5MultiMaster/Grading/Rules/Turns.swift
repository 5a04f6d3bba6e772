import Harness
import LabKit

/// Whose turn it is (rule 10): of a slot and all heads that it leads to, the one that needs the fewest columns comes
/// first, and of equals the one of the first column. That follows from what is decided, so a single replica can get it
/// wrong.
struct Turns {
    /// What was applied by whoever was first.
    private var applied = Frontier()

    /// The next slot of each column.
    var heads: [Slot] { Frontier.columns.map { Slot(column: $0, number: applied[$0] + 1) } }

    /// A replica applies a slot, and none has applied it before.
    /// - Parameter decided: what is decided for a slot; nil if nobody knows it.
    /// - Returns: a slip, if it is another slot's turn.
    mutating func replica(
        _ replica: Int, isFirstToApply slot: Slot, decided: (Slot) -> SlotValue?
    ) -> LabFailure? {
        let heads = heads
        func needs(_ column: Int) -> [Int] {
            guard let value = decided(heads[column]) else { return [] }
            return Frontier.columns.filter { $0 != column && value.dependencies[$0] > applied[$0] }
        }
        // With three columns whatever it leads to is two steps away at most.
        let reached = Set([slot.column] + needs(slot.column) + needs(slot.column).flatMap(needs))
        let candidates = reached.filter { decided(heads[$0]) != nil }.map { (needs: needs($0).count, column: $0) }
        let turn = candidates.min { $0 < $1 }.map { heads[$0.column] } ?? slot
        applied.insert(slot)
        guard turn != slot else { return nil }
        let needed = candidates.sorted { $0 < $1 }.map { "\(heads[$0.column]) needs \($0.needs)" }
        return LabFailure(
            .outOfTurn, nodes: [replica], section: "rule 10",
            message: """
                R\(replica) applies \(slot), and it is \(turn)'s turn. \
                Of the other columns \(needed.joined(separator: ", ")).
                """,
            question: """
                Of a head and all those that it leads to, the one comes first that needs the fewest columns, and of \
                equals the one of the first column: are those counted that are applied already?
                """)
    }
}
