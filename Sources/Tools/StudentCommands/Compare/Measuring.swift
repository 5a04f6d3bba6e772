import Experiments
import Foundation
import GradePolicy
import RunRecord

/// A solution's points for each test.
struct Score: Encodable {
    /// One test.
    struct Test: Encodable {
        /// `Target.Class/method`.
        let name: String
        let points: Int
        /// How many seeds ran, and how many failed.
        let seeds, failures: Int
        /// The rule that was broken first.
        let rule: String?
        /// The first seed that failed.
        let seed: UInt64?
    }

    /// One part of the lab, such as `Lab2A`, with its earned and maximum points.
    struct Part: Encodable {
        let name: String
        let earned, points: Int
    }

    let tests: [Test]
    let parts: [Part]
    /// Explanations of the caps that lowered a lab's score.
    let caps: [String]
    /// Says that the score is provisional; nil if it is final.
    let reservation: String?
    let profile: String = Profile.chosen.rawValue

    init(_ results: [ResultLine], seeds: Int) {
        let byTest = Dictionary(grouping: results, by: \.test)
        tests = byTest.keys.sorted().map { name in
            let runs = byTest[name] ?? []
            let failed = runs.first { !$0.passed }
            return Test(
                name: name, points: runs.first?.points ?? 0, seeds: runs.count,
                failures: runs.filter { !$0.passed }.count, rule: failed?.failure?.kind, seed: failed?.seed)
        }
        let totals = Totals(results, seeds: seeds)
        parts = totals.parts.map { Part(name: $0.name, earned: $0.earned, points: $0.worth) }
        caps = totals.caps
        let doubts: [String] = [totals.omission, totals.reservation].compactMap(\.self)
        reservation = doubts.isEmpty ? nil : doubts.joined(separator: " ")
    }

    var notes: [String] { caps + [reservation].compactMap(\.self) }
}

extension Grader {
    /// The variables that run each test until a seed fails.
    static func untilFailure(seeds: Int) -> [String: String] {
        ["LAB_SEEDS": "\(seeds)", "LAB_FAILURES": "1", "LAB_SEED": "", "LAB_REPLAY": ""]
    }

    /// Runs each test until a seed fails.
    func results(of tests: [String], seeds: Int) throws -> [ResultLine] {
        let environment: [String: String] = Self.untilFailure(seeds: seeds)
        let runs = try start(tests, processes: 3, environment: environment)
        let outcome = try finish(runs, environment: environment)
        for death in outcome.deaths { note("note: \(death).") }
        return outcome.results
    }
}

/// Measures two solutions in the same clusters, with the same seeds.
struct Measuring {
    /// More seeds would hardly change a median.
    private static let mostSeeds = 10

    private let bundles: (String, String)
    private let options: CompareOptions
    private let note: ProgressNote

    init(_ bundle: String, _ other: String, _ options: CompareOptions, _ note: ProgressNote) {
        bundles = (bundle, other)
        self.options = options
        self.note = note
    }

    /// A comparison for each kind of cluster that the lab's tests use.
    /// - Parameter show: gets each comparison as soon as it is made.
    func comparisons(_ kept: KeptResults, show: (Comparison) -> Void) throws -> [Comparison] {
        try kept.value("costs", make: measureOther).compactMap { baseline in
            note.say("measuring your solution")
            guard let mine = try measure(baseline.test, bundles.0, seeds: seeds) else { return nil }
            let other: Measured = baseline.measured
            let comparison: Comparison = Comparison(
                of: mine.measured ?? Measured(by: other.yardstick, samples: [:]), with: other, problem: mine.problem)
            show(comparison)
            return comparison
        }
    }

    private var seeds: Int { min(options.seeds, Self.mostSeeds) }

    /// The other solution's costs in one kind of cluster.
    private struct Baseline: Codable {
        let test: String
        let measured: Measured
    }

    /// - Returns: the costs, and whether every run finished.
    private func measureOther() throws -> (value: [Baseline], repeats: Bool) {
        note.say("measuring \(options.otherName)")
        var known: Set<String> = []
        var hasProblem: Bool = false
        func measured(_ test: String, seeds: Int) throws -> Measured? {
            let outcome: (measured: Measured?, problem: String?)? = try measure(test, bundles.1, seeds: seeds)
            if outcome?.problem != nil { hasProblem = true }
            return outcome?.measured
        }
        let baselines: [Baseline] = try firstTests().compactMap { test in
            // One run identifies the kind of cluster.
            guard let probe = try measured(test, seeds: 1), known.insert(probe.yardstick.subject).inserted
            else { return nil }
            return try measured(test, seeds: seeds).map { Baseline(test: test, measured: $0) }
        }
        return (baselines, !hasProblem)
    }

    /// The first test of each class, earlier parts first. All tests of a class use the same kind of cluster.
    private func firstTests() throws -> [String] {
        var classes: Set<Substring> = []
        return try Grader(bundle: bundles.1, lab: options.name).tests().sorted().filter {
            classes.insert($0.prefix { $0 != "/" }).inserted
        }
    }

    /// - Returns: the measurements, and why any are missing; nil if this test's cluster cannot be measured.
    private func measure(
        _ test: String, _ bundle: String, seeds: Int
    ) throws -> (measured: Measured?, problem: String?)? {
        let pool = ExperimentPool(bundle: bundle, test: test)
        let outcomes = try pool.run(
            (1...seeds).map {
                var experiment = Experiment(seed: UInt64($0))
                experiment.isMeasured = true
                experiment.measuredPart = options.part
                return experiment
            }, until: { _, _ in Interruption.isAsked })
        try Interruption.check()
        let problem = outcomes.compactMap(\.failure).first?.message
        guard var measured = outcomes.compactMap(\.measured).first else { return problem.map { (nil, $0) } }
        measured.samples = [:]
        for outcome in outcomes { if let more = outcome.measured { measured.merge(more) } }
        if let memory = pool.peakMemory { measured.samples[Measured.memory] = [Double(memory) / 1_048_576] }
        return (measured, problem)
    }
}
