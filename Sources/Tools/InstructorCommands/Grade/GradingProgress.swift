import Foundation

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

    func say(graded: Int) { note.sayAndLog(Self.text(graded: graded, of: total, after: .now - start)) }

    static func text(graded: Int, of total: Int, after elapsed: Duration) -> String {
        let text: String = "\(graded) of \(total) tests are graded"
        // Tests differ too much for an estimate from one or two.
        guard graded >= 3, graded < total else { return text }
        let seconds: Double = elapsed / .seconds(1) / Double(graded) * Double(total - graded)
        let left: String =
            seconds < 90 ? "\(Int((seconds / 5).rounded(.up)) * 5) s" : "\(Int((seconds / 60).rounded())) min"
        return "\(text), about \(left) left"
    }
}
