import Simulation

/// Shrinks a failing run, so that it has fewer events and fewer non-default choices.
///
/// The shrinker knows nothing about tests or labs. It changes the run's choices, runs the test again, and keeps each
/// change that produces the same kind of failure (MacIver and Donaldson, "Test-Case Reduction via Test-Case
/// Generation", 2020). If an invariant was violated, it also omits parts of the test: servers, commands, faults and
/// waits.
public struct Shrinker {
    /// A run that has the failure.
    public struct Run: Sendable {
        /// The seed for the random numbers that lab code draws.
        public let seed: UInt64
        /// Its choices.
        public let script: ChoiceScript
        /// Its outcome.
        public let outcome: Outcome

        /// What is to become smaller.
        fileprivate var size: Size {
            let digits = script.lists.values.joined().reduce(0) { $0 + UInt64.bitWidth - $1.leadingZeroBitCount }
            return Size(weight: 8 * outcome.eventCount + script.oddChoices, digits: digits)
        }
    }

    fileprivate struct Size: Comparable {
        /// Events, for people have to read them; eight odd choices weigh as much as one.
        let weight: Int
        /// Of two runs with as many of them, that with the smaller numbers is the smaller one.
        let digits: Int

        static func < (left: Size, right: Size) -> Bool { (left.weight, left.digits) < (right.weight, right.digits) }
    }

    /// A change to a script.
    private typealias Edit = (inout ChoiceScript) -> Void

    /// How many other seeds are tried, and how many other ways to go on.
    private static let (seeds, endings) = (256, 96)
    /// How many runs are made at a time. Their number decides what is found, not how many cores there are.
    private static let batch = 16
    /// How many parts of what the test does are tried at most, of one kind and one size.
    private static let mostParts = 32

    private let failure: Outcome.Failure?
    private let run: MomentSearch.Runner
    /// How many more steps all runs may take together.
    private var budget: Int
    /// Whether the steps that are left pay for another run.
    private var canTry: Bool { budget >= best.outcome.steps }
    /// The smallest run so far.
    private var best: Run
    /// What was run already. Whatever isn't smaller than the best run then never will be.
    private var tried: Set<Experiment> = []

    /// - Parameters:
    ///   - seed: the seed of the run to shrink.
    ///   - original: the outcome of the failing run, including its script.
    ///   - steps: the budget of steps for all runs together.
    ///   - run: runs experiments.
    public init(seed: UInt64, original: Outcome, steps: Int = 1_200_000, run: @escaping MomentSearch.Runner) {
        failure = original.failure
        best = Run(seed: seed, script: original.script ?? ChoiceScript(), outcome: original)
        budget = steps
        self.run = run
    }

    /// Shrinks the run until no change helps or the budget is used up.
    /// - Returns: the smallest run that was found.
    public mutating func shrink() throws -> Run {
        try tryOtherSeeds()
        var last: Int
        repeat {
            last = best.size.weight
            if failure?.isOfRule == true {
                try tryOtherSeedsWithout()
                try leaveOut()
            }
            try tryOtherEndings()
            try simplify()
        } while best.size.weight < last && canTry
        return best
    }

    // MARK: - Shorter runs

    /// Others may break the rule sooner.
    private mutating func tryOtherSeeds() throws {
        // Where runs are long, other ways make them shorter sooner.
        let rest = budget - budget / 5
        for first in stride(from: 1, to: Self.seeds, by: Self.batch) where budget > rest {
            _ = try take((first..<(first + Self.batch)).map { Experiment(seed: UInt64($0)) })
        }
    }

    /// What happens after some step may happen sooner.
    private mutating func tryOtherEndings() throws {
        for number in 0..<(Self.endings / Self.batch) where canTry {
            _ = try take(
                (0..<Self.batch).map { place in
                    let turn = ChoicePlan.Turn(
                        step: best.outcome.steps * place / Self.batch, seed: UInt64(number * Self.batch + place + 1))
                    return Experiment(seed: best.seed, plan: ChoicePlan(script: best.script, turn: turn))
                })
        }
    }

    /// Without a server the run is another one, which needs luck of its own.
    private mutating func tryOtherSeedsWithout() throws {
        for (name, spare) in best.outcome.spare.sorted(by: { $0.key < $1.key }) where spare.count == 1 {
            for amount in stride(from: spare.most, to: best.script[name, 0], by: -1) where canTry {
                var script = best.script
                script[name] = [amount]
                _ = try take(
                    (1...UInt64(Self.batch)).map { seed in
                        let turn = ChoicePlan.Turn(step: 0, seed: seed)
                        return Experiment(seed: best.seed, plan: ChoicePlan(script: script, turn: turn))
                    })
            }
        }
    }

    /// The failure may not need all that the test does: all of a kind, then ever smaller parts of it.
    private mutating func leaveOut() throws {
        for (name, spare) in best.outcome.spare.sorted(by: { $0.key < $1.key }) {
            var length = spare.count
            while length > 0, canTry {
                let parts = stride(from: 0, to: spare.count, by: length).map { $0..<min($0 + length, spare.count) }
                var amount = spare.most
                while amount > 0 {
                    let left = parts.filter { part in part.contains { best.script[name, $0] < amount } }
                    // There are thousands of single things in some tests.
                    guard left.count <= Self.mostParts else { break }
                    try apply(left.map { part in { [amount] in $0.raise(part, to: amount, of: name) } })
                    // Of single things half may be left out.
                    amount = length == 1 ? amount / 2 : 0
                }
                length /= 2
            }
        }
    }

