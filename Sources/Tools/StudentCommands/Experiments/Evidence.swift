import Experiments
import Foundation
import RunRecord
import Simulation

/// What `labs why` finds out about a shrunk run within its time limit.
package struct Evidence {
    /// The step that makes the failure likely: most reruns that diverge after it fail, but few that diverge before it
    /// do.
    struct TurningPoint {
        let time: UInt64
        /// The failure rates of reruns that diverge before and after the step.
        let before, after: Double
        /// The random choices of that step.
        let choices: [String]
        /// The machine on which several tasks raced to run in that step; nil if there was no race.
        let racingMachine: String?
    }

    /// The fraction of the time limit that shrinking may use.
    package static let shareOfShrinking: Double = 0.7

    var outcome: Outcome
    /// The raw record and its parsed form. Both are nil if the run is too long.
    var record: Data?
    var run: RecordedRun?
    /// Whether other seeds all have the same failure; nil if the time ran out.
    var failsWithEverySeed: Bool?
    /// The fraction of reruns that fail, by the time at which they diverge. It is empty if it was not measured.
    var curve: [(time: UInt64, share: Double)] = []
    var turningPoint: TurningPoint?

    /// When the violation occurred, which can be long before it was detected.
    var harm: UInt64 { min(outcome.end, run?.failure?["t"]?.number.map(UInt64.init(clamping:)) ?? .max) }
}

extension Evidence {
    /// - Parameter needsRecord: whether to record the run even if that exceeds the time limit.
    package init(about shrunk: Shrinker.Run, savedIn path: String, _ failed: FailedRun, needsRecord: Bool) throws {
        self.init(outcome: shrunk.outcome)
        record = try failed.record(shrunk, savedIn: path, isOptional: !needsRecord)
        run = try record.map { try RecordedRun(reading: Array($0)) }
        let search = MomentSearch(seed: shrunk.seed, original: outcome) { try failed.run($0) }
        func stopped(at step: Int) -> Experiment {
            var experiment = Experiment(seed: shrunk.seed, plan: ChoicePlan(script: shrunk.script))
            experiment.steps = max(2, step)
            return experiment
        }
        do {
            failsWithEverySeed = try search.failsWithEverySeed()
            guard failsWithEverySeed == false else { return }
            let finding = try search.find()
            curve = zip(try failed.run(finding.curve.map { stopped(at: $0.step) }), finding.curve).map {
                ($0.end, $1.share)
            }
            guard let jump = finding.decisive else { return }
            let next = try failed.run([stopped(at: jump.step + 1)])[0]
            turningPoint = TurningPoint(
                time: next.end, before: jump.before.share, after: jump.after.share, choices: next.lastChoices,
                racingMachine: next.racingMachine)
        } catch is OutOfBudget {}
    }
}
