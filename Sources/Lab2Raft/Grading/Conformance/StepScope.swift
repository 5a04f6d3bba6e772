import Harness

/// What one step can have affected. `FailureLinks` compares it with what a failure is about.
struct StepScope {
    /// The terms of its server and of its message.
    let terms: [Int]
    /// The entries that it changed or sent, or that were not yet committed. Nil if it did not concern the log.
    var entries: ClosedRange<Int>?
    /// The request that the server sent.
    var request: PaperRequest?
    /// When a handler finished, which may be later than it began.
    var end: VirtualTime?
    /// Whether the server still has the values that the step set.
    var isInForce: () -> Bool = { false }

    /// A step that concerns only the terms and votes.
    static func election(in terms: Int...) -> StepScope { StepScope(terms: terms) }

    /// A step that concerns a server's uncommitted entries, and any others up to or from these indexes.
    static func log(of state: ServerState, including indexes: [Int?] = []) -> StepScope {
        let ends: [Int] =
            [state.firstUncommitted, max(state.firstUncommitted, state.lastIndex)] + indexes.compactMap(\.self)
        return StepScope(terms: [state.term], entries: ends.reduce(Int.max, min)...ends.reduce(Int.min, max))
    }
}
