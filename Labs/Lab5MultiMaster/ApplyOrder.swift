import LabKit

/// Selects the next slot to apply. All replicas must compute the same order from their own state (5B.10).
///
/// See Sources/Lab5MultiMaster/HANDOUT.md#step-2-apply-slots-in-order.
struct ApplyOrder {
    /// The slots that have been applied.
    private(set) var applied = Frontier()

    /// Returns the next slot to apply, and records it as applied.
    /// - Returns: nil if no slot can be applied until more slots are decided.
    mutating func next(in columns: Columns) -> Slot? {
        nil
    }
}
