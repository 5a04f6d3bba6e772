import Experiments
import Simulation

extension Scenario {
    /// Runs the scenario with changed choices.
    /// - Returns: what came of it, as far as the experiment goes.
    package func run(_ experiment: Experiment) -> Outcome {
        // Who only wants to know what came of a seed need not wait until each choice is noted.
        let isOrdinary = experiment.plan == ChoicePlan() && experiment.steps == nil && !experiment.wantsScript
        let book =
            isOrdinary
            ? nil : ChoiceBook(seed: experiment.seed, plan: experiment.plan, isKept: experiment.wantsScript)
        let world = world(seed: experiment.seed, steps: experiment.steps, choices: book)
        if experiment.wantsStates { world.states = [] }
        if let end = experiment.end {
            world.simulator.schedule(End(of: world.simulator), at: VirtualTime(nanoseconds: end))
        }
        let (_, finding, _) = hold(in: world)
        let failure = finding?.failure
        let simulator = world.simulator
        let steps = book?.lastStep ?? simulator.steps
        let isCut =
            failure?.kind == .givenUp
            || experiment.steps.map { failure?.kind == .tooManySteps && steps >= $0 } == true
        // A slip that fails the test has not ended the run, but an experiment is about the moment when it happened.
        let slip = isCut || failure?.severity.isSlip == true ? chargedSlip(in: world) : nil
        if let slip, judge.target == nil {
            var untilSlip = self
            untilSlip.judge.target = slip.kind
            return untilSlip.run(experiment)
        }
        var outcome = Outcome(
            failure: isCut ? nil : failure.map(Outcome.Failure.init),
            steps: steps, end: simulator.now.nanoseconds, digest: simulator.trace.digest.description,
            eventCount: simulator.trace.count,
            events: TraceReport.plainEvents(experiment.events, in: simulator.trace, names: world.names),
            lastChoices: (book?.names(ofStep: steps - 1) ?? []).map { $0.words(world.names) }.uniqued(),
            script: experiment.wantsScript ? book?.script : nil, spare: book?.spare ?? [:])
        outcome.states = world.states
        return outcome
    }

    private func chargedSlip(in world: World) -> LabFailure? {
        judge.verdict(ending: nil, tolerated: world.findings.tolerated).failure?.failure
    }
}

extension Outcome.Failure {
    init(_ failure: LabFailure) {
        let place: [Int?] = failure.nodes.map { $0 } + [failure.term, failure.index]
        self.init(
            rule: failure.kind.rawValue, place: place, message: failure.message, isOfRule: failure.isOfRule)
        isSlip = failure.severity.isSlip
    }
}

/// Nobody wants to know how the run goes on.
private final class End: Event {
    private unowned let simulator: Simulator
    let machine: Machine? = nil

    init(of simulator: Simulator) { self.simulator = simulator }

    func happen() { simulator.stop(with: LabFailure(.givenUp, message: "the experiment reached its limit.")) }
}

extension LabFailure.Kind {
    /// An experiment was over before the run was.
    fileprivate static let givenUp = Self(rawValue: "givenUp")
    /// The run took more steps than it may; `SimulationFailure` names it.
    fileprivate static let tooManySteps = Self(rawValue: SimulationFailure.Kind.tooManySteps.rawValue)
}
