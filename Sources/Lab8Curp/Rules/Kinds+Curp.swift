import SimulatedWorld

extension LabFailure.Kind {
    /// A client completed a command that too few witnesses had recorded for a new leader to recover it.
    ///
    /// Sound because the client has returned, no server has executed the command, and records are on disk, so the last
    /// state seen of each member is what a new leader would collect. A get counts only if the clerk received no other
    /// reply from which it could have taken the value.
    public static let notRecoverable = Self(precursor: "notRecoverable")
    /// A witness lost a command that it had accepted, or did not save it to disk.
    ///
    /// Sound because the witness's own reply promised to keep the command, it is still in that view, and no server has
    /// executed the command.
    public static let lostRecord = Self(precursor: "lostRecord")
    /// A witness has two conflicting commands on record.
    ///
    /// Sound because the check applies the interface's `conflicts(with:)` to two commands that the witness itself
    /// reports. A command that any server has executed does not count, because the log has already ordered it.
    public static let conflictOnRecord = Self(precursor: "conflictOnRecord")
    /// A command was executed with a different result from the one that its client received.
    ///
    /// Sound because a command has one result, and both results were observed: the one that its client received, and
    /// the one that a server stored or returned for the same ID.
    public static let resultChanged = Self(harm: "resultChanged")
    /// A command precedes the marker of the view in which it was accepted.
    ///
    /// Sound because a leader accepts a command only after its marker is committed, so every server executes that
    /// marker first. A server that is frozen for a newer leader may ignore the marker, and is exempt.
    public static let beforeMarker = Self(precursor: "beforeMarker")
    /// A server returned to an older view, or forgot that it was frozen.
    ///
    /// Sound because within one incarnation both states were observed, and entering the new leader's view counts as
    /// remembering the freeze. After a restart, only what the server had promised in replies is required.
    public static let viewWentBack = Self(precursor: "viewWentBack")
    /// Two servers have executed the same log but have different values.
    ///
    /// Sound because the same committed entries produce the same values. A scenario expects a value only from a server
    /// that has executed the leader's whole log, and only if the write was not refused and no client still waits.
    public static let storesDiffer = Self(harm: "storesDiffer")
    /// A server accepted a command that it had to refuse.
    ///
    /// Sound because each case rests on the server's reply and on an observed fact that forbids it: a conflicting
    /// command is earlier in its log and unexecuted, it has answered a newer leader's `Collect`, or the request's view
    /// is not its open one.
    public static let wronglyAccepted = Self(precursor: "wronglyAccepted")
    /// A server refused a command that it had to accept, or did not reply.
    public static let wronglyRefused = Self(rawValue: "wronglyRefused")
    /// A command that every member could record did not complete until it was committed.
    public static let noFastPath = Self(rawValue: "noFastPath")
}
