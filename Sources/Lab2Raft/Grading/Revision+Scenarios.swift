import GradePolicy

/// How Lab 2's scenarios differ between revisions.
extension Revision {
    /// Whether the test of prompt replication also times a series of single commands.
    var timesSingleCommands: Bool { self >= .fourth }
    /// Whether excess bytes caused by frequent heartbeats are reported as a violation of the heartbeat requirement.
    var attributesBytesToHeartbeats: Bool { self >= .fourth }
}
