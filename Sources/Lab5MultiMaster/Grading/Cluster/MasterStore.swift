import LabKit

/// The key/value store of one incarnation of a replica.
final class MasterStore: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private var values: [String: String] = [:]

    /// The value of a key, or the empty string if it was never written.
    subscript(key: String) -> String { values[key] ?? "" }

    /// Applies a write.
    func apply(_ write: Write) {
        values[write.key] = write.isAppend ? self[write.key] + write.value : write.value
    }
}
