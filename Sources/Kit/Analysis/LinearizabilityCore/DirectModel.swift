/// A model with its own decision procedure, which the checker uses in place of the search. It needs no budget.
package protocol DirectModel<Input, Output>: Model {
    /// Decides one partition.
    func decide(_ operations: [ClientOperation<Input, Output>]) -> Decision

    /// Describes the model's rule that the operations in `core` violate; nil if there is no specific rule to name.
    func brokenRule(in core: [ClientOperation<Input, Output>]) -> String?

    /// Whether a response leaves the outcome unknown, so that the operation is treated as if it had never returned.
    func isIndefinite(_ output: Output?) -> Bool
}

/// The verdict on one partition, as indexes into it. `Evidence` describes the parts of a refutation.
package enum Decision {
    case order([Int])
    case refuted(longestPrefix: [Int], stuck: Int, core: [Int], isMinimal: Bool)
}

extension DirectModel {
    /// Returns a copy of the history in which operations with an indefinite response never return.
    package func reopening(_ history: [ClientOperation<Input, Output>]) -> [ClientOperation<Input, Output>] {
        history.map { operation in
            var operation = operation
            if isIndefinite(operation.output) { operation.end = nil }
            return operation
        }
    }
}

extension Model {
    package var direct: (any DirectModel<Input, Output>)? { self as? any DirectModel<Input, Output> }
}
