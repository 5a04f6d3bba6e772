import Harness

extension LabFailure.Kind {
    /// A client completed a command that was on too few records for a new leader to recover it.
    public static let notRecoverable = Self(rawValue: "notRecoverable", severity: .safety)
    /// A witness lost a command that it had accepted, or did not save it to disk.
    public static let lostRecord = Self(rawValue: "lostRecord", severity: .safety)
    /// A witness has two conflicting commands on record.
    public static let conflictOnRecord = Self(rawValue: "conflictOnRecord", severity: .safety)
    /// A command was executed with a different result from the one that its client received.
    public static let resultChanged = Self(rawValue: "resultChanged", severity: .safety)
    /// A command precedes the marker of the view in which it was accepted.
    public static let beforeMarker = Self(rawValue: "beforeMarker", severity: .safety)
    /// A server returned to an older view, or forgot that it was frozen.
    public static let viewWentBack = Self(rawValue: "viewWentBack", severity: .safety)
    /// Two servers have executed the same log but have different values.
    public static let storesDiffer = Self(rawValue: "storesDiffer", severity: .safety)
    /// A server accepted a command that it had to refuse.
    public static let wronglyAccepted = Self(rawValue: "wronglyAccepted", severity: .safety)
    /// A server refused a command that it had to accept, or did not reply.
    public static let wronglyRefused = Self(rawValue: "wronglyRefused")
    /// A command that every member could record did not complete until it was committed.
    public static let noFastPath = Self(rawValue: "noFastPath")
}
