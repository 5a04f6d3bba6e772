/// How complete a solution is expected to be. A test checks only the invariants of its stage.
public enum Stage: Int, Sendable, Comparable {
    /// Lab 2A: the solution elects leaders.
    case election
    /// Lab 2B: the solution also replicates a log, but may lose everything in a crash.
    case replication
    /// Lab 2C and later: everything that a server has acknowledged survives a crash.
    case persistence

    /// Whether the left stage comes before the right one.
    public static func < (left: Stage, right: Stage) -> Bool { left.rawValue < right.rawValue }
}
