import SimulatedWorld

extension LabFailure.Kind {
    /// A commit index is below the server's own snapshot, although the snapshot's entries are committed (section 7).
    public static let commitBelowSnapshot = Self(rawValue: "commitBelowSnapshot", severity: .convention)
    /// Logs grow without limit, because no snapshot ever replaces an entry (section 7).
    public static let logNeverCompacted = Self(rawValue: "logNeverCompacted")
    /// InstallSnapshot from the current leader did not reset the election timer (Figure 13).
    public static let timerIgnoresSnapshot = Self(rawValue: "timerIgnoresSnapshot", severity: .convention)
    /// InstallSnapshot from the leader of an older term was installed, or reset the election timer (Figure 13).
    public static let staleSnapshotAccepted = Self(rawValue: "staleSnapshotAccepted", severity: .convention)
    /// A service took a snapshot although `maxRaftState` is nil.
    public static let unrequestedSnapshot = Self(rawValue: "unrequestedSnapshot", severity: .convention)
}
