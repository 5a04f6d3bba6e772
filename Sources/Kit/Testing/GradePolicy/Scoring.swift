/// How a test's runs are converted to points. A failed run counts as a pass if it has `keepsPoints` set.
package enum Scoring: String, Codable, Sendable {
    /// All points if every run passed, else none.
    case allOrNothing
    /// Linear from no points at half of the runs to all points: `p` passes of `n` runs earn `w × (2p − n) / n` of `w`
    /// points, rounded down and at least 0.
    case byRate

    /// The points that a test earns. It earns none if it has not run, or has not seen the work that it is about.
    package func points(for tally: Tally, worth: Int) -> Int {
        guard tally.runs > 0, tally.notJudged == 0, tally.missingWork == nil else { return 0 }
        return switch self {
        case .allOrNothing: tally.lost == 0 ? worth : 0
        case .byRate: max(0, worth * (tally.runs - 2 * tally.lost) / tally.runs)
        }
    }

    /// Whether a test's points depend on runs that were not judged.
    package func leavesUnjudged(_ tally: Tally) -> Bool {
        tally.notJudged > 0 && tally.lost < failuresThatDecide(of: tally.runs)
    }

    /// The number of failed runs at which a test can no longer earn anything.
    package func failuresThatDecide(of runs: Int) -> Int {
        switch self {
        case .allOrNothing: 1
        case .byRate: (runs + 1) / 2
        }
    }
}
