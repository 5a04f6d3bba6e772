import GradePolicy

/// How the runs of the multi-master store differ between revisions.
extension Revision {
    /// Whether the randomized fault search cancels some reads.
    package var cancelsReads: Bool { self >= .second }
}
