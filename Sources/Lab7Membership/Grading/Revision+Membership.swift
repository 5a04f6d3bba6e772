import GradePolicy

/// How Lab 7's runs differ between revisions.
extension Revision {
    /// Whether a server's removal must complete although no client writes.
    package var expectsRemovalWithoutWrites: Bool { self >= .second }
}
