import GradePolicy

/// How the runs of the stores with versions differ between revisions.
extension Revision {
    /// Whether a test fails if a put returned `maybe` although no server can have rejected it.
    package var checksReasonForMaybe: Bool { self >= .third }
}
