import LinearizabilitySearch

/// The outcome of checking a relaxed history, in which most updates are optional. Explanations rest on such checks.
package enum Attempt {
    case explained(order: [Int])
    case unexplained
    /// The budget ran out.
    case unknown

    package var isUnexplained: Bool? {
        switch self {
        case .explained: false
        case .unexplained: true
        case .unknown: nil
        }
    }
}

/// The steps that all attempts on a partition of this size share. Preparing an attempt counts too, so that their time
/// is in proportion to the history.
package func explanationBudget(for operations: Int) -> Int { max(3_000_000, 30 * operations) }

/// Checks one relaxed partition.
/// - Parameter steps: the budget. On return, it holds the unused steps.
@_specialize(where Object == KeyValueModel)
@_specialize(where Object == CompareAndSetRegister)
package func attempt<Object: Model>(
    _ operations: [ClientOperation<Object.Input, Object.Output>], _ model: Object, steps: inout Int
) -> Attempt {
    guard steps > 0 else { return .unknown }
    steps -= 2 * operations.count
    if let direct = model.direct {
        guard case .order(let order) = direct.decide(operations) else { return .unexplained }
        return .explained(order: order)
    }
    switch Partition(operations, model) {
    case .tokens(let history):
        guard case .found(let order) = linearize(history) else { return .unexplained }
        return .explained(order: order)
    case .numbered(let history):
        var searches = RelaxedSearches(history)
        return searches.attempt(keeping: history.returned, steps: &steps)
    }
}

/// Searches relaxed versions of one history.
struct RelaxedSearches {
    private var history: NumberedHistory
    /// For each effect, whether repeating it may produce infinitely many states. Such effects are never repeatable.
    private var isEndless: [Bool]

    init(_ history: NumberedHistory) {
        self.history = history
        isEndless = Array(repeating: false, count: history.effectCount)
    }

    /// Checks the history with all operations relaxed except `kept`. In the order, the first optional operation of an
    /// effect may stand for the later ones.
    mutating func attempt(keeping kept: [Int], steps: inout Int) -> Attempt {
        var isCertain = Array(repeating: false, count: history.calls.count)
        for place in kept { isCertain[place] = true }
        var relaxation = Relaxation(of: history, isCertain: isCertain, isRepeatable: isEndless.map { !$0 })
        while steps > 0 {
            var search = Search(history, relaxation)
            var left: Int = (steps - search.setupCost) / search.stepCost
            let result: Search.Result = search.run(&history.transitions, steps: &left)
            steps = left * search.stepCost
            switch result {
            case .none: return .unexplained
            case .exhausted: return .unknown
            case .endless(let effect):
                isEndless[effect] = true
                relaxation.isRepeatable[effect] = false
            case .found(let path):
                let overused = relaxation.overused(in: path, of: history)
                if overused.isEmpty { return .explained(order: path) }
                for effect in overused { relaxation.isRepeatable[effect] = false }
            }
        }
        return .unknown
    }
}
