import Foundation

/// The fraction of a sample of runs in which an event occurred.
package struct Proportion: Sendable, Equatable {
    /// The number of runs in which the event occurred.
    package var hits: Int
    /// The total number of runs.
    package var runs: Int

    /// - Parameters:
    ///   - hits: the number of runs in which the event occurred.
    ///   - runs: the total number of runs.
    package init(hits: Int = 0, runs: Int = 0) {
        self.hits = hits
        self.runs = runs
    }

    /// The 97.5 % quantile of the normal distribution, for a two-sided 95 % interval.
    private static let quantile = 1.959964

    /// The 95 % confidence interval for the true fraction. It is `0...1` if there were no runs.
    ///
    /// This is the Wilson score interval (E. B. Wilson, 1927). The normal approximation has zero width when there are
    /// no hits, which is the case that matters most here. Wilson's interval remains accurate for rare events and small
    /// samples (Brown, Cai and DasGupta, "Interval Estimation for a Binomial Proportion", 2001).
    package var interval: ClosedRange<Double> {
        guard runs > 0 else { return 0...1 }
        let count = Double(runs)
        let share = Double(hits) / Double(runs)
        let square = Self.quantile * Self.quantile
        let centre = share + square / (2 * count)
        let reach = Self.quantile * (share * (1 - share) / count + square / (4 * count * count)).squareRoot()
        let scale = 1 + square / count
        // Make the bounds 0 and 1 exact, despite rounding errors.
        let least = hits == 0 ? 0 : max(0, (centre - reach) / scale)
        let most = hits == runs ? 1 : min(1, (centre + reach) / scale)
        return least...most
    }

    /// The interval as text, such as `0.05 to 0.44 %`.
    package var words: String {
        "\(Self.percent(interval.lowerBound)) to \(Self.percent(interval.upperBound)) %"
    }

    /// Formats a fraction as a percentage with about two significant digits.
    private static func percent(_ share: Double) -> String {
        let percent = share * 100
        let text = String(format: percent >= 9.95 ? "%.0f" : percent >= 0.995 ? "%.1f" : "%.2f", percent)
        return text.contains(".") ? text.replacing(/\.?0+$/, with: "") : text
    }
}
