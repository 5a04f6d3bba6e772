import CPlatform
import Experiments
import Foundation

/// Makes a shrinker's runs in copies of the process. A changed run may trap or spin, which must cost only that run.
final class ForkedExperiments {
    /// The processor time for all runs, in seconds. Real time would depend on the machine's other work.
    static let budget: Int = 600

    private let series: Series
    /// The processor time for one run, in seconds.
    private let allowance: Int
    private let start: Int = ForkedExperiments.secondsOfCopies

    /// - Parameter seed: a run that is known to end. Making it here fills the runtime's caches for all copies.
    init(of series: Series, seed: UInt64) {
        self.series = series
        let before: clock_t = clock()
        _ = RunOutput.discarding { series.scenario(seed).run(seed: seed, isRecorded: false, choices: nil) }
        allowance = 2 + 4 * Int(clock() - before) / Int(CLOCKS_PER_SEC)
    }

    var isOutOfTime: Bool { Self.secondsOfCopies - start >= Self.budget }

    /// A run that does not end counts as one without a failure.
    func run(_ batch: [Experiment]) throws -> [Outcome] {
        guard !isOutOfTime else { throw OutOfBudget() }
        if let outcomes = Self.outcomes(of: batch, in: series, seconds: allowance) { return outcomes }
        guard batch.count > 1 else { return batch.map { Outcome(failure: nil, steps: $0.steps ?? 0) } }
        return try batch.flatMap { try run([$0]) }
    }

    /// - Parameter seconds: the processor time for each.
    /// - Returns: nil if a run did not end.
    static func outcomes(of batch: [Experiment], in series: Series, seconds: Int) -> [Outcome]? {
        let output: Data? = ForkedCopy.output { descriptor in
            quorum_limit_memory(4 << 30)
            let outcomes: [Outcome] = batch.map { experiment in
                quorum_limit_processor_time(Int32(1000 * seconds))
                // Only a run that sleeps in real time gets this far.
                alarm(UInt32(30 * seconds))
                return series.run(experiment)
            }
            try? FileHandle(fileDescriptor: descriptor).write(contentsOf: JSONEncoder().encode(outcomes))
        }
        return output.flatMap { try? JSONDecoder().decode([Outcome].self, from: $0) }
    }

    private static var secondsOfCopies: Int {
        var usage: tms = tms()
        times(&usage)
        return Int(usage.tms_cutime + usage.tms_cstime) / sysconf(Int32(_SC_CLK_TCK))
    }
}