    // MARK: - Simpler choices

    private mutating func simplify() throws {
        // Nothing odd, but for what is left out.
        var plain = ChoiceScript()
        for name in best.script.lists.keys where isOmission(name) { plain[name] = best.script[name] }
        _ = try take([Experiment(seed: best.seed, plan: ChoicePlan(script: plain))])
        // All choices of a kind, then all about one thing, then ever fewer of these.
        let kinds = Dictionary(grouping: names) { name in name.filter { !$0.isNumber } }
        try apply(kinds.keys.sorted().map { kind in { script in for name in kinds[kind]! { script[name] = [] } } })
        try apply(names.map { name in { $0[name] = [] } })
        var length = best.script.lists.values.map(\.count).max() ?? 0
        while length > 0, canTry {
            try apply(spans(of: length).map { name, span in { $0.clear(span, of: name) } })
            // To delete zeroes, too, makes what follows happen sooner.
            try apply(spans(of: length, andZeroes: true).map { name, span in { $0.delete(span, of: name) } })
            length /= 2
        }
        // Whatever the least number is that will do, its length is found in as many tries as a length has digits.
        for digits in [32, 16, 8, 4, 2, 1] {
            try apply(spans(of: 1).map { name, span in { $0.shorten(span, by: digits, of: name) } })
        }
    }

    /// The lists to make simpler. What was left out stays so.
    private var names: [String] { best.script.lists.keys.filter { !isOmission($0) }.sorted() }

    private func isOmission(_ name: String) -> Bool { name.hasPrefix(Spare.purpose + " ") }

    /// The parts of this length of all lists, without those that hold nothing odd.
    /// - Parameter andZeroes: whether those count, too, in lists with few parts.
    private func spans(of length: Int, andZeroes: Bool = false) -> [(String, Range<Int>)] {
        names.flatMap { name in
            let list = best.script[name]
            let all = stride(from: 0, to: list.count, by: length).map { $0..<min($0 + length, list.count) }
            let takesAll = andZeroes && all.count <= Self.batch
            return all.filter { span in takesAll || list[span].contains { $0 != 0 } }.map { (name, $0) }
        }
    }

    // MARK: - Trying

    /// Tries changes, and then all together that helped: most don't get in each other's way.
    private mutating func apply(_ edits: [Edit]) throws {
        for start in stride(from: 0, to: edits.count, by: Self.batch) where canTry {
            let some = edits[start..<min(start + Self.batch, edits.count)]
            let base = best
            func experiment(_ edits: some Sequence<Edit>) -> Experiment {
                var script = base.script
                for edit in edits { edit(&script) }
                return Experiment(seed: base.seed, plan: ChoicePlan(script: script))
            }
            let helped = zip(some, try take(some.map { experiment([$0]) })).filter(\.1).map(\.0)
            if helped.count > 1 { _ = try take([experiment(helped)]) }
        }
    }

    /// Makes runs, and keeps the smallest, if it is smaller than all before.
    /// - Returns: which of them are smaller than what was known.
    private mutating func take(_ experiments: [Experiment]) throws -> [Bool] {
        let known = best
        // Where a run takes many steps, a whole batch would cost many times what is left.
        let affordable = max(0, budget) / max(1, known.outcome.steps)
        let new = experiments.filter { !tried.contains($0) }.prefix(affordable)
        tried.formUnion(new)
        let outcomes = try run(
            new.map { experiment in
                var experiment = experiment
                // Fewer events may take a few more steps.
                experiment.steps = known.outcome.steps + known.outcome.steps / 8 + 1
                experiment.wantsScript = true
                return experiment
            })
        var smaller: Set<Experiment> = []
        for (experiment, outcome) in zip(new, outcomes) {
            budget -= outcome.steps
            guard outcome.failure?.rule == failure?.rule, outcome.failure?.isOfRule == failure?.isOfRule,
                outcome.eventCount <= known.outcome.eventCount, let script = outcome.script
            else { continue }
            let run = Run(seed: experiment.seed, script: script, outcome: outcome)
            if run.size < known.size { smaller.insert(experiment) }
            if run.size < best.size { best = run }
        }
        return experiments.map(smaller.contains)
    }
}

// MARK: - Changes

extension ChoiceScript {
    fileprivate mutating func clear(_ span: Range<Int>, of name: String) {
        change(name) { list in for place in span.clamped(to: 0..<list.count) { list[place] = 0 } }
    }

    fileprivate mutating func delete(_ span: Range<Int>, of name: String) {
        change(name) { list in list.removeSubrange(span.clamped(to: 0..<list.count)) }
    }

    fileprivate mutating func raise(_ span: Range<Int>, to number: UInt64, of name: String) {
        change(name) { list in
            list += repeatElement(0, count: max(0, span.upperBound - list.count))
            for place in span { list[place] = max(list[place], number) }
        }
    }

    /// Takes the last binary digits from the choices.
    fileprivate mutating func shorten(_ span: Range<Int>, by digits: Int, of name: String) {
        change(name) { list in for place in span.clamped(to: 0..<list.count) { list[place] >>= digits } }
    }

    private mutating func change(_ name: String, _ body: (inout [UInt64]) -> Void) {
        var list = self[name]
        body(&list)
        self[name] = list
    }
}
