import Simulation

/// Finds the step at which a failure became inevitable, and the step at which it became much more likely. The latter is
/// often where a bug first had an effect.
///
/// The search replays the run up to a step and then continues it many times with new random choices. The fraction of
/// these reruns that fail in the same way forms a curve over the steps, which reaches 1 when the failure is inevitable.
/// The reruns get no faults beyond the test's own, because those could make correct code miss a deadline too.
package struct MomentSearch {
    /// The results of the reruns that diverge at one step.
    package struct Point: Sendable {
        /// The first step whose choices were redrawn.
        package let step: Int
        /// Whether each of the runs had the same failure.
        fileprivate let fails: [Bool]

        /// How many of the runs had the same failure.
        package var failures: Int { fails.count { $0 } }
        /// The fraction of the reruns that had the same failure.
        package var share: Double { fails.isEmpty ? 0 : Double(failures) / Double(fails.count) }
    }

    /// A step after which more reruns fail than before.
    package struct Jump: Sendable {
        /// The reruns that diverge just before the step, and those that diverge just after it.
        package let before, after: Point

        /// The step.
        package var step: Int { before.step }
        package var rise: Double { after.share - before.share }
    }

    /// The result of the search.
    package struct Finding: Sendable {
        /// The curve, sampled at regular intervals.
        package let curve: [Point]
        /// The step that most increased the probability of the failure before it became inevitable, if there is a clear
        /// one.
        package let climb: Jump?
        /// The step at which the failure became inevitable.
        package let seal: Jump

        /// The step that changed the odds most, unless the curve rises only gradually.
        package var decisive: Jump? {
            [climb, seal].compactMap(\.self).filter { $0.rise >= 0.5 }.max { $0.rise < $1.rise }
        }
    }

    /// Runs experiments and returns their outcomes in order.
    package typealias Runner = ([Experiment]) throws -> [Outcome]

    /// The number of intervals of the curve.
    private static let parts: Int = 6
    /// The step budget for sampling the curve, and the maximum and minimum number of reruns for each point.
    private static let steps: Int = 100_000
    private static let mostRuns: Int = 20
    private static let fewestRuns: Int = 10
    /// The smallest rise in the failure rate that is not treated as noise.
    private static let leastRise: Double = 0.3
    /// How many other seeds must fail before the failure counts as independent of the seed.
    package static let seeds: Int = 12

    private let seed: UInt64
    private let original: Outcome
    private let run: Runner
    /// How many runs each point gets.
    private let runs: Int

    /// - Parameters:
    ///   - seed: the run's seed.
    ///   - original: the outcome of the failing run, including its script if the seed does not make all choices.
    ///   - run: runs experiments.
    package init(seed: UInt64, original: Outcome, run: @escaping Runner) {
        self.seed = seed
        self.original = original
        self.run = run
        let cost = max(1, Self.parts * original.steps)
        runs = min(Self.mostRuns, max(Self.fewestRuns, Self.steps / cost))
    }

    /// Whether the run fails in the same way with other seeds, so that no choice in it matters.
    package func failsWithEverySeed() throws -> Bool {
        let experiments = (1...UInt64(Self.seeds)).map { number in
            var experiment = Experiment(seed: number)
            guard let script = original.script?.omissions, !script.lists.isEmpty else { return experiment }
            experiment.plan = ChoicePlan(script: script, turn: .init(step: 0, seed: number))
            experiment.steps = 4 * original.steps + 2000
            return experiment
        }
        return try stride(from: 0, to: Self.seeds, by: 2).allSatisfy { first in
            try run(Array(experiments[first..<first + 2])).allSatisfy(isSame)
        }
    }

    /// Samples the whole run, and then searches for the steps that matter most.
    package func find() throws -> Finding {
        let end = original.steps + 1
        let parts = min(Self.parts, (end + 1) / 2)
        let curve =
            try points(at: (0..<parts).map { end * $0 / parts })
            + [Point(step: end, fails: Array(repeating: true, count: runs))]
        let seal = try seal(in: curve)
        let climb = try climb(in: curve.filter { $0.step < seal.step } + [seal.before])
        return Finding(curve: curve, climb: climb, seal: seal)
    }

    /// An inevitable failure stays inevitable, so bisection finds the last step that mattered.
    private func seal(in curve: [Point]) throws -> Jump {
        guard var open = curve.last(where: { $0.share < 1 }) else { return Jump(before: curve[0], after: curve[0]) }
        let end = curve.first { $0.step > open.step }!
        while true {
            var sealed = end
            while sealed.step - open.step > 1 {
                let middle = try middle(of: open, and: sealed)
                if middle.share < 1 { open = middle } else { sealed = middle }
            }
            // Confirm the result with all reruns, because the bisection repeats only some of them.
            let found = try points(at: [open.step, sealed.step])
            if found[1].share == 1 || sealed.step == end.step { return Jump(before: found[0], after: sealed) }
            open = found[1]
        }
    }

    /// Bisects the steepest interval, always taking the half that rises more.
    private func climb(in curve: [Point]) throws -> Jump? {
        let parts = zip(curve, curve.dropFirst()).map { Jump(before: $0, after: $1) }
        guard var part = parts.max(by: { $0.rise < $1.rise }), part.rise >= Self.leastRise else { return nil }
        while part.after.step - part.before.step > 1 {
            let middle = try middle(of: part.before, and: part.after)
            let halves = [Jump(before: part.before, after: middle), Jump(before: middle, after: part.after)]
            part = halves[0].rise > halves[1].rise ? halves[0] : halves[1]
        }
        let found = try points(at: [part.before.step, part.after.step])
        let jump = Jump(before: found[0], after: found[1])
        return jump.rise >= Self.leastRise ? jump : nil
    }

    private func points(at steps: [Int]) throws -> [Point] {
        let outcomes = try run(steps.flatMap { step in (0..<runs).map { experiment(from: step, number: $0) } })
        return steps.enumerated().map { index, step in
            Point(step: step, fails: outcomes[(index * runs)..<((index + 1) * runs)].map(isSame))
        }
    }

    /// Estimates the failure rate midway between two points. It repeats only the reruns that fail at one point and pass
    /// at the other.
    private func middle(of first: Point, and last: Point) throws -> Point {
        let step = (first.step + last.step) / 2
        let open = first.fails.indices.filter { first.fails[$0] != last.fails[$0] }
        var fails = first.fails
        for (number, outcome) in zip(open, try run(open.map { experiment(from: step, number: $0) })) {
            fails[number] = isSame(outcome)
        }
        return Point(step: step, fails: fails)
    }

    private func isSame(_ outcome: Outcome) -> Bool { outcome.failure?.rule == original.failure?.rule }

    private func experiment(from step: Int, number: Int) -> Experiment {
        var digest = Digest()
        for value in [seed, UInt64(number)] { digest.mix(value) }
        let turn = ChoicePlan.Turn(step: step, seed: digest.value)
        var experiment = Experiment(seed: seed, plan: ChoicePlan(script: original.script, turn: turn))
        // Limit the rerun, because a much later failure probably has a different cause.
        experiment.steps = original.steps + original.steps / 2 + 200
        return experiment
    }
}
