import Harness

extension LabFailure.Kind {
    /// A command was complete, and too few servers had it on record to find it again.
    public static let notRecoverable = Self(rawValue: "notRecoverable", severity: .safety)
    /// A witness has lost a command that it had told it keeps.
    public static let lostRecord = Self(rawValue: "lostRecord", severity: .safety)
    /// Two commands are on record that conflict.
    public static let conflictOnRecord = Self(rawValue: "conflictOnRecord", severity: .safety)
    /// A command was executed with another result than its client was told.
    public static let resultChanged = Self(rawValue: "resultChanged", severity: .safety)
    /// A command stands in the log before the marker of the view in which it was accepted.
    public static let beforeMarker = Self(rawValue: "beforeMarker", severity: .safety)
    /// A server went back to an older view, or forgot that it was frozen.
    public static let viewWentBack = Self(rawValue: "viewWentBack", severity: .safety)
    /// Two servers have executed the same log, and have other values.
    public static let storesDiffer = Self(rawValue: "storesDiffer", severity: .safety)
    /// A server accepted a command that it had to refuse.
    public static let wronglyAccepted = Self(rawValue: "wronglyAccepted", severity: .safety)
    /// A server refused a command that it had to accept, or said nothing.
    public static let wronglyRefused = Self(rawValue: "wronglyRefused")
    /// A command that every member could record did not complete as long as its leader could not commit it.
    public static let noFastPath = Self(rawValue: "noFastPath")
}
