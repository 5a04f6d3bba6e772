import GradePolicy

/// How Lab 2's checks differ between revisions.
extension Revision {
    /// Whether the invariants accept the habits of etcd and hashicorp/raft that depart from Figure 2.
    package var acceptsLibraryHabits: Bool { self >= .second }
    /// Whether an election delayed by outdated candidates is a minor violation instead of a liveness failure.
    package var excusesOutdatedCandidates: Bool { self >= .second }
    /// Whether repairing a log by one entry per round trip is a minor violation instead of a liveness failure.
    package var excusesRepairByOneEntry: Bool { self >= .second }
    /// Whether that excuse also counts the leader's own entries, through which a leader that pipelines walks back too.
    package var excusesRepairOfOwnEntries: Bool { self >= .seventh }
    /// Whether a few extra RPCs per command and heartbeat count only as a minor violation of the batching requirement.
    package var excusesRPCsForEachCommand: Bool { self >= .second }
    /// Whether a leader gets 650 ms instead of 400 to react to a stale refusal.
    package var waitsLongerAfterStaleRefusal: Bool { self >= .second }
    /// Whether the power fails so often in 2C's chaos that most runs have a failure between two saves of one step.
    package var cutsPowerOften: Bool { self >= .third }
    /// Whether the search lets two rivals compete for the same voters, so that a wrong vote or commit leads to harm.
    package var searchesWithRivals: Bool { self >= .fourth }
    /// Whether a message that leaves before its sender's term is saved causes a warning.
    package var warnsOfUnsavedTerms: Bool { self >= .seventh }
    /// Whether a leader is cut off just after a rejection has deposed it.
    package var isolatesDeposedLeader: Bool { self >= .seventh }
}
