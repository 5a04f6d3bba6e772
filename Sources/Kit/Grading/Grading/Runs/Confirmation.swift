/// Checks the results of a submission's optimised build against its debug build, which students use to replay runs.
package enum Confirmation {
    package static let disagreement: String =
        "the optimised build made other runs than the ordinary one, so only the ordinary one counts"

    /// Repeats every test that did not pass, and a sample of the others.
    /// - Parameter rules: the settings for running the ordinary build.
    /// - Returns: the results, with the ordinary build's failures; nil if the builds disagree.
    /// - Throws: `Problem` if a process could not be started.
    package static func confirm(
        _ fast: [String: TestResult], exam: Exam, seeds: [UInt64], rules: Examiner.Rules,
        isGivenUp: @escaping @Sendable () -> Bool
    ) throws -> [String: TestResult]? {
        guard
            try Repetition.differences(from: fast, exam: exam, seeds: seeds, rules: rules, isGivenUp: isGivenUp).isEmpty
        else { return nil }
        let failed = Exam(tests: exam.tests.filter { fast[$0.name]?.isPassed != true })
        let ordinary: [String: TestResult] = try Examiner(failed, seeds: seeds, rules: rules, isGivenUp: isGivenUp)
            .hold().verdicts
        // A failure counts only if the ordinary build has repeated it.
        return merging(ordinary, into: fast.filter { $0.value.isPassed || ordinary[$0.key] != nil })
    }

    /// - Returns: nil if the two builds differ in the seeds that a test passed, or in the digests of those runs.
    static func merging(_ ordinary: [String: TestResult], into fast: [String: TestResult]) -> [String: TestResult]? {
        ordinary.allSatisfy { fast[$0.key]?.digests == $0.value.digests } ? fast.merging(ordinary) { $1 } : nil
    }
}
