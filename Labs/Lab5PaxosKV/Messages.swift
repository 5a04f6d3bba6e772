import LabKit

/// A clerk's request to propose a value for one version of a key, or to read that version.
///
/// The tests never inspect this message, so you may change it. Proposers and acceptors use `Prepare` and `Accept`.
struct VersionRequest: RPC {
    var instance: Instance
    /// The value to propose, or nil for a read.
    var value: PaxosValue?

    struct Reply: Codable, Sendable {
        /// The chosen value, or nil if no value had been chosen when the read began.
        var value: PaxosValue?
    }
}
