/// The metrics for one kind of cluster, and the likely causes of poor values. Each lab's grading module defines them.
package struct Yardstick: Codable, Sendable, Equatable {
    /// One metric. Lower values are better.
    package struct Figure: Codable, Sendable, Equatable {
        /// The name of the metric, such as `a command is committed`.
        package let name: String
        /// The unit, such as `ms`. It is empty for counts.
        package let unit: String
        /// The smallest difference that matters, in that unit.
        package let grain: Double
        /// Whether the 99th percentile is also compared.
        package let hasTail: Bool

        /// - Parameters:
        ///   - name: the name of the metric.
        ///   - unit: the unit, such as `ms`. It is empty for counts.
        ///   - grain: the smallest difference that matters, in that unit.
        ///   - hasTail: whether the 99th percentile is also compared.
        package init(_ name: String, _ unit: String, grain: Double, hasTail: Bool = false) {
            self.name = name
            self.unit = unit
            self.grain = grain
            self.hasTail = hasTail
        }
    }

    /// A possible cause of poor values.
    package struct Reason: Codable, Sendable, Equatable {
        /// The metrics that must all be significantly worse for this cause to apply.
        package let signs: [String]
        /// Other metrics that this cause can also make worse.
        package let effects: [String]
        /// The cause, in one sentence.
        package let sentence: String
        /// The relevant section of the paper.
        package let section: String
        /// The file of the reference solution that shows the technique.
        package let file: String

        /// - Parameters:
        ///   - signs: the metrics that must all be significantly worse.
        ///   - effects: other metrics that this cause can also make worse.
        ///   - sentence: the cause, in one sentence.
        ///   - section: the relevant section of the paper.
        ///   - file: the file of the reference solution that shows the technique.
        package init(_ signs: [String], and effects: [String] = [], _ sentence: String, section: String, file: String) {
            self.signs = signs
            self.effects = effects
            self.sentence = sentence
            self.section = section
            self.file = file
        }
    }

    /// What is measured, such as `Raft, 5 servers`.
    package let subject: String
    /// The metrics, in display order.
    package let figures: [Figure]
    /// The possible causes. The first one that applies is reported.
    package let reasons: [Reason]

    /// - Parameters:
    ///   - subject: what is measured.
    ///   - figures: the metrics, in display order.
    ///   - reasons: the possible causes. The first one that applies is reported.
    package init(subject: String, figures: [Figure], reasons: [Reason]) {
        self.subject = subject
        self.figures = figures
        self.reasons = reasons
    }

    /// The same yardstick with only some of its metrics. A cause whose signs are left out never applies.
    package func keeping(where isKept: (_ figure: String) -> Bool) -> Yardstick {
        Yardstick(subject: subject, figures: figures.filter { isKept($0.name) }, reasons: reasons)
    }
}

/// The measurements of one solution.
package struct Measured: Codable, Sendable {
    /// The name of the metric for the process's peak memory, in MB. It is measured outside the cluster.
    package static let memory = "memory that the process takes"

    /// The metrics that were measured.
    package let yardstick: Yardstick
    /// The samples of each metric, from all runs.
    package var samples: [String: [Double]]

    /// - Parameters:
    ///   - yardstick: the metrics that were measured.
    ///   - samples: the samples of each metric.
    package init(by yardstick: Yardstick, samples: [String: [Double]]) {
        self.yardstick = yardstick
        self.samples = samples
    }

    /// Adds the samples from another run of the same solution.
    package mutating func merge(_ other: Measured) { samples.merge(other.samples, uniquingKeysWith: +) }
}
