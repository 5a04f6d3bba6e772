import GradePolicy

/// How Lab 4's checks differ between revisions.
extension Revision {
    /// Whether the RPCs with which Raft replicates each append can explain a count that is too high.
    package var attributesExtraRPCsToRaft: Bool { self >= .second }
}
