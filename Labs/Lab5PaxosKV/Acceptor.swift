import LabKit

/// An acceptor's state and its two rules. This type needs no clock, network or task.
///
/// See Sources/Lab5PaxosKV/HANDOUT.md#step-1-the-acceptor.
struct Acceptor: Codable, Sendable {
    // Store an `AcceptorState` for each instance here. The tests inspect it.

    /// The acceptor's state for an instance.
    subscript(instance: Instance) -> AcceptorState { AcceptorState() }

    /// Phase 1: promises to ignore smaller ballots. The reply reports the latest vote, even if it is a refusal.
    /// - Parameter me: this acceptor's server index.
    mutating func prepare(_ request: Prepare, me: Int) -> Promise? {
        // See Paxos Made Simple, section 2.2, P1a, and requirements 5A.1 and 5A.12.
        nil
    }

    /// Phase 2: accepts the value, unless the acceptor has promised a larger ballot (5A.2).
    /// - Parameter me: this acceptor's server index.
    mutating func accept(_ request: Accept, me: Int) -> Accepted? {
        nil
    }
}
