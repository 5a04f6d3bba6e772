/// The limits that stop a run which would otherwise not end.
public struct Limits: Sendable {
    /// The maximum number of jobs at one virtual instant.
    public var stepsAtOneInstant = 100_000
    /// The maximum number of jobs in the whole run.
    public var steps = 10_000_000
    /// The number of jobs in which a crashed machine's tasks can finish. Any task that remains is never resumed.
    public var stepsAfterCrash = 10_000
    /// The virtual time by which the run must end.
    public var time = VirtualTime(nanoseconds: 3_600_000_000_000)

    /// Creates limits that a correct run does not reach.
    public init() {}
}
