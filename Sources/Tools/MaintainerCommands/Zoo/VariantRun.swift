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

    private let tree: SourceTree
    private let planted: Planter.Planted
    private let start: Date = Date()
    private var runs: [Grader.Run] = []
    private var harmSearch: HarmSearch?

    /// Prepares the run without starting a process.
    init(_ job: Planter.Job, in planted: Planter.Planted) {
        variant = job.variant
        tree = job.tree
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

    /// - Parameters:
    ///   - isShrinking: whether to shrink the run that killed the bug.
    ///   - confirmer: makes a debug build to confirm the findings of a release build.
    /// - Returns: nil while the graders are running.
    func result(isShrinking: Bool, confirmedBy confirmer: VariantBuilder?) throws -> VariantResult? {
        if let harmSearch { return try harmSearch.poll() }
        guard runs.allSatisfy(\.isOver) else { return nil }
        var outcome = try grader.finish(runs, environment: environment)
        outcome.results.removeAll { ignoredTests.contains($0.test) }
        if isQuick, outcome.results.allSatisfy({ $0.finding == nil }) {
            isQuick = false
            runs = try grader.startAll(environment: environment)
            return nil
        }
        let result: VariantResult = try result(of: outcome, isShrinking: isShrinking, confirmedBy: confirmer)
        guard seeksHarm, variant.isBug, result.killers.contains(where: { $0.severity == .safety }) else {
            return result
        }
        harmSearch = try HarmSearch(after: result, with: outcome.results, grader: grader, environment: environment)
        return nil
    }

    func result(of outcome: Grader.RunResults, isShrinking: Bool, confirmedBy confirmer: VariantBuilder?) throws
        -> VariantResult
    {
        var outcome = outcome
        if let confirmer { try confirm(&outcome, with: confirmer) }
        var result = VariantResult(variant, outcome: outcome, seconds: Date().timeIntervalSince(start))
        if isShrinking, let killer = result.killers.first(where: { !$0.isWarning }) {
            result.shrunk = ShrunkRun(of: killer, in: planted)
        }
        return result
    }

    /// Reproduces each test's first finding in the debug build. If the run differs, the whole test is rerun in the
    /// debug build.
    private func confirm(_ outcome: inout Grader.RunResults, with builder: VariantBuilder) throws {
        let killers = VariantResult(variant, outcome: outcome).killers
        guard !killers.isEmpty else { return }
        guard case .built(let program) = try builder.build(tree, named: variant.name, for: variant.lab) else {
            throw CommandError("it compiles only in a release build")
        }
        let ordinary = Grader(bundle: program.path, lab: variant.lab)
        for killer in killers {
            let seed = ["LAB_SEED": "\(killer.seed)", "LAB_SEEDS": ""]
            let again = try ordinary.start([killer.test], environment: environment.merging(seed) { $1 }).finish().first
            let first = outcome.results.first { $0.test == killer.test && $0.seed == killer.seed }
            guard again?.digest != first?.digest || again?.finding?.kind != first?.finding?.kind else { continue }
            note(
                "note: the two builds of \(variant.name) make different runs of \(killer.test) with seed "
                    + "\(killer.seed), so the ordinary one runs that test again")
            let repeated = try ordinary.finish([ordinary.start([killer.test], environment: environment)])
            // The rerun covers only the default seeds. If the finding came from another seed, keep that seed's result
            // too.
            let fresh = repeated.results.contains { $0.seed == killer.seed } ? [] : [again].compactMap(\.self)
            outcome.results = outcome.results.filter { $0.test != killer.test } + repeated.results + fresh
            outcome.deaths += repeated.deaths
        }
        withExtendedLifetime(program) {}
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
