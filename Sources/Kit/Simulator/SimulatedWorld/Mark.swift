/// A coverage goal: a situation that a test aims to exercise, but that a passing run may never reach.
///
/// ```swift
/// let lateVote = cluster.world.mark("a vote arrives after its election has ended")
/// guard let candidate else { return }
/// …
/// lateVote.reach()
/// ```
/// If a run passes without reaching a mark, the test runs again with other choices. A mark that no run reaches is
/// reported, and costs no points.
public struct Mark: Sendable {
    fileprivate let world: World
    fileprivate let situation: String

    /// Records that the run has reached the situation. It does not affect the run.
    public func reach(if isReached: Bool = true) {
        if isReached { world.marks[situation] = true }
    }
}

extension World {
    /// Declares a situation that the test is about. Call it before anything that can end the scenario early.
    /// - Parameter situation: a clause that describes it. Marks with the same text are the same mark.
    public func mark(_ situation: String) -> Mark {
        marks[situation] = marks[situation] ?? false
        return Mark(world: self, situation: situation)
    }
}
