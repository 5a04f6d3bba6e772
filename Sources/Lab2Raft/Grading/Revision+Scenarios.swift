import GradePolicy

/// How Lab 2's scenarios differ between revisions.
extension Revision {
    /// Whether the test of prompt replication also times a series of single commands.
    var timesSingleCommands: Bool { self >= .fourth }
    /// Whether the bytes of too frequent heartbeats count against the requirement on heartbeats.
    var attributesBytesToHeartbeats: Bool { self >= .fourth }
}
