import KitSupport

/// Decides when so many runs of a test have failed that the remaining seeds can be skipped.
struct FailureBudget: BitwiseCopyable {
    /// The total step budget for failed runs, unless `LAB_FAILURES` limits their number instead. It exceeds the length
    /// of one run of the reference solution.
    private static let mostSteps: Int = 100_000

    private let mostFailures: Int?
    /// Whether to keep trying seeds for a safety violation, which caps the lab's score. `labs grade` must search as far
    /// as `swift test` does.
    private let looksForHarm: Bool
    /// Whether the runs are being scored. False if the user set `LAB_FAILURES` just to see the first failures.
    private let isScoring: Bool
    private var steps: Int = 0
    private var failures: Int = 0
    private var isUnsafe: Bool = false

    init(in environment: LabEnvironment = .current) {
        mostFailures = environment.failures
        isScoring = environment.isGradingSubmission || environment.failures == nil
        looksForHarm = environment.isGradingSubmission
    }

    /// Counts a run.
    /// - Returns: whether to skip the remaining seeds.
    mutating func isSpent(after verdict: RunVerdict) -> Bool {
        // A non-fatal finding does not count, because another seed may reveal a more serious failure.
        guard verdict.wasEnded, !(isScoring && (verdict.earnsPoints || !verdict.isJudged)) else { return false }
        // A program that hangs does not end the tests' process, and would make every seed wait.
        if TestedProgram.command != nil, verdict.failure?.kind == .blocked { return true }
        steps = steps + verdict.statistics.steps
        failures = failures + 1
        isUnsafe = isUnsafe || verdict.finding?.citation.severity == .safety
        guard let mostFailures else { return steps >= Self.mostSteps }
        return failures >= mostFailures && (!looksForHarm || isUnsafe || steps >= Self.mostSteps)
    }
}
