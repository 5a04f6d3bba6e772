import BuildLayout

/// Shows how many of a submission's tests are graded, and how long the others will take.
struct GradingProgress: Sendable {
    private let note: ProgressNote
    private let total: Int
    private let start: ContinuousClock.Instant = .now

    /// Create it when the first test starts.
    init(of total: Int, on note: ProgressNote) {
        self.note = note
        self.total = total
        say(graded: 0)
    }

    func say(graded: Int) {
        // Tests differ too much for an estimate from one or two.
        let timeLeft: TimeLeft? =
            graded < 3 || graded >= total
            ? nil : TimeLeft(done: Double(graded), remaining: Double(total - graded), after: .now - start)
        note.sayAndLog("\(graded) of \(total) tests are graded" + (timeLeft.map { ", \($0)" } ?? ""))
    }
}
