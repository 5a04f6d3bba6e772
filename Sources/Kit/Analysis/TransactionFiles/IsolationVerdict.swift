import Serializability

/// Whether a history satisfies an isolation level.
package enum IsolationVerdict {
    case satisfied
    case violated(Anomaly)
    case undecided(advice: String)

    static var outOfBudget: IsolationVerdict {
        .undecided(
            advice:
                "The budget ran out in the search for an order of appends that nobody read. Raise --budget, or end the "
                + "history with a read of every key.")
    }

    static var nothingCommitted: IsolationVerdict {
        .undecided(
            advice:
                "No transaction is known to have committed, so nothing was checked. Record a history with :ok events.")
    }

    package var word: String {
        switch self {
        case .satisfied: "satisfied"
        case .violated: "violated"
        case .undecided: "undecided"
        }
    }
}
