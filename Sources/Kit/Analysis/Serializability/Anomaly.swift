/// A proof that a history violates an isolation level.
package struct Anomaly: Sendable {
    /// The raw value is the anomaly's name, including Adya's label if it has one.
    package enum Kind: String, CaseIterable, Sendable {
        // Every level forbids these.
        case garbageRead = "garbage read"
        case duplicateAppend = "duplicate append"
        case abortedRead = "aborted read (G1a)"
        case intermediateRead = "intermediate read (G1b)"
        case internalInconsistency = "internal inconsistency"
        case incompatibleOrder = "incompatible order"
        case writeCycle = "write cycle (G0)"
        case circularInformationFlow = "circular information flow (G1c)"

        // Snapshot isolation forbids these too.
        case lostUpdate = "lost update"
        case nonRepeatableRead = "non-repeatable read (G-single)"
        case readSkew = "read skew (G-single)"
        case longFork = "long fork (G-nonadjacent)"
        case writeConflict = "write conflict (G-SI)"

        // Serializability forbids these too.
        case writeSkew = "write skew (G2)"
        case readOnlyAnomaly = "read-only anomaly (G2)"

        // Only strict serializability forbids these.
        case staleRead = "stale read (G-single-realtime)"
        case realTimeCycle = "real-time cycle"
    }

    package let kind: Kind
    /// The proof in plain words, with one line for each step. Lines are not wrapped.
    package let explanation: String
    /// The indices in the history of the transactions involved, in the order of the proof.
    package let transactions: [Int]
    /// The keys that the proof rests on.
    package let keys: [String]
    /// One figure, or one for each case of the proof.
    package let figures: [Figure]

    package var name: String { kind.rawValue }
    /// The figures as text.
    package var drawing: String { figures.map(\.text).joined(separator: "\n\n") }
}
