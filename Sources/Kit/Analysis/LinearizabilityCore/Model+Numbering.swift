import LinearizabilitySearch

extension NumberedHistory {
    init<Object: Model>(_ operations: [ClientOperation<Object.Input, Object.Output>], _ model: Object) {
        var effects = Numbering<Effect<Object>>()
        let effectOf = operations.map { effects.number(of: Effect(input: $0.input, output: $0.output)) }
        let lostEffectOf = zip(operations, effectOf).map { operation, effect in
            operation.output == nil ? effect : effects.number(of: Effect(input: operation.input, output: nil))
        }
        self.init(
            calls: operations.map(\.call), ends: operations.map(\.end),
            isReadOnly: operations.map { model.isReadOnly($0.input, $0.output) }, effectOf: effectOf,
            lostEffectOf: lostEffectOf, effectCount: effects.values.count,
            step: model.numberedStep(effects.values.map { ($0.input, $0.output) }))
    }
}

private struct Effect<Object: Model>: Hashable {
    let input: Object.Input
    let output: Object.Output?
}

extension Model {
    /// Numbers the states in the order in which they are reached.
    @inlinable
    public func numberedStep(_ effects: [(input: Input, output: Output?)]) -> (_ state: Int, _ effect: Int) -> Int? {
        var states = Numbering<State>()
        _ = states.number(of: initialState)
        return { state, effect in
            step(states.values[state], effects[effect].input, effects[effect].output).map { states.number(of: $0) }
        }
    }
}
