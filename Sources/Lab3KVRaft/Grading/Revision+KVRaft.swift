import GradePolicy

/// How Lab 3's runs differ between revisions.
extension Revision {
    /// Whether a test can bias the scheduler towards a server's newest ready task.
    package var letsTasksOvertake: Bool { self >= .second }
}
