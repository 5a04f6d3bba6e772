import Foundation

/// The graders at work on one variant.
final class RunningHunt {
    let variant: Variant
    /// Whether only the test that the bug names is running. If it finds nothing, all tests follow.
    private(set) var isQuick: Bool

    private let planted: Planter.Planted
    private let grader: Grader
    private let start: Date = Date()
    private var runs: [Grader.Run] = []

    init(_ variant: Variant, in planted: Planter.Planted, isQuick: Bool) throws {
        (self.variant, self.planted) = (variant, planted)
        self.isQuick = isQuick && variant.expectedTest != nil
        grader = Grader(bundle: planted.program.path, lab: variant.lab)
        if isQuick, let test = variant.expectedTest {
            runs = [try grader.start([test], environment: environment)]
        } else {
            runs = try grader.startAll(environment: environment)
        }
    }

    /// - Parameter isShrinking: whether to shrink the run that killed the bug.
    /// - Returns: nil while the graders are running.
    func result(isShrinking: Bool) throws -> HuntResult? {
        guard runs.allSatisfy(\.isOver) else { return nil }
        let outcome = try grader.finish(runs, environment: environment)
        if isQuick, outcome.results.allSatisfy({ $0.finding == nil }) {
            isQuick = false
            runs = try grader.startAll(environment: environment)
            return nil
        }
        var result = HuntResult(variant, outcome: outcome, seconds: Date().timeIntervalSince(start))
        if isShrinking, let killer = result.killers.first(where: { !$0.isWarning }) {
            result.shrunk = ShrunkRun(of: killer, in: planted)
        }
        return result
    }

    func giveUp() {
        for run in runs where !run.isOver { run.giveUp() }
        for run in runs { run.kill() }
    }

    private var environment: [String: String] {
        let patience = ProcessInfo.processInfo.environment["LAB_WATCHDOG"] ?? "\(patience)"
        return planted.environment
            .merging(["LAB_FAILURES": "1", "LAB_WATCHDOG": patience, "SWIFT_BACKTRACE": "enable=no"]) { $1 }
            .merging(isQuick ? ["LAB_RERUNS": "0"] : [:]) { $1 }
    }

    /// The real seconds that one step may take. A bug that blocks its thread makes every test wait this long, so the
    /// limit is low for bugs, but it grows with the machine's load. A correct solution loses nothing by a high one.
    private var patience: Int {
        var load = 0.0
        getloadavg(&load, 1)
        let share = max(1, load / Double(ProcessInfo.processInfo.activeProcessorCount))
        return Int((variant.expectedTest == nil ? 30 : 3) * share)
    }
}
