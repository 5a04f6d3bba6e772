/// A Boolean that the tasks of a scenario can share. It needs no lock, because a run has one thread.
public final class Flag: @unchecked Sendable {
    /// Whether the flag is set.
    public var isSet = false

    /// Creates a flag that is not set.
    public init() {}
}

/// A counter that the tasks of a scenario can share. It needs no lock, because a run has one thread.
public final class Counter: @unchecked Sendable {
    /// The current count.
    public var count = 0

    /// Creates a counter that starts at zero.
    public init() {}
}
