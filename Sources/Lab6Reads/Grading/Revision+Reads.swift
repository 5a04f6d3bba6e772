import GradePolicy

/// How Lab 6's runs differ between revisions.
extension Revision {
    /// Whether a test replaces the leader by other means if a transfer or a rival has not done so.
    package var forcesChangeOfLeader: Bool { self >= .second }
    /// Whether 6A's search favours follower reads, and has a step budget for several such runs.
    package var searchesFollowerReads: Bool { self >= .third }
    /// Whether a transfer's messages also arrive after the leader has abandoned it.
    var deliversAbandonedTransfers: Bool { self >= .fourth }
}
