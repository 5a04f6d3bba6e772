import Simulation

/// Thrown by a runner whose budget is used up. The search then returns its best result so far.
package struct OutOfBudget: Error {
    package init() {}
}

/// Shrinks a failing run, so that it has fewer events and fewer non-default choices.
///
/// The shrinker knows nothing about tests or labs. It changes the run's choices, runs the test again, and keeps each
/// change that produces the same kind of failure (MacIver and Donaldson, "Test-Case Reduction via Test-Case
/// Generation", 2020). If the failure does not depend on the test's expectations, it also omits parts of the test.
package struct Shrinker {
    /// Runs experiments and returns their outcomes in order.
    package typealias Runner = ([Experiment]) throws -> [Outcome]

    /// A run that has the failure.
    package struct Run: Sendable {
        /// The seed for the random numbers that lab code draws.
        package let seed: UInt64
        /// Its choices.
        package let script: ChoiceScript
        /// Its outcome.
        package let outcome: Outcome

        /// What the shrinker minimises. Events weigh most, because people have to read them.
        fileprivate let size: Int

        package init(seed: UInt64, script: ChoiceScript, outcome: Outcome) {
            self.seed = seed
            self.script = script
            self.outcome = outcome
            size = 8 * outcome.eventCount + script.oddChoices
        }
    }

    private typealias Edit = (inout ChoiceScript) -> Void

    /// Ends a pass that has stopped making progress.
    private struct Stalled: Error {}

    /// The cost of starting a run, in steps.
    private static let overhead: Int = 200
    /// A run with more events is hard to read, and worth a longer search.
    package static let readableEvents: Int = 200

    /// Whether the search ended because no change helped, and not because its budget ran out.
    package private(set) var isComplete: Bool = true
    /// Receives each run that is the smallest so far.
    package var didShrink: ((Run) -> Void)?

    private let run: Runner
    /// How many more steps all runs may take together.
    private var budget: Int
    /// How many steps the current pass may take without shrinking the run, and how many of them remain.
    private var allowance: Int = 0
    private var patience: Int = 0
    private var best: Run
    /// The best run at the last significant improvement, or at the start of the pass.
    private var lastGain: Run
    private var tried: Set<Experiment> = []
    private var random: SeededGenerator = SeededGenerator(seed: 1)

    /// - Parameters:
    ///   - seed: the seed of the run to shrink.
    ///   - original: the outcome of the failing run, including its script.
    ///   - steps: the budget of steps for all runs together.
    ///   - run: runs experiments.
    package init(seed: UInt64, original: Outcome, steps: Int = 1_200_000, run: @escaping Runner) {
        best = Run(seed: seed, script: original.script ?? ChoiceScript(), outcome: original)
        lastGain = best
        budget = steps
        self.run = run
    }

    /// Shrinks the run until no change helps or the budget is used up.
    /// - Returns: the smallest run that was found.
    package mutating func shrink() throws -> Run {
        do {
            try omitExpectations()
            var idleRounds = 0
            while idleRounds < (canOmit && best.outcome.eventCount > Self.readableEvents ? 3 : 1) {
                let before = best
                try pass(patience: canOmit ? 60_000 : 30_000) { try $0.tryRandomChanges() }
                try pass(patience: 40_000) { try $0.omitParts() }
                try pass(patience: 20_000) { try $0.restoreWaits() }
                try pass(patience: 20_000) { try $0.resetLists() }
                try pass(patience: 20_000) { try $0.resetSpans() }
                idleRounds = best.isGain(over: before) ? 0 : idleRounds + 1
            }
        } catch is OutOfBudget {
            isComplete = false
        }
        return best
    }

    // MARK: - Omitting parts of the test

    private var canOmit: Bool { best.script.omitsExpectations }

    /// The parts of the test that may be omitted.
    private var spare: [(key: String, value: Spare)] {
        canOmit ? best.outcome.spare.filter { $0.key != Spare.expectations }.sorted { $0.key < $1.key } : []
    }

    /// Tries the run with the test's assertions disabled. A wrong value that an assertion caught is then reported as a
    /// linearizability violation at that read, and this becomes the failure to preserve.
    private mutating func omitExpectations() throws {
        guard let failure = best.outcome.failure, failure.isOfRule || failure.isUnsafe, !canOmit else { return }
        var script = best.script
        script[Spare.expectations] = [1]
        let outcome = try outcomes(of: [experiment(with: script)])[0]
        guard let found = outcome.failure, found.isOfRule, let script = outcome.script,
            found.rule == failure.rule || failure.isUnsafe && found.isUnsafe
        else { return }
        best = Run(seed: best.seed, script: script, outcome: outcome)
    }

    /// For each kind of test action, tries to omit all remaining occurrences, then each half, and so on (Zeller's delta
    /// debugging).
    private mutating func omitParts() throws {
        for parts in [1, 2, 4, 8, 16, 32, 64] {
            for (name, spare) in spare {
                let kept = (0..<spare.count).filter { best.script[name, $0] < spare.most }
                guard kept.count > parts / 2 else { continue }
                let length = (kept.count + parts - 1) / parts
                let amounts = length == 1 ? Array(1...spare.most) : [spare.most]
                try apply(
                    amounts.reversed().flatMap { amount in
                        kept.chunks(of: length).map { part in { $0.raise(part, to: amount, of: name) } }
                    })
            }
        }
    }

    /// Restores omitted waits where that helps: with shorter waits, a test polls more often and the run grows.
    private mutating func restoreWaits() throws {
        let name = "\(Spare.purpose) waiting"
        var length = best.script[name].count
        while length > 0 {
            try apply(best.script[name].chunks(of: length).map { span in { $0.delete(span.indices, of: name) } })
            try apply(best.script[name].chunks(of: length).map { span in { $0.clear(span.indices, of: name) } })
            length /= 2
        }
    }

    // MARK: - Random changes

    /// Tries random changes, such as a much smaller test with fresh choices. A rare failure seldom survives an edit to
    /// a long run, but a small test is cheap to rerun until it fails again.
    private mutating func tryRandomChanges() throws {
        while true { _ = try take((0..<4).map { _ in randomChange() }) }
    }

    private mutating func randomChange() -> Experiment {
        var script = best.script
        let rate = [0.15, 0.4, 0.8][Int(random.next(below: 3))]
        for (name, spare) in spare where random.chance(rate) { script.omitSome(of: name, spare, using: &random) }
        var change = experiment(with: script)
        let seed = random.next() >> 32
        switch random.next(below: 8) {
        case 0, 1: break
        case 2: change.plan.script = script.omissions
        case 3, 4: change.plan.turn = .init(step: Int(random.next(below: UInt64(best.outcome.steps + 1))), seed: seed)
        default:
            change.seed = seed
            change.plan = .init(script: script.omissions, turn: .init(step: 0, seed: seed))
        }
        // Draw a step limit. Twice the limit is half as likely, so short and long attempts share the budget equally.
        if canOmit { change.steps = min(stepLimit, 3000 << min(random.next().trailingZeroBitCount, 16)) }
        return change
    }

    // MARK: - Default choices

    /// The names of the choice lists that may be reset. Lists that omit test actions are excluded.
    private var names: [String] { best.script.lists.keys.filter { !Spare.isOmission($0) }.sorted() }

    /// Tries resetting choices to their defaults: all at once, then by kind, and then by topic.
    private mutating func resetLists() throws {
        try apply([{ $0 = $0.omissions }])
        let kinds = Dictionary(grouping: names) { name in name.filter { !$0.isNumber } }.sorted { $0.key < $1.key }
        try apply(kinds.map { kind in { script in for name in kind.value { script[name] = [] } } })
        try apply(names.map { name in { $0[name] = [] } })
    }

    /// Tries resetting or deleting progressively shorter spans of the choice lists. Deleting a span moves the later
    /// choices forward.
    private mutating func resetSpans() throws {
        var length = names.map { best.script[$0].count }.max() ?? 0
        while length > 0 {
            try apply(spans(of: length).map { name, span in { $0.clear(span, of: name) } })
            try apply(spans(of: length, withDefaults: true).map { name, span in { $0.delete(span, of: name) } })
            length /= 2
        }
    }

    /// - Parameter withDefaults: whether to include spans that hold only defaults, if their list has few spans.
    private func spans(of length: Int, withDefaults: Bool = false) -> [(String, Range<Int>)] {
        names.flatMap { name in
            let list = best.script[name]
            let all = list.chunks(of: length)
            return all.filter { withDefaults && all.count <= 16 || $0.contains { $0 != 0 } }.map { (name, $0.indices) }
        }
    }

    // MARK: - Running

    /// A candidate run's step limit. It has some slack, because a run with fewer events may take more steps.
    private var stepLimit: Int { best.outcome.steps + best.outcome.steps / 8 + 20 }

    private func experiment(with script: ChoiceScript) -> Experiment {
        var experiment = Experiment(seed: best.seed, plan: ChoicePlan(script: script))
        experiment.steps = stepLimit
        experiment.wantsScript = true
        return experiment
    }

    /// Runs a pass until it ends, or has taken `patience` steps without shrinking the run. It gets at least a few runs.
    private mutating func pass(patience: Int, _ body: (inout Shrinker) throws -> Void) throws {
        // Give up sooner if the run already fits on a screen.
        allowance = patience * min(max(best.outcome.eventCount, 5), 50) / 50
        renewPatience()
        do { try body(&self) } catch is Stalled {}
    }

    private mutating func renewPatience() {
        patience = max(allowance, 3 * best.outcome.steps)
        lastGain = best
    }

    /// Tries each edit separately, and then combines the successful ones, because most edits are independent.
    private mutating func apply(_ edits: [Edit]) throws {
        // The size of a batch decides what is found, so it must not depend on the number of cores.
        for batch in edits.chunks(of: min(16, max(2, 12_000 / stepLimit))) {
            let base = experiment(with: best.script)
            func edited(by edits: [Edit]) -> Experiment {
                var experiment = base
                for edit in edits { edit(&experiment.plan.script!) }
                return experiment
            }
            let helped = zip(batch, try take(batch.map { edited(by: [$0]) })).filter(\.1).map(\.0)
            if helped.count > 1 { _ = try take([edited(by: helped)]) }
        }
    }

    /// Runs experiments, and keeps the smallest run that has the failure.
    /// - Returns: for each experiment, whether it beat the run that was best before this call.
    private mutating func take(_ experiments: [Experiment]) throws -> [Bool] {
        guard patience > 0 else { throw Stalled() }
        let known = best
        let new = experiments.filter { tried.insert($0).inserted }
        var smaller: Set<Experiment> = []
        for (experiment, outcome) in zip(new, try outcomes(of: new)) {
            patience -= outcome.steps + Self.overhead
            guard known.outcome.failure?.isLike(outcome.failure) == true,
                outcome.eventCount <= known.outcome.eventCount, let script = outcome.script
            else { continue }
            let run = Run(seed: experiment.seed, script: script, outcome: outcome)
            if run.size < known.size { smaller.insert(experiment) }
            if run.size < best.size { best = run }
        }
        if best.size < known.size { didShrink?(best) }
        if best.isGain(over: lastGain) { renewPatience() }
        return experiments.map(smaller.contains)
    }

    private mutating func outcomes(of experiments: [Experiment]) throws -> [Outcome] {
        guard budget > 0 else { throw OutOfBudget() }
        let outcomes = try run(experiments)
        budget -= outcomes.reduce(0) { $0 + $1.steps }
        return outcomes
    }
}

extension Shrinker.Run {
    /// Whether this run is sufficiently smaller than `other` to justify continuing the search.
    fileprivate func isGain(over other: Self) -> Bool { size < other.size - other.size / 32 }
}

extension Array {
    fileprivate func chunks(of length: Int) -> [ArraySlice<Element>] {
        stride(from: 0, to: count, by: length).map { self[$0..<Swift.min($0 + length, count)] }
    }
}
