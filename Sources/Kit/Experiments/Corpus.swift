import Simulation

/// The runs of one test that reached new abstract states, and the choice of the next run.
///
/// A mutation repeats a run's choices up to a step and redraws the rest. States that few runs have reached are chosen
/// more often, as in Go-Explore (Ecoffet et al., "First return, then explore", Nature 2021).
public struct Corpus: Codable, Sendable {
    /// An abstract state, and the step at which a run first reached it.
    public struct Visit: Codable, Sendable {
        /// A hash of the state.
        public let state: UInt64
        /// The number of steps before it.
        public let step: Int

        /// - Parameters:
        ///   - state: a hash of the state.
        ///   - step: the number of steps before it.
        public init(state: UInt64, step: Int) { (self.state, self.step) = (state, step) }

        /// Decodes a pair of numbers.
        public init(from decoder: any Decoder) throws {
            var pair = try decoder.unkeyedContainer()
            (state, step) = (try pair.decode(UInt64.self), try pair.decode(Int.self))
        }

        /// Encodes a pair of numbers, because a run has hundreds of visits.
        public func encode(to encoder: any Encoder) throws {
            var pair = encoder.unkeyedContainer()
            try pair.encode(state)
            try pair.encode(step)
        }
    }

    /// The shortest known way to a state.
    private struct Entry: Codable {
        let state: UInt64
        var seed: UInt64
        /// The steps at which the choices are redrawn, and the seeds for that.
        var turns: [Visit]
        var step: Int
        /// How many runs have reached the state or started from it.
        var uses: Int
    }

    private enum CodingKeys: CodingKey { case entries, runs }

    /// The number of experiments that have been handed out, which also seeds the next one.
    public private(set) var runs: UInt64 = 0
    private var entries: [Entry] = []
    private var indices: [UInt64: Int] = [:]

    /// The number of distinct states.
    public var stateCount: Int { entries.count }

    /// Creates an empty corpus.
    public init() {}

    /// Decodes a corpus.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: CodingKeys.self)
        runs = try container.decode(UInt64.self, forKey: .runs)
        entries = try container.decode([Entry].self, forKey: .entries)
        indices = Dictionary(zip(entries.map(\.state), entries.indices)) { first, _ in first }
    }

    /// The next run to make.
    /// - Parameter isGuided: if not, it is always a new seed.
    public mutating func next(isGuided: Bool) -> Experiment {
        runs &+= 1
        var random = SeededGenerator(seed: runs, purpose: "corpus")
        var experiment = Experiment(seed: runs)
        if isGuided, !entries.isEmpty, random.chance(0.5) {
            // A tournament prefers rare states that are cheap to reach.
            let rivals = (0..<4).map { _ in Int(random.next(below: UInt64(entries.count))) }
            let index = rivals.min { cost(entries[$0]) < cost(entries[$1]) } ?? 0
            entries[index].uses &+= 1
            let entry = entries[index]
            experiment.seed = entry.seed
            experiment.plan.earlierTurns = entry.turns.map { ChoicePlan.Turn(step: $0.step, seed: $0.state) }
            experiment.plan.turn = ChoicePlan.Turn(step: entry.step, seed: random.next() >> 16)
        }
        experiment.wantsStates = true
        return experiment
    }

    /// Keeps the run for each state that it reached first, or sooner than any other run.
    public mutating func add(_ experiment: Experiment, _ outcome: Outcome) {
        let turns = (experiment.plan.earlierTurns + [experiment.plan.turn].compactMap(\.self))
            .map { Visit(state: $0.seed, step: $0.step) }
        for visit in outcome.visits ?? [] where visit.step > turns.last?.step ?? -1 {
            var entry = Entry(state: visit.state, seed: experiment.seed, turns: turns, step: visit.step, uses: 1)
            guard let index = indices[visit.state] else {
                indices[visit.state] = entries.count
                entries.append(entry)
                continue
            }
            entries[index].uses &+= 1
            entry.uses = entries[index].uses
            if entry.step < entries[index].step { entries[index] = entry }
        }
    }

    private func cost(_ entry: Entry) -> Double { Double(entry.uses) * (Double(entry.step) + 2000) }
}
