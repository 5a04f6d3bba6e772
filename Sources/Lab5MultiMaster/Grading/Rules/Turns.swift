import Harness
import LabKit

/// Checks the apply order (5B.17). A head is the first unapplied slot of a column. Among a head and the heads that it
/// transitively depends on, the one that needs the fewest columns comes first, and ties go to the first column. The
/// order follows from the decided values, so it can be checked on one replica.
struct Turns {
    /// The slots that any replica has applied.
    private var applied = Frontier()

    /// The next slot of each column.
    var heads: [Slot] { Frontier.columns.map { Slot(column: $0, number: applied[$0] + 1) } }

    /// Checks a slot when it is first applied by any replica.
    /// - Parameters:
    ///   - votes: the replicas' last inspected states, which show the decisions that this replica knew.
    ///   - decided: the decided value of a slot, or nil if no replica knows it.
    /// - Returns: a minor violation if another slot should come first.
    mutating func replica(
        _ replica: Int, isFirstToApply slot: Slot, votes: Votes, decided: (Slot) -> SlotValue?
    ) -> LabFailure? {
        let heads = heads
        func needs(_ column: Int) -> [Int] {
            guard let value = decided(heads[column]) else { return [] }
            return Frontier.columns.filter { $0 != column && value.dependencies[$0] > applied[$0] }
        }
        // With three columns, every transitive dependency is at most two edges away.
        let reached = Set([slot.column] + needs(slot.column) + needs(slot.column).flatMap(needs))
        let candidates = reached.filter { decided(heads[$0]) != nil }.map { (needs: needs($0).count, column: $0) }
        let turn = candidates.min { $0 < $1 }.map { heads[$0.column] } ?? slot
        applied.insert(slot)
        guard turn != slot else { return nil }
        let needed = candidates.sorted { $0 < $1 }.map { "\(heads[$0.column]) needs \($0.needs)" }
        let unknown: [String] = reached.sorted().map { heads[$0] }
            .filter { !votes.lastState(of: replica, at: $0).isCommitted }.map(\.description)
        var lack: String = ""
        var question: String = """
            Does the replica pick the head that needs the fewest columns, and break ties by the first column? Does it \
            ignore dependencies that are already applied?
            """
        if !unknown.isEmpty {
            lack = " R\(replica) did not know the decision of \(unknown.joined(separator: " or "))."
            question = """
                Before it applies a slot, does the replica wait for the decision of every head that the slot depends \
                on, directly or through another head?
                """
        }
        return LabFailure(
            .outOfTurn, nodes: [replica], section: "step 2",
            message: """
                R\(replica) applied \(slot), but the decided values put \(turn) next.\(lack) The number of other \
                columns that each head needs: \(needed.joined(separator: ", ")).
                """,
            question: question
        ).about([slot.oneLine, turn.oneLine])
    }
}
