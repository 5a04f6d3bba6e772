import GradePolicy

/// How the runs of MIT4 and MIT5 differ between revisions.
extension Revision {
    /// Whether the searches use only numbers of servers with which MIT3 has tested Raft.
    package var searchesTestedSizes: Bool { self >= .third }
    /// Whether some runs of MIT4A's search begin by re-electing leaders on which calls wait.
    var reelectsWhileCallsWait: Bool { self >= .fourth }
}
