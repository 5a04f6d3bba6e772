/// Estimates how long a job will still take, for a line of progress.
package struct TimeLeft: CustomStringConvertible, Sendable {
    private let end: ContinuousClock.Instant

    /// Assumes that the job keeps its pace. The amounts of work can have any unit.
    /// - Returns: nil if no work has been done yet.
    package init?(done: Double, remaining: Double, after elapsed: Duration) {
        guard done > 0 else { return nil }
        end = .now + .seconds(min(elapsed / .seconds(1) * remaining / done, 1e9))
    }

    /// Such as `about 40 s left`. It counts down.
    package var description: String {
        let seconds: Double = max(1, (end - .now) / .seconds(1))
        func rounded(to unit: Double) -> Int { Int((seconds / unit).rounded(.up)) }
        let amount: String =
            seconds <= 90
            ? "\(5 * rounded(to: 5)) s" : seconds <= 7200 ? "\(rounded(to: 60)) min" : "\(rounded(to: 3600)) h"
        return "about \(amount) left"
    }
}
