import Lab0Counter

/// The solution's type, as the graders see it.
public typealias Counter = Lab0Counter.Counter
