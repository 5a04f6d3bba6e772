/// What concurrent transactions may observe of each other, as Adya (1999) defines it. Each level includes those before
/// it. Only the last considers time: the others allow a stale read, even of the same client's earlier transaction.
package enum IsolationLevel: String, CaseIterable, Sendable {
    /// A transaction sees its own appends, and otherwise only the final results of committed transactions.
    case readCommitted = "read-committed"
    /// Each transaction reads from one snapshot, and two that append to the same key do not overlap.
    case snapshotIsolation = "snapshot-isolation"
    /// The committed transactions appear to run one at a time.
    case serializable
    /// Serializable, in an order where each transaction follows all that ended before it began.
    case strictSerializable = "strict-serializable"
}
