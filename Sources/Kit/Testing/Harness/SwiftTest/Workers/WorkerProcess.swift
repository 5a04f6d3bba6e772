import CPlatform
import Foundation
import Simulation

/// What a worker process does instead of grading. It takes runs from the `RunQueue` on its standard input, and reports
/// them on standard error.
enum WorkerProcess {
    private static let queue: RunQueue = RunQueue(file: .standardInput)
    /// Whether this worker's latest run failed. Only the thread that runs the tests uses it.
    nonisolated(unsafe) private static var expectsFailure: Bool = false

    /// The parent repeats a run that a worker gives up, with its own, higher limits.
    private static let preparation: Void = {
        Watchdog.patience = Patience.isFlexible ? Patience.reduced : LabEnvironment.current.patience
        let count: UInt64 = ProcessInfo.processInfo.environment[ProcessMode.workerVariable].flatMap { UInt64($0) } ?? 1
        quorum_limit_memory(Workers.memory / max(1, count))
    }()

    /// Makes runs of a test until it needs no more of them from this worker.
    static func work(on test: DeclaredTest) {
        guard test.points != nil, test.isFirst else { return }
        let runner: SeedRunner = test.runner()
        preparation
        guard let position = SelectedTests.filter.firstIndex(of: test.name) else { return }
        let isLast: Bool = position == SelectedTests.filter.count - 1
        let seeds: Range<Int> = runner.firstShared..<runner.seeds.count
        let hasFirstRun: Bool = queue.update(position) { $0.hasFirstRun }
        // Another worker's failing run may spend the budget, so the next test is a better use of this core.
        while let index = queue.update(position, { $0.take(from: seeds, onlyAlone: expectsFailure && !isLast) }) {
            let number: RunNumber = RunNumber(test: position, seed: index)
            send(WorkerMessage(run: number))
            var result: RunResult = runner.run(
                at: index, isCompared: index > 0 || !hasFirstRun,
                observer: Progress.observer { send(WorkerMessage(run: number, situation: $0)) })
            result.verdict.races = RacePass.takeReports()
            send(
                WorkerMessage(
                    run: number, verdict: result.verdict, evidence: result.failure == nil ? nil : result.evidence))
            queue.update(position) { $0.finish(result.verdict) }
            expectsFailure = result.verdict.wasEnded && !result.verdict.earnsPoints
        }
    }

    private static func send(_ message: WorkerMessage) {
        do { try FileHandle.standardError.write(contentsOf: message.encoded()) } catch { _exit(0) }
    }
}
