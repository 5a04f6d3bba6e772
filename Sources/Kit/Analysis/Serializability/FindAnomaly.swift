/// Why a history has no verdict.
package enum IsolationCheckError: Error, Equatable {
    /// The transactions at these indices append the same value to a key, so a read cannot show which one it saw.
    case repeatedAppend(key: String, value: String, first: Int, second: Int)
    /// The budget ran out. This happens only under snapshot isolation, with unread committed appends to one key.
    case undecided
}

/// Checks a history by the dependencies that its reads reveal, as Elle does (Kingsbury and Alvaro, 2020).
/// - Parameters:
///   - history: the transactions, in any order.
///   - level: the level that the history must satisfy.
///   - budget: the steps allowed for `UnreadAppendSearch`. Everything else takes about linear time.
/// - Returns: nil if the history satisfies the level.
package func findAnomaly(
    in history: [RecordedTransaction], at level: IsolationLevel, budget: Int = 10_000_000
) throws(IsolationCheckError) -> Anomaly? {
    var observations = try Observations(history)
    if let badRead = observations.readLists() { return Explainer(observations).explain(badRead) }
    let explainer = Explainer(observations)
    if level != .readCommitted, let cycle = observations.lostUpdate() { return explainer.explain(lostUpdate: cycle) }

    let dependencies = Dependencies(observations)
    if let cycle = dependencies.shortestCycle(forbiddenAt: level) { return explainer.explain(cycle: cycle) }
    guard level == .snapshotIsolation else { return nil }
    var search = UnreadAppendSearch(dependencies, budget: budget)
    return try search.refutation().map(explainer.explain(cases:))
}
