/// A side-by-side comparison of the measurements of two solutions.
package struct Comparison: Codable, Sendable {
    /// One metric, or its 99th percentile.
    package struct Row: Codable, Sendable {
        /// The name of the metric.
        package let name: String
        /// The unit, such as `ms`. It is empty for counts.
        package let unit: String
        /// The values for the learner's solution and the other solution. A value is nil if it could not be measured.
        package let learner, other: Double?
        /// Whether the learner's value is significantly worse.
        package let isWorse: Bool
        /// Whether this row is the 99th percentile of the metric above it.
        package let isTail: Bool
    }

    /// A likely cause of worse metrics.
    package struct Finding: Codable, Sendable {
        /// The metrics that the cause explains.
        package let figures: [String]
        /// The cause, in one sentence.
        package let sentence: String
        /// The relevant section of the paper.
        package let section: String
        /// The file of the reference solution that shows the technique.
        package let file: String
    }

    /// A value is significantly worse if it is larger by this factor and also by the metric's `grain`.
    package static let notable = 1.5
    /// The quantile that represents the tail of a metric.
    private static let tail = 0.99

    /// What was measured.
    package let subject: String
    /// The rows, in display order.
    package let rows: [Row]
    /// The likely causes.
    package let findings: [Finding]
    /// The reason why the learner's solution could not be measured completely, if any.
    package let problem: String?

    /// - Parameters:
    ///   - learner: the measurements of the learner's solution.
    ///   - other: the measurements of the solution that it is compared with.
    ///   - problem: the reason why the learner's solution could not be measured completely.
    package init(of learner: Measured, with other: Measured, problem: String? = nil) {
        self.problem = problem
        let yardstick = other.yardstick
        subject = yardstick.subject
        var worse: Set<String> = []
        rows = yardstick.figures.flatMap { figure in
            let samples = (learner.samples[figure.name] ?? [], other.samples[figure.name] ?? [])
            let shares = figure.hasTail ? [0.5, Self.tail] : [0.5]
            return shares.map { share in
                let values = (Self.quantile(share, of: samples.0), Self.quantile(share, of: samples.1))
                let isWorse = Self.isWorse(values.0, than: values.1, by: figure.grain)
                // A missing value means that the feature is not implemented yet, so suggest no cause for it.
                if isWorse, values.0 != nil { worse.insert(figure.name) }
                return Row(
                    name: share == 0.5 ? figure.name : "99th percentile", unit: figure.unit, learner: values.0,
                    other: values.1, isWorse: isWorse, isTail: share != 0.5)
            }
        }
        findings = Self.findings(for: worse, by: yardstick)
    }

    private static func isWorse(_ value: Double?, than other: Double?, by grain: Double) -> Bool {
        guard let other else { return false }
        // A missing value means that the operation never completed, which is worse than any measured value.
        guard let value else { return true }
        return value > notable * other && value - other >= grain
    }

    /// The nearest-rank quantile of the values; nil if there are none.
    static func quantile(_ share: Double, of values: [Double]) -> Double? {
        guard !values.isEmpty else { return nil }
        let rank = Int((share * Double(values.count)).rounded(.up))
        return values.sorted()[max(0, rank - 1)]
    }

    /// Attributes each worse metric to the first cause that applies, so that a cause with many effects is reported
    /// once.
    private static func findings(for worse: Set<String>, by yardstick: Yardstick) -> [Finding] {
        var open = worse
        return yardstick.reasons.compactMap { reason in
            guard open.isSuperset(of: reason.signs) else { return nil }
            let explained = open.intersection(reason.signs + reason.effects)
            open.subtract(explained)
            return Finding(
                figures: yardstick.figures.map(\.name).filter(explained.contains), sentence: reason.sentence,
                section: reason.section, file: reason.file)
        }
    }
}
