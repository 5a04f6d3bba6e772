/// How a test's runs are converted to points. A failed run counts as a pass if it has `keepsPoints` set.
package enum Scoring: String, Codable, Sendable {
    /// All points if every run passed, else none.
    case allOrNothing
    /// Linear from no points at half of the runs to all points: `p` passes of `n` runs earn `w × (2p − n) / n` of `w`
    /// points, rounded down and at least 0.
    case byRate

    func points(for verdict: TestResult, worth: Int) -> Int {
        switch self {
        case .allOrNothing:
            verdict.isPassed || verdict.harmless != nil && verdict.earningSeeds == verdict.seeds ? worth : 0
        case .byRate:
            verdict.seeds == 0 ? 0 : max(0, worth * (2 * verdict.earningSeeds - verdict.seeds) / verdict.seeds)
        }
    }

    /// The number of failed runs at which a test can no longer earn anything.
    func failuresThatDecide(of runs: Int) -> Int {
        switch self {
        case .allOrNothing: 1
        case .byRate: (runs + 1) / 2
        }
    }
}
