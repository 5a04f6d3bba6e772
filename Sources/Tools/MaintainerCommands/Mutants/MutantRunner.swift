import Foundation

/// Runs the graders against the mutants. Each mutant gets only the tests that execute its statement, the likeliest
/// killers first, until one fails.
final class MutantRunner {
    private let bundle: String
    private let tests: [String]
    private let store: MutantResultStore
    private var order = TestOrder()
    /// The highest number that a mutant in the bundle has.
    private let lastMutant: Int
    private let start = Date()

    var seconds: Double { Date().timeIntervalSince(start) }

    init(lab: MutantLab, bundle: String, mutants: [Mutant], fingerprint: String) throws {
        self.bundle = bundle
        lastMutant = mutants.map(\.id).max() ?? 0
        tests = try lab.graders.flatMap { try Grader(bundle: bundle, lab: $0).tests() }
        let name = ([lab.name] + lab.graders).joined(separator: "-")
        store = try MutantResultStore(file: "\(MutantMaker.home)/\(name).jsonl", fingerprint: fingerprint)
        for (mutant, test) in store.kills { order.note(test, killed: mutant) }
    }

    /// Tests the mutants that have not been killed and have not yet survived this many seeds. Results are stored at
    /// once, so an interruption loses none.
    /// - Parameter report: is called for each mutant that is killed.
    /// - Throws: if a test fails without any mutant.
    func run(_ mutants: [Mutant], seeds: Int, report: @escaping (MutantResult) -> Void) throws {
        let waiting = mutants.filter { mutant in store[mutant].map { $0.killer == nil && $0.seeds < seeds } ?? true }
        guard !waiting.isEmpty else { return }
        writeToStandardError("testing: \(waiting.count) mutants, seeds: \(seeds)\n")
        let surveyed = try survey(seeds: seeds)
        try TestSequence.forEach(waiting) { mutant in
            let tests = order.sorted(surveyed.filter { $0.reaches(mutant) }, for: mutant)
            return TestSequence(tests, in: bundle, seeds: seeds, environment: ["LAB_MUTANT": "\(mutant.id)"]) {
                [self] in
                let verdict = MutantResult(mutant: mutant, killer: $0.killer, isReached: !tests.isEmpty, seeds: seeds)
                try store.append(verdict)
                guard let killer = verdict.killer else { return }
                order.note(killer.test, killed: mutant)
                report(verdict)
            }
        }
    }

    /// The results of the mutants that were tested.
    func verdicts(_ mutants: [Mutant]) -> [MutantResult] { mutants.compactMap { store[$0] } }

    /// Runs each test without a mutant, to measure its coverage and its cost.
    private func survey(seeds: Int) throws -> [SurveyedTest] {
        var surveyed: [SurveyedTest] = []
        try TestSequence.forEach(tests) { test in
            let file = URL(fileURLWithPath: "\(MutantMaker.home)/\(UUID().uuidString).reached")
            try Data(count: lastMutant + 1).write(to: file)
            return TestSequence([test], in: bundle, seeds: seeds, environment: ["LAB_REACHED": file.path]) { sequence in
                defer { try? FileManager.default.removeItem(at: file) }
                if let killer = sequence.killer {
                    throw CommandError("\(test) fails without any mutant, at seed \(killer.seed): \(killer.property).")
                }
                surveyed.append(
                    SurveyedTest(name: test, rpcs: sequence.rpcs / seeds, marks: try Data(contentsOf: file)))
            }
        }
        return surveyed
    }
}
