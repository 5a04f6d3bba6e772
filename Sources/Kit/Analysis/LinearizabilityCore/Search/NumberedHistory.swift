/// One partition in numbers: all that a search has to know of its operations and of the model, so that one and the same
/// search, compiled once, is fast for every model.
struct NumberedHistory {
    let calls: [Int]
    let ends: [Int?]
    /// All operations, as they were called.
    let called: [Int]
    /// Those that returned, as they did.
    let returned: [Int]
    /// For each operation, the number of its input and answer: the model can't tell operations of one *effect* apart.
    let effectOf: [Int]
    /// The same, if nobody had heard the answer.
    let lostEffectOf: [Int]
    /// For each effect, whether several operations have it.
    let hasTwins: [Bool]
    let isReadOnly: [Bool]
    var effectCount: Int { hasTwins.count }
    /// What is known of the model.
    var transitions: Transitions

    init<Object: Model>(_ operations: [ClientOperation<Object.Input, Object.Output>], _ model: Object) {
        let (calls, ends) = (operations.map(\.call), operations.map(\.end))
        (self.calls, self.ends) = (calls, ends)
        called = operations.indices.sorted { (calls[$0], $0) < (calls[$1], $1) }
        returned = operations.indices.filter { ends[$0] != nil }.sorted { (ends[$0]!, $0) < (ends[$1]!, $1) }
        isReadOnly = operations.map { model.isReadOnly($0.input, $0.output) }
        var effects = Numbering<Effect<Object>>()
        let effectOf = operations.map { effects.number(of: Effect(input: $0.input, output: $0.output)) }
        self.effectOf = effectOf
        lostEffectOf = operations.indices.map { place in
            if operations[place].output == nil { return effectOf[place] }
            return effects.number(of: Effect(input: operations[place].input, output: nil))
        }
        var counts = Array(repeating: 0, count: effects.values.count)
        for place in operations.indices {
            counts[effectOf[place]] += 1
            if lostEffectOf[place] != effectOf[place] { counts[lostEffectOf[place]] += 1 }
        }
        hasTwins = counts.map { $0 > 1 }
        transitions = Transitions(asking: model.numberedStep(effects.values.map { ($0.input, $0.output) }))
    }
}

private struct Effect<Object: Model>: Hashable {
    let input: Object.Input
    let output: Object.Output?
}
