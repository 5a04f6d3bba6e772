/// How the runs of a test become points.
package enum Scoring: String, Codable, Sendable {
    /// All points if every run passed, else none.
    case allOrNothing
    /// Half of the runs earn nothing yet, and from there on each earns as much as the next: of a test that is worth `w`
    /// points, `p` passes of `n` runs earn `w × (2p − n) / n`, rounded down, and never less than 0.
    case byRate

    /// The points that a test earned.
    /// - Parameters:
    ///   - verdict: what came of it.
    ///   - worth: what it is worth.
    func points(for verdict: TestResult, worth: Int) -> Int {
        switch self {
        case .allOrNothing: verdict.isPassed ? worth : 0
        case .byRate: verdict.seeds == 0 ? 0 : max(0, worth * (2 * verdict.passes - verdict.seeds) / verdict.seeds)
        }
    }

    /// How many runs of a test may fail before it can earn nothing any more.
    func failuresThatDecide(of runs: Int) -> Int {
        switch self {
        case .allOrNothing: 1
        case .byRate: (runs + 1) / 2
        }
    }
}
