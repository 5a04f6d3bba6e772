import GradePolicy

/// How Lab 2's scenarios differ between revisions.
extension Revision {
    /// Whether the test of prompt replication also times a series of single commands.
    var timesSingleCommands: Bool { self >= .fourth }
    /// Whether excess bytes caused by frequent heartbeats are reported as a violation of the heartbeat requirement.
    var attributesBytesToHeartbeats: Bool { self >= .fourth }
    /// Whether the tests of late requests begin their faults while the log is still empty.
    var disturbsFirstEntry: Bool { self >= .fifth }
    /// Whether a command also reaches a new leader in the instant of its election.
    var submitsAtElections: Bool { self >= .fifth }
    /// Whether every server gets a turn as the one that is down and needs a snapshot.
    var rotatesLaggingServer: Bool { self >= .fifth }
    /// Whether the only server that can win is also left several terms behind.
    var leavesServerTermsBehind: Bool { self >= .seventh }
    /// Whether rivals also compete before any log has diverged, and get time for slow elections and repairs. Designs
    /// with long timeouts or leases then reach Figure 8 too.
    package var waitsForRivals: Bool { self >= .seventh }
    /// Whether a run with the largest flood has no long commands, which a leader may send again for each new one.
    var floodsWithShortCommands: Bool { self >= .seventh }
}
