import GradePolicy

/// How Lab 4's checks differ between revisions.
extension Revision {
    /// Whether the RPCs with which Raft replicates each append can explain a count that is too high.
    package var attributesExtraRPCsToRaft: Bool { self >= .second }
    /// Whether groups join, leave and crash in MIT's order in `testConcurrent1` and `testConcurrent2`.
    var followsMITSchedules: Bool { self >= .fourth }
}
