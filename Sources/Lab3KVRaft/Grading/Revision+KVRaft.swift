import GradePolicy

/// How Lab 3's runs differ between revisions.
extension Revision {
    /// Whether a test can let a busy task often overtake an older one on the same server.
    package var letsTasksOvertake: Bool { self >= .second }
}
