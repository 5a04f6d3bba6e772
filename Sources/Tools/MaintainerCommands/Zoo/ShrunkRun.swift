import Experiments
import Foundation

/// The result of `labs shrink` for the run that caught a bug.
struct ShrunkRun: Codable {
    /// The number of events before and after shrinking.
    private(set) var before: Int = 0
    private(set) var after: Int = 0
    /// The processor seconds for shrinking.
    private(set) var seconds: Double = 0
    /// Why the run cannot be shrunk, if so.
    private(set) var problem: String?

    init(of killer: VariantResult.Killer, in planted: Planter.Planted) {
        do {
            let failed = try FailedRun(
                of: killer.test, Experiment(seed: killer.seed), seconds: Double(FailedRun.defaultSeconds),
                in: planted.program.path, environment: planted.environment, ProgressNote())
            guard let failed else { throw CommandError("\(killer.test) passes when it is run again.") }
            let run = try failed.shrink().run
            _ = try failed.save(run, to: VariantBuilder.home + "/shrunk.json")
            before = failed.original.eventCount
            after = run.outcome.eventCount
            seconds = failed.spent
        } catch {
            problem = (error as? CommandError)?.message ?? "\(error)"
        }
    }

    var words: String {
        if let problem { return "not shrunk: \(problem)" }
        return "\(before) events shrunk to \(after) in " + String(format: "%.1f s", seconds)
    }

    /// A one-line summary, with the median sizes.
    static func summary(_ all: [ShrunkRun]) -> String {
        let runs = all.filter { $0.problem == nil }
        func median(_ numbers: [Int]) -> Int { numbers.isEmpty ? 0 : numbers.sorted()[numbers.count / 2] }
        return "\(runs.count) of \(all.count) runs shrunk, in the median from \(median(runs.map(\.before))) events to "
            + "\(median(runs.map(\.after)))"
    }
}
