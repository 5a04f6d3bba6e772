import Foundation

/// How small `labs shrink` made the run that killed a bug.
struct ShrunkRun: Codable {
    /// How long `labs shrink` may take: who waits for it wants to go on.
    private static let patience = 30.0

    /// How many events the run had, and the smallest that fails alike.
    let before: Int
    let after: Int
    /// Wall seconds that this took.
    let seconds: Double
    /// Why it can't be made smaller, if so; then no events are counted.
    let problem: String?

    /// Makes the run of a killer smaller, on all cores.
    init(of killer: HuntResult.Killer, in bundle: String) {
        let start = Date()
        var events = (before: 0, after: 0)
        var problem: String?
        do {
            if let failed = try FailedRun(of: killer.test, seed: killer.seed, in: bundle, ProgressNote()) {
                events = (failed.original.eventCount, try failed.shrink().smallest.outcome.eventCount)
            } else {
                problem = "\(killer.test) passes with seed \(killer.seed) when it is run again."
            }
        } catch {
            problem = (error as? CommandError)?.message ?? "\(error)"
        }
        (before, after) = events
        seconds = Date().timeIntervalSince(start)
        self.problem = problem
    }

    var words: String {
        if let problem { return "not shrunk: \(problem)" }
        return "\(before) events shrunk to \(after) in " + String(format: "%.1f s", seconds)
    }

    /// A sentence about many.
    static func summary(_ all: [ShrunkRun]) -> String {
        let runs = all.filter { $0.problem == nil }
        func median(_ numbers: [Int]) -> Int { numbers.isEmpty ? 0 : numbers.sorted()[numbers.count / 2] }
        let slow = runs.count { $0.seconds > patience }
        return "\(runs.count) of \(all.count) runs shrunk, in the median from \(median(runs.map(\.before))) events to "
            + "\(median(runs.map(\.after))), \(slow) in more than \(Int(patience)) s"
    }
}
