import Foundation
import GradePolicy

/// The grader processes that are testing one variant.
final class VariantRun {
    let variant: Variant
    /// Whether only the bug's expected test is running. If that test passes, all tests run next.
    private(set) var isQuick: Bool = false
    let grader: Grader
    /// The tests whose results do not count.
    var ignoredTests: Set<String> = []
    /// Whether a `HarmSearch` follows if the bug is unsafe.
    var seeksHarm: Bool = false

    private let planted: Planter.Planted
    private let start: Date = Date()
    private var runs: [Grader.Run] = []
    private var harmSearch: HarmSearch?

    /// Prepares the run without starting a process.
    init(_ job: Planter.Job, in planted: Planter.Planted) {
        variant = job.variant
        self.planted = planted
        grader = Grader(bundle: planted.program.path, lab: variant.selection)
    }

    convenience init(_ job: Planter.Job, in planted: Planter.Planted, isQuick: Bool) throws {
        self.init(job, in: planted)
        self.isQuick = isQuick && variant.expectedTest != nil
        if isQuick, let test = variant.expectedTest {
            runs = [try grader.start([test], environment: environment)]
        } else {
            runs = try grader.startAll(environment: environment)
        }
    }

    /// - Parameter isShrinking: whether to shrink the run that killed the bug.
    /// - Returns: nil while the graders are running.
    func result(isShrinking: Bool) throws -> VariantResult? {
        if let harmSearch { return try harmSearch.poll() }
        guard runs.allSatisfy(\.isOver) else { return nil }
        var outcome = try grader.finish(runs, environment: environment)
        outcome.results.removeAll { ignoredTests.contains($0.test) }
        if isQuick, outcome.results.allSatisfy({ $0.finding == nil }) {
            isQuick = false
            runs = try grader.startAll(environment: environment)
            return nil
        }
        let result: VariantResult = result(of: outcome, isShrinking: isShrinking)
        guard seeksHarm, variant.isBug, result.killers.contains(where: { $0.severity == .safety }) else {
            return result
        }
        harmSearch = try HarmSearch(after: result, with: outcome.results, grader: grader, environment: environment)
        return nil
    }

    func result(of outcome: Grader.RunResults, isShrinking: Bool) -> VariantResult {
        var result = VariantResult(variant, outcome: outcome, seconds: Date().timeIntervalSince(start))
        if isShrinking, let killer = result.killers.first(where: { !$0.isWarning }) {
            result.shrunk = ShrunkRun(of: killer, in: planted)
        }
        return result
    }

    func giveUp() {
        harmSearch?.giveUp()
        for run in runs where !run.isOver { run.giveUp() }
        for run in runs { run.kill() }
    }

    var environment: [String: String] {
        let patience = ProcessInfo.processInfo.environment["LAB_WATCHDOG"] ?? "\(patience)"
        return planted.environment
            .merging(["LAB_FAILURES": "1", "LAB_WATCHDOG": patience, "SWIFT_BACKTRACE": "enable=no"]) { $1 }
            .merging(isQuick || variant.limit != nil ? ["LAB_RERUNS": "0"] : [:]) { $1 }
    }

    /// The watchdog's limit for one step, in wall-clock seconds. It is low for bugs, because one that blocks its thread
    /// makes every test wait this long, and it grows with the machine's load. Correct solutions get a high limit, which
    /// costs no time.
    private var patience: Int {
        var load = 0.0
        getloadavg(&load, 1)
        let share = max(1, load / Double(ProcessInfo.processInfo.activeProcessorCount))
        return Int((variant.expectedTest == nil ? 30 : 3) * share)
    }
}
