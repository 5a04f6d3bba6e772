import Experiments
import Simulation

extension Scenario {
    /// Runs the scenario with changed choices.
    /// - Returns: the outcome, up to the experiment's limits.
    package func run(_ experiment: Experiment) -> Outcome {
        // A run is faster without a `ChoiceBook`.
        let isOrdinary = experiment.plan == ChoicePlan() && experiment.steps == nil && !experiment.wantsScript
        let book =
            isOrdinary
            ? nil : ChoiceBook(seed: experiment.seed, plan: experiment.plan, isKept: experiment.wantsScript)
        let world = world(seed: experiment.seed, steps: experiment.steps, choices: book)
        if let end = experiment.end {
            world.simulator.schedule(EarlyEnd(of: world.simulator), at: VirtualTime(nanoseconds: end))
        }
        let (_, finding, _) = simulate(in: world)
        let failure = finding?.failure
        let simulator = world.simulator
        let steps = book?.lastStep ?? simulator.steps
        let isCut =
            failure?.kind == .givenUp
            || experiment.steps.map { failure?.kind == .tooManySteps && steps >= $0 } == true
        // A non-fatal finding can fail the test. The experiment must stop at that finding, so rerun with it as fatal.
        let slip = isCut || failure?.severity.isSlip == true ? chargedSlip(in: world) : nil
        if let slip, judge.target == nil {
            var untilSlip = self
            untilSlip.judge.target = slip.kind
            return untilSlip.run(experiment)
        }
        let hasScript = experiment.wantsScript && (experiment.steps == nil || failure != nil && !isCut)
        return Outcome(
            failure: isCut ? nil : failure.map(Outcome.Failure.init),
            steps: steps, end: simulator.now.nanoseconds, digest: simulator.trace.digest.description,
            eventCount: simulator.trace.count,
            events: TraceReport.plainEvents(experiment.events, in: simulator.trace, names: world.names),
            script: hasScript ? book?.script : nil, spare: book?.spare ?? [:])
    }

    private func chargedSlip(in world: World) -> LabFailure? {
        judge.verdict(ending: nil, tolerated: world.findings.tolerated).failure?.failure
    }
}

extension Outcome.Failure {
    package init(_ failure: LabFailure) {
        let place: [Int?] = failure.nodes.map { $0 } + [failure.term, failure.index]
        // A missed time bound does not count as an invariant violation, because it assumes that the whole test runs.
        let isInvariant = failure.isOfRule && (failure.severity != .liveness || failure.isMisbehaviour)
        self.init(rule: failure.kind.rawValue, place: place, message: failure.message, isOfRule: isInvariant)
        isSlip = failure.severity.isSlip
        isUnsafe = failure.severity == .safety
    }
}

/// Stops a run at a chosen time.
package final class EarlyEnd: Event {
    private unowned let simulator: Simulator
    package let machine: Machine? = nil

    package init(of simulator: Simulator) { self.simulator = simulator }

    package func happen() { simulator.stop(with: LabFailure(.givenUp, message: "the experiment reached its limit.")) }
}

extension LabFailure.Kind {
    /// The experiment reached its own limit before the run ended.
    fileprivate static let givenUp = Self(rawValue: "givenUp")
    /// The run exceeded its limit on steps.
    fileprivate static let tooManySteps = Self(rawValue: SimulationFailure.Kind.tooManySteps.rawValue)
}
