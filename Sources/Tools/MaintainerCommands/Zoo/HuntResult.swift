import GradePolicy

/// What came of hunting one variant of the reference.
struct HuntResult: Codable {
    /// One test that found something.
    struct Killer: Codable {
        let test: String
        /// The first seed with which it did.
        let seed: UInt64
        /// How many seeds were run up to that one.
        let seedsTried: Int
        /// The property that was violated.
        let property: String
        let severity: Severity?
        /// The number of the requirement that the finding cites.
        let requirement: String?
        /// Whether the test passed all the same, because the finding is a slip that other tests are about.
        let isWarning: Bool
    }

    let bug: String
    let description: String
    /// The test that should be among the killers; nil for a right solution, which nothing should find.
    let expectedTest: String?
    /// Sorted by how soon they found it; of several that were equally soon, the expected one comes first.
    let killers: [Killer]
    /// How many tests have results, and with how many seeds at most.
    let tests: Int
    let seeds: Int
    /// How many results there are; nil in a kept result that does not say.
    let runs: Int?
    /// Wall seconds that its graders ran.
    let seconds: Double
    /// Grader processes that ended before they had run all that they should, each in a few words.
    let deaths: [String]
    /// Why nothing is known of it; nil if it was hunted.
    let problem: String?
    /// What `labs shrink` made of the first killer's run; nil if it wasn't asked.
    var shrunk: ShrunkRun?

    /// The marks that no seed reached, each with its test.
    let unreached: [String]?

    var isRight: Bool { expectedTest == nil }
    var isKilled: Bool { problem == nil && !killers.isEmpty }
    /// Whether it kept its promise.
    var isAsPromised: Bool {
        problem == nil && (isRight ? killers.isEmpty : killers.contains { $0.test == expectedTest })
    }

    /// - Parameter problem: why the graders could not be run at all.
    init(_ variant: Variant, outcome: Grader.Outcome = .init(), seconds: Double = 0, problem: String? = nil) {
        bug = variant.name
        description = variant.description
        expectedTest = variant.expectedTest
        self.seconds = seconds
        let runs = Dictionary(grouping: outcome.results, by: \.test)
        (tests, self.runs) = (runs.count, outcome.results.count)
        seeds = runs.values.map(\.count).max() ?? 0
        let found = runs.compactMap { test, runs in
            let findings = runs.map { run in
                run.failure ?? run.warnings?.first { !variant.allowedWarnings.contains($0.requirement ?? "") }
            }
            return (runs.firstIndex { !$0.passed } ?? findings.firstIndex { $0 != nil }).map { index in
                let finding = findings[index]
                return Killer(
                    test: test, seed: runs[index].seed, seedsTried: index + 1, property: finding?.kind ?? "unknown",
                    severity: finding?.severity, requirement: finding?.requirement, isWarning: runs[index].passed)
            }
        }
        let expected = expectedTest
        killers = found.sorted {
            ($0.seedsTried, $0.test == expected ? 0 : 1, $0.test) < (
                $1.seedsTried, $1.test == expected ? 0 : 1, $1.test
            )
        }
        deaths = outcome.deaths
        unreached = runs.sorted { $0.key < $1.key }.flatMap { test, runs in
            let marks = runs.reduce(into: [String: Bool]()) { $0.merge($1.marks ?? [:]) { $0 || $1 } }
            return marks.filter { !$0.value }.keys.sorted().map { "\(TestName(test).method): \($0)" }
        }
        // What the tests that didn't run would have found is not known. A bug that others have killed is killed.
        self.problem = problem ?? (found.isEmpty ? outcome.deaths.first : nil)
    }
}
