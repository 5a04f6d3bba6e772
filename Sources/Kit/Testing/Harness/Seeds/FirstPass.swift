import BuildLayout
import Foundation
import KitSupport

/// Under `labs test`, seed 1 of every test runs before any other seed, so that work that fails gets its answer soon.
///
/// XCTest runs each test once. So workers make this pass while the first test waits, and each later test then takes its
/// run from here. The second run of seed 1, which checks determinism, waits until the pass has found no failure.
struct FirstPass {
    /// Only the tests' thread and the report of a crash use it.
    nonisolated(unsafe) static var current: FirstPass = FirstPass()

    /// Whether the pass has yet to be made.
    private(set) var isDue: Bool = false
    /// Whether it has found a failure that makes the other seeds needless.
    private(set) var hasFailed: Bool = false
    /// The runs that their tests have not taken yet.
    private var results: [String: RunResult] = [:]
    /// The milliseconds of each test's run.
    private var costs: [String: Double] = [:]
    /// The sum of these costs for all runs so far, with any seed.
    private var costSoFar: Double = 0
    private let start: ContinuousClock.Instant = .now

    /// The user has asked for a number of seeds, and gets them all.
    private let runsAllSeeds: Bool = !ProcessInfo.processInfo.environment["LAB_SEEDS", default: ""].isEmpty
    private var seedCount: Int { LabEnvironment.current.seeds.count }

    private init() {
        let environment: LabEnvironment = .current
        // A worker passes on neither a record nor the events of a run that passed.
        guard ProcessInfo.processInfo.environment[CommandSetup.firstPassVariable] == "1", seedCount > 1,
            case .grading = environment.mode, environment.traces == nil, environment.events == nil, !environment.shrinks
        else { return }
        guard let entries = CrashNote.inherited?.entries else {
            isDue = true
            return
        }
        // This process continues after a crash, and must not mix numbers of seeds in the score.
        hasFailed = !runsAllSeeds && entries.allSatisfy { $0.seeds <= 1 }
    }

    /// Whether a finding is unsafe behaviour, a stall or a crash.
    static func isDecisive(_ citation: Citation?) -> Bool {
        guard let citation else { return false }
        return !citation.severity.isSlip && !citation.isNotJudged
            && citation.kind != LabFailure.Kind.nondeterminism.rawValue
    }

    /// Makes the pass, if it is due. At a failure it returns at once, and the workers go on with the remaining tests.
    /// - Parameter first: the run of the first test, which this process has made.
    static func make(after test: String, first: RunVerdict) {
        guard current.isDue else { return }
        current.isDue = false
        defer { Progress.testWillBegin(test) }
        var failures: Int = 0
        func add(_ verdict: RunVerdict, of test: String) {
            current.costs[test] = verdict.statistics.wallMilliseconds
            current.costSoFar += verdict.statistics.wallMilliseconds
            if isDecisive(verdict.finding?.citation) { failures += 1 }
            current.hasFailed = failures > 0 && !current.runsAllSeeds
        }
        add(first, of: test)
        let following: [String] = SelectedTests.following(test).filter(SelectedTests.isGrader)
        guard !following.isEmpty, !current.hasFailed else { return }
        Workers.current.startFirstPass(after: test, of: following)
        for next in following {
            Progress.firstPassWillAwait(next)
            // Workers skip a test that is left out. If a run has ended its worker, its test makes it again.
            guard let result = Workers.current.result(of: next, at: 0) else { continue }
            current.results[next] = result
            add(result.verdict, of: next)
            if current.hasFailed { return }
        }
        Workers.current.end()
        Reporter.firstPassDidEnd(sentence(failures: failures, tests: current.costs.count, seeds: current.seedCount))
    }

    /// Says why the tests go on.
    static func sentence(failures: Int, tests: Int, seeds: Int) -> String {
        let rest: String = seeds == 2 ? "Seed 2 follows" : "Seeds 2 to \(seeds) follow"
        return failures == 0
            ? "Seed 1 of \(counted(tests, "test")): no unsafe behaviour, stall or crash. \(rest)."
            : "Seed 1 has failed in \(failures) of \(counted(tests, "test")). \(rest), as LAB_SEEDS asks."
    }

    /// The verdict of a run that its test has not taken yet.
    func verdict(of test: String) -> RunVerdict? { results[test]?.verdict }

    mutating func takeResult(of test: String) -> RunResult? { results.removeValue(forKey: test) }

    /// Counts a run of a later seed.
    /// - Returns: the time that all runs from this one on will take; nil if there was no pass to estimate it from.
    mutating func willRun(_ test: String, at index: Int) -> TimeLeft? {
        guard index > 0, let cost = costs[test] else { return nil }
        defer { costSoFar += cost }
        let later: Double = results.keys.reduce(0) { $0 + costs[$1, default: 0] }
        let remaining: Double = cost * Double(seedCount - index) + later * Double(seedCount - 1)
        return TimeLeft(done: costSoFar, remaining: remaining, after: .now - start)
    }
}
