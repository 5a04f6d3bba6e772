import LabKit

/// The state that must survive a crash (5A.3).
struct DurableState: Codable, Sendable {
    /// What the acceptor has promised and accepted.
    var acceptor = Acceptor()
    // Add what the proposer needs so that it never reuses a ballot, even after a crash (5A.7).
}
