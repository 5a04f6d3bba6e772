import BuildLayout
import Experiments
import Foundation
import GradePolicy
import Synchronization

/// The results of many seeds of one test.
struct Tally: Sendable {
    /// `Target.Class/method`.
    let test: String
    private(set) var share = Proportion()
    /// The number of failures of each kind.
    private(set) var rules: [String: Int] = [:]
    /// The digest of the first run of seed 1.
    private var digest: String?
    /// The processor time of the runs that `share` counts.
    private(set) var seconds: Double = 0

    private static let enoughFailures: Int = 50

    init(test: String) { self.test = test }

    /// Whether there are enough failures to estimate the failure rate, so that the test needs no more runs.
    var isKnown: Bool { share.hits >= Self.enoughFailures }

    /// The processor time that the test still needs for this number of seeds; nil before its first run.
    func secondsLeft(until seeds: Int) -> Double? {
        guard share.runs > 0 else { return nil }
        // A test that fails stops early.
        let runs: Int = share.hits == 0 ? seeds : min(seeds, share.runs * Self.enoughFailures / share.hits)
        return seconds / Double(share.runs) * Double(max(0, runs - share.runs))
    }

    /// Counts a run. A second run of seed 1 is not counted, but must behave like the first.
    /// - Returns: the run's failure, if any.
    mutating func add(_ outcome: Outcome, seed: UInt64) -> Outcome.Failure? {
        var failure = outcome.failure
        if let digest, seed == 1 {
            guard digest != outcome.digest else { return nil }
            failure = Outcome.Failure(
                rule: "nondeterminism",
                message:
                    "two runs with the same seed behaved differently. Check for sources of nondeterminism, such as "
                    + "Int.random without 'using: &node.random', UUID(), or static variables.")
        } else {
            share.runs += 1
            seconds += outcome.processorTime ?? 0
            if seed == 1 { digest = outcome.digest }
        }
        guard let failure else { return nil }
        // Clamp the count, because seed 1 counts as one run but can fail twice.
        share.hits = min(share.hits + 1, share.runs)
        rules[failure.rule, default: 0] += 1
        return failure
    }
}

/// Runs many seeds of some tests on all cores, and keeps what fails.
final class Sweep: Sendable {
    private struct State {
        var tallies: [Tally]
        var failures: KeptFailures
        var peakMemory: Int?
        var problem: (any Error)?
    }

    private let bundle: String
    private let tests: [String]
    private let seeds: Int
    private let start: ContinuousClock.Instant = .now
    private let note: ProgressNote
    private let state: Mutex<State>

    /// - Parameters:
    ///   - bundle: the built graders.
    ///   - tests: as `Target.Class/method`.
    ///   - seeds: how many each test is to get in all.
    ///   - folder: where each distinct failure is kept.
    ///   - note: shows the progress.
    init(bundle: String, tests: [String], seeds: Int, keepingIn folder: String, _ note: ProgressNote) {
        self.bundle = bundle
        self.tests = tests
        self.seeds = seeds
        self.note = note
        var failures = KeptFailures(in: folder)
        failures.origin = (.chosen, .current)
        state = Mutex(State(tallies: tests.map { Tally(test: $0) }, failures: failures))
    }

    /// The results of each test so far.
    var tallies: [Tally] { state.withLock { $0.tallies } }
    /// The distinct failures that occur with the current solution.
    var failures: [KeptFailures.Name: KeptFailures.Known] { state.withLock { $0.failures.known } }
    /// The peak memory of any worker process in bytes, or nil if the operating system does not report it.
    var peakMemory: Int? { state.withLock { $0.peakMemory } }

    /// Repeats the runs that failed earlier.
    /// - Returns: a one-line summary; nil if these tests have no saved failures.
    func tryKept() throws -> String? {
        let runs = state.withLock { $0.failures.runs }.filter { tests.contains($0.run.test) }
        guard !runs.isEmpty else { return nil }
        var failed = 0
        for (number, (path, run)) in runs.enumerated() where !Interruption.isAsked {
            note.sayAndLog("earlier failures: \(number + 1) of \(runs.count)")
            let outcome = try run.repeated(in: bundle)
            guard let failure = outcome.failure else { continue }
            failed += 1
            state.withLock { $0.failures.stillFails(run, at: path, failure, steps: outcome.steps) }
        }
        return "\(runs.count == 1 ? "1 failure was" : "\(runs.count) failures were") kept earlier: \(failed) still "
            + "fail\(failed == 1 ? "s" : "")"
    }

    /// Runs each test with these seeds until Ctrl-C, skipping tests whose failure rate is already known.
    func run(_ seeds: ClosedRange<UInt64>) throws {
        for index in tests.indices where !Interruption.isAsked {
            guard !state.withLock({ $0.tallies[index].isKnown }) else { continue }
            // Repeating seed 1 at the end, in a process that has run other seeds, reveals nondeterminism.
            let numbers = Array(seeds) + (seeds.lowerBound == 1 ? [1] : [])
            state.withLock { showProgress($0.tallies, at: index, until: seeds.upperBound) }
            let pool = ExperimentPool(bundle: bundle, test: tests[index])
            try pool.run(numbers.map { Experiment(seed: $0) }) { number, outcome in
                self.add(outcome, index, seed: numbers[number], until: seeds.upperBound)
            }
            try state.withLock { state in
                if let problem = state.problem { throw problem }
                state.peakMemory = [state.peakMemory, pool.peakMemory].compactMap(\.self).max()
            }
        }
    }

    /// - Returns: whether to stop running this test.
    private func add(_ outcome: Outcome, _ index: Int, seed: UInt64, until last: UInt64) -> Bool {
        state.withLock { state in
            if let failure = state.tallies[index].add(outcome, seed: seed) {
                do {
                    try state.failures.keep(failure, of: tests[index], seed: seed, steps: outcome.steps)
                } catch {
                    state.problem = CommandError("a failure cannot be saved: \(error.localizedDescription)")
                }
            }
            showProgress(state.tallies, at: index, until: last)
            return state.tallies[index].isKnown || state.problem != nil || Interruption.isAsked
        }
    }

    private func showProgress(_ tallies: [Tally], at index: Int, until last: UInt64) {
        let failed: Int = tallies.reduce(0) { $0 + $1.share.hits }
        let needs: [Double] = tallies.compactMap { $0.secondsLeft(until: seeds) }
        let timeLeft: TimeLeft? =
            needs.count < tallies.count
            ? nil
            : TimeLeft(
                done: tallies.reduce(0) { $0 + $1.seconds }, remaining: needs.reduce(0, +), after: .now - start)
        note.sayAndLog(
            "test \(index + 1) of \(tests.count), \(tallies[index].share.runs) of \(last) seeds, "
                + "\(counted(failed, "run")) failed" + (timeLeft.map { ", \($0)" } ?? ""))
    }

    /// A one-line summary of the results for this number of seeds.
    /// - Parameter wanted: the requested number of seeds, if the sweep may have stopped early.
    func summary(seeds: Int, of wanted: Int? = nil) -> String {
        let failed = tallies.filter { $0.share.hits > 0 }.count
        let result = failed == 0 ? "no failure" : "\(failed) of \(counted(tests.count, "test")) failed"
        let memory = peakMemory.map { ", peak memory \($0 / 1_048_576) MB" } ?? ""
        let isCut = wanted.map { seeds < $0 } ?? false
        return isCut
            ? "stopped before all tests had \(wanted ?? 0) seeds: \(result)\(memory)"
            : "\(seeds) seeds: \(result)\(memory)"
    }
}
