/// Whether something has happened. Tasks of a scenario share it; all of them run on the run's thread.
public final class Flag: @unchecked Sendable {
    /// Whether it has.
    public var isSet = false

    /// It has not.
    public init() {}
}

/// How often something has happened. Tasks of a scenario share it; all of them run on the run's thread.
public final class Counter: @unchecked Sendable {
    /// How often it has.
    public var count = 0

    /// Never so far.
    public init() {}
}
