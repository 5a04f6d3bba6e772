/// One partition in numbers: all that a search has to know of its operations and of the model, so that one and the same
/// search, compiled once, is fast for every model.
package struct NumberedHistory {
    package let calls: [Int]
    let ends: [Int?]
    /// All operations, as they were called.
    let called: [Int]
    /// Those that returned, as they did.
    package let returned: [Int]
    /// For each operation, the number of its input and answer: the model can't tell operations of one *effect* apart.
    let effectOf: [Int]
    /// The same, if nobody had heard the answer.
    let lostEffectOf: [Int]
    /// For each effect, whether several operations have it.
    let hasTwins: [Bool]
    let isReadOnly: [Bool]
    package var effectCount: Int { hasTwins.count }
    /// What is known of the model.
    package var transitions: Transitions

    /// - Parameter step: the model's `numberedStep`.
    package init(
        calls: [Int], ends: [Int?], isReadOnly: [Bool], effectOf: [Int], lostEffectOf: [Int], effectCount: Int,
        step: @escaping (_ state: Int, _ effect: Int) -> Int?
    ) {
        self.calls = calls
        self.ends = ends
        self.isReadOnly = isReadOnly
        self.effectOf = effectOf
        self.lostEffectOf = lostEffectOf
        called = calls.indices.sorted { (calls[$0], $0) < (calls[$1], $1) }
        returned = calls.indices.filter { ends[$0] != nil }.sorted { (ends[$0]!, $0) < (ends[$1]!, $1) }
        var counts = Array(repeating: 0, count: effectCount)
        for (effect, lostEffect) in zip(effectOf, lostEffectOf) {
            counts[effect] += 1
            if lostEffect != effect { counts[lostEffect] += 1 }
        }
        hasTwins = counts.map { $0 > 1 }
        transitions = Transitions(asking: step)
    }
}
