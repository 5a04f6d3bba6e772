/// What became of a test's points. Every summary and format shows this, and none decides it again.
package enum TestOutcome: Equatable, Sendable {
    case earned
    /// No run cost the points, but none showed the work that the test is about. It has the `Work.absence`.
    case missingWork(String)
    /// The test failed only for precursors that cost it nothing.
    case kept
    /// A run cost some or all of the points.
    case lost(cause: String)
    case notRun
    /// The kit could not read the solution, so the test counts in neither the score nor its maximum.
    case notJudged

    init(_ tally: Tally, scoring: Scoring) {
        if scoring.leavesUnjudged(tally) {
            self = .notJudged
        } else if tally.lost > 0 {
            self = tally.cause.map { .lost(cause: $0.label) } ?? .notRun
        } else if tally.runs == 0 {
            self = .notRun
        } else {
            self = tally.missingWork.map(Self.missingWork) ?? (tally.kept > 0 ? .kept : .earned)
        }
    }

    /// The word for it in a format that programs read.
    package var name: String {
        switch self {
        case .earned: "earned"
        case .missingWork: "missingWork"
        case .kept: "kept"
        case .lost: "lost"
        case .notRun: "notRun"
        case .notJudged: "notJudged"
        }
    }

    /// Why the test lost points; nil if it lost none.
    package var cause: String? {
        switch self {
        case .earned, .kept, .notJudged: nil
        case .missingWork(let cause), .lost(let cause): cause
        case .notRun: "not run"
        }
    }
}
