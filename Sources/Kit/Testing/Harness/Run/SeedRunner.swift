/// Runs the seeds of a test, in this process or through workers.
struct SeedRunner {
    let series: Series
    let judge: Judge
    /// Whether workers may help.
    let isShared: Bool
    let assertions: Assertions
    /// Makes the runs of a seed for `LAB_TRACE`.
    let record: (_ seed: UInt64) -> RunResult

    /// The first seed runs twice to check determinism, unless it took more steps than this. Nondeterminism also shows
    /// in the short tests, and repeating the long ones would be slow.
    private static let maxStepsForRerun: Int = World.mostComparedSteps

    private var environment: LabEnvironment { .current }

    /// The index of the first seed that a worker may run. A worker returns no events for `LAB_EVENTS`, and an added
    /// test may assert on the effects of its scenario.
    private var firstShared: Int { environment.events != nil || judge.isAdded ? 1 : 0 }

    /// Runs the seeds in order, until the `FailureBudget` is spent.
    /// - Parameter result: the result of the seed at an index, from `obtain(at:)`.
    /// - Returns: their verdicts, and the run to show: the one with the worst failure, or else the first.
    func runAll(result: (Int) -> RunResult) -> (verdicts: [RunVerdict], shown: RunResult) {
        var shown: RunResult = result(0)
        if isShared { Workers.current.start(after: judge.name, first: shown.verdict) }
        var verdicts: [RunVerdict] = [shown.verdict]
        var budget: FailureBudget = FailureBudget()
        while verdicts.count < environment.seeds.count, !budget.isSpent(after: verdicts[verdicts.count - 1]) {
            let next: RunResult = result(verdicts.count)
            verdicts.append(next.verdict)
            if next.verdict.isWorse(than: shown.verdict) { shown = next }
        }
        return (verdicts, shown)
    }

    /// Takes the result of a seed from a worker, or else runs it.
    func obtain(at index: Int) -> RunResult {
        let answer: Workers.Answer =
            isShared && index >= firstShared ? Workers.current.answer(for: judge.name, at: index) : .none
        if case .result(let result) = answer { return result }
        let result: RunResult = run(at: index)
        if case .crash = answer {
            TestProcess.noteOnce(
                "seed \(LabEnvironment.name(ofSeed: result.seed)) of \(TestName(judge.name).method) "
                    + "crashed a worker, but did not crash again. It needs much memory, or is not deterministic.")
        }
        return result
    }

    /// Does a worker's share.
    func work() { if isShared { WorkerProcess.work(on: judge.name, from: firstShared, run: run) } }

    private func run(at index: Int) -> RunResult {
        let seed: UInt64 = environment.seeds[index]
        EventHistory.isKept = index < environment.reruns
        defer { EventHistory.isKept = false }
        var result: RunResult =
            environment.traces == nil ? series.run(seed: seed) : record(seed)
        result.verdict = assertions.applied(to: result.verdict)
        guard index < environment.reruns, result.steps <= Self.maxStepsForRerun else { return result }
        return result.compared(with: RunOutput.discarding { series.run(seed: seed) })
    }
}
