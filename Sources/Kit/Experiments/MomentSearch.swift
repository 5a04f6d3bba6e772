import Simulation

/// Finds the step at which a failure became inevitable, and the step at which it became much more likely. The latter is
/// often where a bug first had an effect.
///
/// The search replays the run up to a step and then continues it many times with new random choices, at loss rates from
/// 0 to 100 %. The fraction of these reruns that fail in the same way forms a curve over the steps. It rises as the
/// failure gets closer, and reaches 1 when the failure is inevitable.
///
/// Every step uses the same random numbers, so differences between two points on the curve are not due to chance
/// (common random numbers; Law and Kelton, "Simulation Modeling and Analysis", 11.2).
public struct MomentSearch {
    /// The results of the reruns that diverge at one step.
    public struct Point: Sendable {
        /// The first step whose choices were redrawn.
        public let step: Int
        /// Whether each of the runs had the same failure.
        fileprivate let fails: [Bool]

        /// How many of the runs had the same failure.
        public var failures: Int { fails.count { $0 } }
        /// The fraction of the reruns that had the same failure.
        public var share: Double { fails.isEmpty ? 0 : Double(failures) / Double(fails.count) }
    }

    /// A step after which more reruns fail than before.
    public struct Jump: Sendable {
        /// The reruns that diverge just before the step, and those that diverge just after it.
        public let before, after: Point

        /// The step.
        public var step: Int { before.step }
        fileprivate var rise: Double { after.share - before.share }
    }

    /// The result of the search.
    public struct Finding: Sendable {
        /// The curve, sampled at regular intervals.
        public let curve: [Point]
        /// The step that most increased the probability of the failure before it became inevitable, if there is a clear
        /// one.
        public let climb: Jump?
        /// The step at which the failure became inevitable.
        public let seal: Jump
    }

    /// Runs experiments and returns their outcomes in order.
    public typealias Runner = ([Experiment]) throws -> [Outcome]

    /// Into how many parts the run is cut first; the curve has a point in the middle of each, too.
    private static let parts = 6
    /// How many steps the runs for these parts may take; each point gets between so many runs.
    private static let (steps, mostRuns, fewestRuns) = (800_000, 40, 10)
    /// With less than this difference no step stands out.
    private static let leastRise = 0.1

    /// By up to 100 ms, which decides who becomes a candidate first.
    private static let lateness: UInt64 = 100_000_000

    private let seed: UInt64
    private let original: Outcome
    private let run: Runner
    /// How many runs each point gets.
    private let runs: Int

    /// - Parameters:
    ///   - seed: the run's seed.
    ///   - original: the outcome of the failing run.
    ///   - run: runs experiments.
    public init(seed: UInt64, original: Outcome, run: @escaping Runner) {
        (self.seed, self.original, self.run) = (seed, original, run)
        let cost = max(1, Self.parts * original.steps)
        runs = min(Self.mostRuns, max(Self.fewestRuns, Self.steps / cost))
    }

    /// Samples the whole run, and then searches for the steps that matter most.
    public func find() throws -> Finding {
        let end = original.steps + 1
        let parts = min(Self.parts, (end + 1) / 2)
        let ends =
            try points(at: (0..<parts).map { end * $0 / parts })
            + [Point(step: end, fails: Array(repeating: true, count: runs))]
        let curve = try zip(ends, ends.dropFirst()).flatMap { [$0, try middle(of: $0, and: $1)] } + [ends[parts]]
        let seal = try seal(in: curve)
        let climb = try climb(in: curve.filter { $0.step < seal.step } + [seal.before])
        return Finding(curve: curve, climb: climb, seal: seal)
    }

    /// Once it is sealed it stays so: the last step that still mattered is found by halves.
    private func seal(in curve: [Point]) throws -> Jump {
        guard var open = curve.last(where: { $0.share < 1 }) else { return Jump(before: curve[0], after: curve[0]) }
        let end = curve.first { $0.step > open.step }!
        while true {
            var sealed = end
            while sealed.step - open.step > 1 {
                let middle = try middle(of: open, and: sealed)
                if middle.share < 1 { open = middle } else { sealed = middle }
            }
            // Those that were not made may get away all the same.
            let found = try points(at: [open.step, sealed.step])
            if found[1].share == 1 || sealed.step == end.step { return Jump(before: found[0], after: sealed) }
            open = found[1]
        }
    }

    /// Where the curve rises most, the half that rises more is taken again and again.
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
        return steps.enumerated().map { place, step in
            Point(step: step, fails: outcomes[(place * runs)..<((place + 1) * runs)].map(isSame))
        }
    }

    /// A point half-way between two. What came out alike at both is taken to do so there, too, and isn't run.
    private func middle(of first: Point, and last: Point) throws -> Point {
        let step = (first.step + last.step) / 2
        let open = first.fails.indices.filter { first.fails[$0] != last.fails[$0] }
        var fails = first.fails
        for (number, outcome) in zip(open, try run(open.map { experiment(from: step, number: $0) })) {
            fails[number] = isSame(outcome)
        }
        return Point(step: step, fails: fails)
    }

    private func isSame(_ outcome: Outcome) -> Bool { outcome.failure?.isSame(as: original.failure) == true }

    private func experiment(from step: Int, number: Int) -> Experiment {
        var digest = Digest()
        for value in [seed, UInt64(number)] { digest.mix(value) }
        var experiment = Experiment(seed: seed)
        // The first run loses nothing that the test doesn't, the last everything.
        let loss = Double(number) / Double(runs - 1)
        experiment.plan.turn = ChoicePlan.Turn(step: step, seed: digest.value, lateness: Self.lateness, loss: loss)
        // Who breaks the rule much later does so for reasons of its own.
        experiment.end = original.end + original.end / 10
        return experiment
    }
}
