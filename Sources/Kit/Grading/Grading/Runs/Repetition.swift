/// Detects a submission that keeps state between runs. A sample of the passed tests runs again in a new process, where
/// other runs precede them. A run depends only on its seed, so its digest must not change.
package enum Repetition {
    private static let sample = 6

    /// - Returns: a sentence for each test whose digest changed.
    /// - Throws: `Problem` if a process could not be started.
    package static func differences(
        from verdicts: [String: TestResult], exam: Exam, seeds: [UInt64], rules: Examiner.Rules,
        isGivenUp: @escaping @Sendable () -> Bool
    ) throws -> [String] {
        let passed = exam.tests.filter { verdicts[$0.name]?.isPassed == true }
        guard let seed = seeds.randomElement(), passed.count > 1 else { return [] }
        // Sample randomly, so that most tests have a different predecessor than they had the first time.
        let chosen = Set(passed.shuffled().prefix(sample).map(\.name))
        let tests = passed.filter { chosen.contains($0.name) }
        var rules = rules
        rules.jobs = 1
        rules.testsPerProcess = sample
        let again = try Examiner(Exam(tests: tests), seeds: [seed], rules: rules, isGivenUp: isGivenUp).hold().verdicts
        return tests.compactMap { test in
            guard let first = verdicts[test.name], let second = again[test.name] else { return nil }
            return difference(in: test.name, first, second, seed: seed)
        }
    }

    /// Nil if both runs with the seed have the same digest.
    static func difference(in test: String, _ first: TestResult, _ second: TestResult, seed: UInt64) -> String? {
        guard first.digests[seed] != second.digests[seed] else { return nil }
        return "\(test) behaved differently with the same seed. The submission may keep state between runs."
    }
}
