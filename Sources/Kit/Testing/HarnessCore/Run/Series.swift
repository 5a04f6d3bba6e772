import Experiments
import Simulation

/// A `Scenario` with its cluster type erased.
package protocol Runnable: Sendable {
    var fixedSeed: UInt64? { get set }
    var checks: SafetyChecks { get set }
    var keepsExpectations: Bool { get set }
    var context: RunContext { get set }
    var judge: Judge { get }
    var willStart: (@Sendable (any Cluster, World) -> Void)? { get set }
    func run(seed: UInt64, isRecorded: Bool, choices: ChoiceBook?) -> RunResult
    func run(_ experiment: Experiment) -> Outcome
    func run(seed: UInt64, choices: ChoiceBook?, observedBy observe: (World) -> Void) -> (any Cluster, digest: String)
}

extension Scenario: Runnable {}

/// The runs of a test for one seed.
///
/// The first run uses that seed, and later runs use seeds derived from it. A search continues until its step budget is
/// spent, and its rare faults have occurred. A scripted test continues only if it has crash points, or has missed a
/// `Mark`.
package struct Series {
    /// The most runs in which a scripted test tries to reach its marks.
    private static let attempts: Int = 5

    /// A search's step budget, after which it starts no further run; zero for a scripted test.
    package let steps: Int
    /// Whether a missed mark causes another run.
    let retries: Bool
    let hasRareFaults: Bool
    package var context: RunContext = RunContext()
    private let makeScenario: (UInt64, RunContext) -> any Runnable

    /// - Parameter scenario: receives a run's own seed, and the context for any trial runs that it makes itself.
    package init(
        steps: Int = 0, retries: Bool, hasRareFaults: Bool = false,
        scenario: @escaping (UInt64, RunContext) -> any Runnable
    ) {
        self.steps = steps
        self.hasRareFaults = hasRareFaults
        self.retries = retries
        makeScenario = scenario
    }

    package init(
        steps: Int = 0, retries: Bool, hasRareFaults: Bool = false, scenario: @escaping (UInt64) -> any Runnable
    ) {
        self.init(steps: steps, retries: retries, hasRareFaults: hasRareFaults) { seed, _ in scenario(seed) }
    }

    /// The scenario for a run's own seed.
    package func scenario(_ seed: UInt64) -> any Runnable {
        var scenario: any Runnable = makeScenario(seed, context)
        scenario.context = context
        return scenario
    }

    /// The same runs in another context.
    package func with(_ change: (inout RunContext) -> Void) -> Series {
        var series: Series = self
        change(&series.context)
        return series
    }

    /// - Returns: the failed run, or else the first run with the marks of all runs. Its seed is set to `seed`.
    package func run(seed: UInt64, isRecorded: Bool = false) -> RunResult {
        if let choices = context.choices(seed: seed) {
            return scenario(seed).run(seed: seed, isRecorded: isRecorded, choices: choices)
        }
        var result = continuing(decisiveRun(of: seed, isRecorded: isRecorded), seed: seed, isRecorded: isRecorded)
        result.verdict.seed = seed
        return result
    }

    /// Runs an experiment on its seed or, if `isSeries` is set, on the run that fails in that seed's series.
    package func run(_ experiment: Experiment) -> Outcome {
        var experiment = experiment
        if experiment.isSeries { experiment.seed = decisiveRun(of: experiment.seed).seed }
        var outcome = scenario(experiment.seed).run(experiment)
        if experiment.isSeries { outcome.seed = experiment.seed }
        return outcome
    }

    /// Returns the first failed run, or else the first run. The result keeps that run's own seed.
    package func decisiveRun(of seed: UInt64, isRecorded: Bool = false) -> RunResult {
        var runs: Int = 1
        func run(_ seed: UInt64, isRecorded: Bool) -> RunResult {
            runs += 1
            return RunOutput.labelling("Run \(runs) of this seed, with a new cluster", in: context) {
                scenario(seed).run(seed: seed, isRecorded: isRecorded, choices: nil)
            }
        }
        var result = scenario(seed).run(seed: seed, isRecorded: isRecorded, choices: nil)
        if result.failure == nil, !result.crashPoints.isEmpty {
            let base = CrashPoint.shortened(seed)
            let plain = base == seed ? result : run(base, isRecorded: isRecorded)
            if plain.failure != nil { return plain }
            for point in plain.crashPoints {
                let next = run(point.seed(from: base), isRecorded: false)
                if next.failure != nil { return isRecorded ? run(next.seed, isRecorded: true) : next }
                result.addCoverage(of: next)
                result.verdict.statistics.add(next.statistics)
            }
            return result
        }
        var seeds = SeededGenerator(seed: seed, purpose: "series")
        var count = 1
        let steps: Int = max(steps, result.searchSteps)
        var missing: [RareFault] = hasRareFaults ? RareFault.due(in: seed, budget: steps) : []
        var spent: Int = 0
        func account(for run: RunResult) {
            guard hasRareFaults, let fault = RareFault(seed: run.seed) else { return spent += run.steps }
            missing.removeAll { $0 == fault }
        }
        account(for: result)
        while result.failure == nil {
            let isDue: Bool = spent < steps || retries && count < Self.attempts && result.marks.values.contains(false)
            guard isDue || !missing.isEmpty else { break }
            let own: UInt64 = seeds.next()
            guard isDue || RareFault(seed: own).map(missing.contains) == true else { continue }
            let next = run(own, isRecorded: false)
            if next.failure != nil { return isRecorded ? run(next.seed, isRecorded: true) : next }
            count += 1
            account(for: next)
            result.addExcuse(of: next)
            result.addCoverage(of: next)
            if steps > 0 { result.verdict.statistics.add(next.statistics) }
        }
        return result
    }
}
