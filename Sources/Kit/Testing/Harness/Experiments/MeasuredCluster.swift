import Experiments
import Simulation

/// A cluster that can measure a solution for `labs compare`. The measurements run in place of the test that creates it.
package protocol MeasuredCluster: Cluster {
    /// The metrics.
    static var yardstick: Yardstick { get }
    /// One setup for each run.
    static var measuredSetups: [Setup] { get }

    /// The names of the metrics that concern only later parts than this one, such as `Lab2A`.
    static func figures(after part: String) -> [String]

    /// Measures every metric that the meter wants, with no faults except those that it injects itself.
    func measure(with meter: Meter) async throws
}

extension MeasuredCluster {
    package static func figures(after part: String) -> [String] { [] }
}

/// Collects a cluster's measurements.
package final class Meter: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    package private(set) var samples: [String: [Double]] = [:]
    private var omitted: [String] = []

    /// False for a later part's metric. The solution may lack that feature, so measuring it could end the run.
    package func wants(_ figure: String) -> Bool { !omitted.contains(figure) }

    package func note(_ value: Double, as figure: String) { samples[figure, default: []].append(value) }

    /// Records a time in milliseconds.
    package func note(_ time: Duration, as figure: String) { note(time / .milliseconds(1), as: figure) }

    /// Measures a solution with a type of cluster.
    /// - Returns: the samples, and the failure that ended the run early, if any. There are no samples unless the type
    ///   is a `MeasuredCluster`.
    static func run(_ experiment: Experiment, against type: any Cluster.Type) -> Outcome {
        guard let type = type as? any MeasuredCluster.Type else { return Outcome(failure: nil) }
        return measure(type, part: experiment.measuredPart, seed: experiment.seed)
    }

    private static func measure<Subject: MeasuredCluster>(_ type: Subject.Type, part: String?, seed: UInt64) -> Outcome
    {
        let meter = Meter()
        meter.omitted = part.map(type.figures) ?? []
        let results = type.measuredSetups.map { setup in
            Scenario(type, setup, timeLimit: .seconds(600), stepLimit: .max) { try await $0.measure(with: meter) }
                .run(seed: seed)
        }
        let failure = results.lazy.compactMap(\.failure).first
        var outcome = Outcome(failure: failure.map(Outcome.Failure.init))
        outcome.measured = Measured(by: type.yardstick.keeping(where: meter.wants), samples: meter.samples)
        return outcome
    }
}
