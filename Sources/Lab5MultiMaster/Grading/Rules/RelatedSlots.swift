import Harness
import LabKit

/// Of any two decided slots, at least one depends on the other (5B.1). This lets all replicas find the same order.
struct RelatedSlots {
    private var dependencies: [[Int: Frontier]] = Frontier.columns.map { _ in [:] }
    private var last = Frontier()

    /// Checks a newly decided slot against the decided slots of the other columns.
    mutating func slot(_ slot: Slot, isDecidedAs value: SlotValue) throws(LabFailure) {
        try slot.checkColumn()
        try slot.checkNumber()
        for column in Frontier.columns where column != slot.column {
            guard (-ReportedNumber.limit..<Int.max).contains(value.dependencies[column]) else {
                throw ReportedNumber(value.dependencies[column], as: "a dependency of \(slot)", from: "a replica")
                    .misuse("a frontier holds each column's last known slot, or 0")
            }
            // The decided slot depends on all slots of this column before `first`.
            let first = value.dependencies[column] + 1
            for number in first..<max(first, last[column] + 1) {
                guard let others = dependencies[column][number], !others.contains(slot) else { continue }
                throw unrelated(slot, value.dependencies, Slot(column: column, number: number), others)
            }
        }
        dependencies[slot.column][slot.number] = value.dependencies
        last.insert(slot)
    }

    private func unrelated(_ slot: Slot, _ view: Frontier, _ other: Slot, _ others: Frontier) -> LabFailure {
        LabFailure(
            .unrelatedSlots, section: "step 1",
            message: """
                \(slot) and \(other) are decided, but neither depends on the other, so their order is undefined. \
                \(slot) depends on \(view), and \(other) on \(others).
                """,
            question: """
                Does the receiver of AcceptSlot add its own view to the dependencies? Does the view include every slot \
                that the replica has recorded, even after a restart?
                """
        ).about([slot.oneLine, other.oneLine])
    }
}
