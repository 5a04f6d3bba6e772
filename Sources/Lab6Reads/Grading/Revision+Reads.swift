import GradePolicy

/// How Lab 6's runs differ between revisions.
extension Revision {
    /// Whether a test replaces the leader by other means if a transfer or a rival has not done so.
    package var forcesChangeOfLeader: Bool { self >= .second }
    /// Whether the search of 6A favours reads at followers, and has the steps for several runs with them.
    package var searchesFollowerReads: Bool { self >= .third }
    /// Whether a transfer's messages also arrive after the leader has abandoned it.
    var deliversAbandonedTransfers: Bool { self >= .fourth }
}
