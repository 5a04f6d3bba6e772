/// One partition with its operations and model states encoded as integers, so that a single non-generic search is fast
/// for every model.
package struct NumberedHistory {
    package let calls: [Int]
    let ends: [Int?]
    /// All operations, in call order.
    let called: [Int]
    /// The operations that returned, in order of return.
    package let returned: [Int]
    /// For each operation, the ID of its *effect*: its input and output, which are all that the model sees.
    let effectOf: [Int]
    /// For each operation, the ID of its effect if its output were unknown.
    let lostEffectOf: [Int]
    /// For each effect, whether several operations have it.
    let hasTwins: [Bool]
    let isReadOnly: [Bool]
    package var effectCount: Int { hasTwins.count }
    /// The model's cached transition function.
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
