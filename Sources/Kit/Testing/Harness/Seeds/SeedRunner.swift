import Experiments

/// Runs the seeds of a test, in this process or through workers.
struct SeedRunner {
    let series: Series
    /// All that were asked for. See `dueSeeds`.
    let seeds: [UInt64]
    let judge: Judge
    /// Whether workers may help.
    let isShared: Bool
    let assertions: Assertions

    /// The first seed runs twice to check determinism, unless it took more steps than this. Nondeterminism also shows
    /// in the short tests, and repeating the long ones would be slow.
    private static let maxStepsForRerun: Int = World.mostComparedSteps

    private var environment: LabEnvironment { .current }

    var replay: (file: String, run: RunFile)? { series.context.replay }

    /// How many of the seeds are to run.
    var dueSeeds: Int { FirstPass.current.hasFailed ? 1 : seeds.count }

    /// The index of the first seed that a worker may run. A worker returns no events for `LAB_EVENTS`, and an added
    /// test may assert on the effects of its scenario.
    var firstShared: Int { environment.events != nil || judge.isAdded ? 1 : 0 }

    /// Runs the seeds in order, until the `FailureBudget` is spent.
    /// - Parameter result: the result of the seed at an index, from `obtain(at:)`.
    /// - Returns: their verdicts, and the run to show: the one with the worst failure, or else the first.
    func runAll(result: (Int) -> RunResult) -> (verdicts: [RunVerdict], shown: RunResult) {
        var shown: RunResult = result(0)
        if isShared {
            FirstPass.make(after: judge.name, first: shown.verdict)
            Workers.current.start(after: judge.name, first: shown.verdict)
        }
        var verdicts: [RunVerdict] = [shown.verdict]
        var budget: FailureBudget = FailureBudget()
        while verdicts.count < dueSeeds, !budget.isSpent(after: verdicts[verdicts.count - 1]) {
            let next: RunResult = result(verdicts.count)
            verdicts.append(next.verdict)
            if next.verdict.isWorse(than: shown.verdict) { shown = next }
        }
        return (verdicts, shown)
    }

    /// Takes the result of a seed from the `FirstPass` or from a worker, or else runs it.
    func obtain(at index: Int, observer: RunContext.Observer?) -> RunResult {
        guard index == 0, isShared, let first = FirstPass.current.takeResult(of: judge.name) else {
            return request(at: index, isCompared: true, observer: observer)
        }
        guard Self.isRepeated(first.verdict, at: 0) else { return first }
        let compared: RunResult = first.compared(with: request(at: 0, isCompared: false, observer: observer))
        guard compared.failure?.kind == .nondeterminism else { return first }
        // Only two runs in one process show where they begin to differ.
        let pair: RunResult = run(at: 0, isCompared: true, observer: observer)
        return pair.failure?.kind == .nondeterminism ? pair : compared
    }

    /// Whether a run is to be compared with a second one.
    static func isRepeated(_ run: RunVerdict, at index: Int) -> Bool {
        index < LabEnvironment.current.reruns && run.statistics.steps <= maxStepsForRerun
            && !FirstPass.current.hasFailed
    }

    private func request(at index: Int, isCompared: Bool, observer: RunContext.Observer?) -> RunResult {
        let answer: Workers.Answer =
            isShared && index >= firstShared ? Workers.current.answer(for: judge.name, at: index) : .none
        if case .result(let result) = answer { return result }
        let result: RunResult = run(at: index, isCompared: isCompared, observer: observer)
        if case .crash = answer {
            TestProcess.noteOnce(
                "seed \(LabEnvironment.name(ofSeed: result.seed)) of \(TestName(judge.name).method) "
                    + "crashed a worker, but did not crash again. It needs much memory, or is not deterministic.")
        }
        return result
    }

    /// - Parameter isCompared: false if this is itself the second run of its seed.
    func run(at index: Int, isCompared: Bool, observer: RunContext.Observer?) -> RunResult {
        let seed: UInt64 = seeds[index]
        let series: Series = series.with {
            $0.observer = observer
            $0.keepsHistory = isCompared && index < environment.reruns
        }
        var result: RunResult =
            environment.traces == nil ? series.run(seed: seed) : Explainer(series: series).record(seed: seed)
        result.verdict = assertions.applied(to: result.verdict)
        guard isCompared, Self.isRepeated(result.verdict, at: index) else { return result }
        return result.compared(with: RunOutput.discarding { series.run(seed: seed) })
    }
}
