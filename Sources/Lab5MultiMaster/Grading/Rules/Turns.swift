import Harness
import LabKit

/// The apply order (5B.17): among a head and all heads that it leads to, the one that needs the fewest columns comes
/// first, and ties go to the first column. The order follows from the decided values, so it can be checked on one
/// replica.
struct Turns {
    /// The slots that any replica has applied.
    private var applied = Frontier()

    /// The next slot of each column.
    var heads: [Slot] { Frontier.columns.map { Slot(column: $0, number: applied[$0] + 1) } }

    /// A replica applies a slot, and none has applied it before.
    /// - Parameter decided: the decided value of a slot, or nil if no replica knows it.
    /// - Returns: a slip, if another slot is next.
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
            .outOfTurn, nodes: [replica], section: "step 2",
            message: """
                R\(replica) applied \(slot), but \(turn) is next. The number of other columns that each head needs: \
                \(needed.joined(separator: ", ")).
                """,
            question: """
                Does the replica pick the head that needs the fewest columns, and break ties by the first column? Does \
                it ignore dependencies that are already applied?
                """)
    }
}
