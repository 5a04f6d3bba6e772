/// A transaction on lists, as its client observed it.
///
/// Every key holds a list that starts empty. A history appends each value to a key at most once, even in a retry, so a
/// read shows who wrote to the key and in which order.
package struct RecordedTransaction: Equatable, Sendable {
    package enum Operation: Equatable, Sendable {
        case append(key: String, value: String)
        /// The whole list, including the transaction's own earlier appends.
        case read(key: String, list: [String])
    }

    package enum Outcome: Sendable {
        case committed
        case aborted
        /// The transaction may take effect at any time after its start, or never.
        case unknown
    }

    /// The name used in explanations, such as `T7`.
    package var name: String
    /// The client that ran the transaction, such as `C2`. It is only for display, and may be empty.
    package var client: String
    /// The operations in execution order. Only the reads of a committed transaction are checked.
    package var operations: [Operation]
    package var outcome: Outcome
    /// In any unit. A committed transaction precedes another in real time if its `end` is less than that one's `start`.
    package var start: Int
    package var end: Int?

    package init(name: String, client: String = "", operations: [Operation], outcome: Outcome, start: Int, end: Int?) {
        self.name = name
        self.client = client
        self.operations = operations
        self.outcome = outcome
        self.start = start
        self.end = end
    }
}
