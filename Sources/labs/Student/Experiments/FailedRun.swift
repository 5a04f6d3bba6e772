import Experiments
import Foundation
import GradePolicy
import Simulation

/// A run that failed, and the means to make it again with other choices.
package final class FailedRun {
    /// `Target.Class/method`.
    let test: String
    let seed: UInt64
    /// The outcome of the run, with the choices that it made.
    package let original: Outcome
    let failure: Outcome.Failure
    private let bundle: String
    private let pool: ExperimentPool
    private let note: ProgressNote
    private var count = 0

    /// The display name of the run.
    var name: String { "\(test), seed 0x\(String(seed, radix: 16))" }

    /// Takes `TEST --seed S [--graders BUNDLE]`, and makes that run.
    /// - Returns: nil, after printing a note, if the run passes.
    /// - Throws: `CommandError` if it took its process with it, so that nothing more can be learnt.
    convenience init?(_ arguments: inout Arguments) throws {
        let seed = try Self.seed(in: arguments.option("--seed"))
        let graders = try arguments.option("--graders")
        let words = try arguments.rest()
        guard let seed, words.count == 1 else {
            throw CommandError("name one test and its seed, such as testReElection --seed 0x2a.", status: 2)
        }
        let note = ProgressNote()
        defer { note.end() }
        let bundle = try graders ?? TestBundle.build(for: words[0], note)
        try self.init(of: TestBundle.find(words[0], in: bundle), seed: seed, in: bundle, note)
    }

    /// Makes a run.
    /// - Parameters:
    ///   - test: `Target.Class/method`.
    ///   - bundle: the built graders.
    /// - Returns: nil, after printing a note, if the run passes.
    /// - Throws: `CommandError` if it took its process with it, so that nothing more can be learnt.
    package init?(
        of test: String, seed: UInt64, plan: ChoicePlan = ChoicePlan(), profile: Profile = .chosen, in bundle: String,
        _ note: ProgressNote
    ) throws {
        (self.test, self.bundle, self.note) = (test, bundle, note)
        note.say("running \(test)")
        pool = ExperimentPool(bundle: bundle, test: test, profile: profile)
        var first = Experiment(seed: seed)
        (first.plan, first.wantsScript, first.isSeries) = (plan, true, plan == ChoicePlan())
        original = try pool.run([first])[0]
        self.seed = original.seed ?? seed
        guard let failure = original.failure else {
            print("\(test) passes with seed 0x\(String(seed, radix: 16)): there is no failure to analyze.")
            return nil
        }
        self.failure = failure
        guard original.script != nil else {
            throw CommandError(
                "\(name) stops its whole process (\(failure.rule)), so this command cannot analyze it. "
                    + "Run it with "
                    + "'swift test': the lines above the report show where it happened.")
        }
    }

    private static func seed(in text: String?) throws -> UInt64? {
        guard let text else { return nil }
        guard let seed = text.hasPrefix("0x") ? UInt64(text.dropFirst(2), radix: 16) : UInt64(text) else {
            throw CommandError("--seed \(text) is not a seed: write a number such as 42 or 0x2a.", status: 2)
        }
        return seed
    }

    /// The run as it was, up to a step.
    /// - Parameter events: how many of the last events to return.
    func look(until step: Int, events: Int = 0) -> Experiment {
        var experiment = Experiment(seed: seed)
        (experiment.steps, experiment.events) = (max(2, step), events)
        return experiment
    }

    /// Runs experiments, and shows their count on a terminal.
    func run(_ experiments: [Experiment]) throws -> [Outcome] {
        note.say("\(count) runs with different random choices")
        count += experiments.count
        return try pool.run(experiments)
    }

    /// Makes the run once more, and writes all of it down.
    func record() throws -> Data { try recordRun(of: test, seed: "\(seed)", in: bundle, note) }

    /// Makes the run smaller.
    /// - Returns: the smallest run that fails in the same way, and the outcome of repeating it, with its
    ///   last events.
    package func shrink() throws -> (smallest: Shrinker.Run, outcome: Outcome) {
        var shrinker = Shrinker(seed: seed, original: original, run: run)
        let smallest = try shrinker.shrink()
        // Run it exactly as a replay will.
        var last = Experiment(seed: smallest.seed, plan: ChoicePlan(script: smallest.script))
        last.events = 1024
        let outcome = try run([last])[0]
        guard outcome.digest == smallest.outcome.digest else {
            throw CommandError(
                "the smallest run of \(name) changed when it was repeated. Check your code for nondeterminism."
            )
        }
        return (smallest, outcome)
    }

    /// No more runs follow.
    func end() { note.end() }
}
