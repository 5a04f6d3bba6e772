import GradePolicy
import Experiments
import Foundation
import Synchronization

/// The results of many seeds of one test.
struct Tally: Sendable {
    /// `Target.Class/method`.
    let test: String
    private(set) var share = Proportion()
    /// How often each rule was broken.
    private(set) var rules: [String: Int] = [:]
    /// The events of the first run of seed 1.
    private var digest: String?
    /// The processor time of the runs that `share` counts.
    private var seconds: Double = 0

    init(test: String) { self.test = test }

    /// This many failures estimate the failure rate well enough, so more runs add nothing.
    var isKnown: Bool { share.hits >= 50 }

    /// The processor time of a run that the fast build would speed up. A test that fails is soon left out.
    var secondsForEachSeed: Double { share.hits == 0 ? seconds / Double(max(1, share.runs)) : 0 }

    /// Counts a run. A second run of seed 1 is not counted, but must behave like the first.
    /// - Returns: what was wrong.
    mutating func add(_ outcome: Outcome, seed: UInt64) -> Outcome.Failure? {
        var failure = outcome.failure
        if let digest, seed == 1 {
            guard digest != outcome.digest else { return nil }
            failure = Outcome.Failure(
                rule: "nondeterminism",
                message:
                    "two runs with the same seed behaved differently. Check for sources of nondeterminism, such as "
                    + "Int.random without 'using: &node.random', Date(), or static variables.")
        } else {
            share.runs += 1
            seconds += outcome.processorTime ?? 0
            if seed == 1 { digest = outcome.digest }
        }
        guard let failure else { return nil }
        // A seed that differs from run to run may have been counted already.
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
    private let note: ProgressNote
    private let state: Mutex<State>

    /// - Parameters:
    ///   - bundle: the built graders.
    ///   - tests: as `Target.Class/method`.
    ///   - folder: where each distinct failure is kept.
    ///   - note: shows the progress.
    init(bundle: String, tests: [String], keepingIn folder: String, _ note: ProgressNote) {
        (self.bundle, self.tests, self.note) = (bundle, tests, note)
        var failures = KeptFailures(in: folder)
        failures.origin = (.chosen, .current)
        state = Mutex(State(tallies: tests.map { Tally(test: $0) }, failures: failures))
    }

    /// The results of each test so far.
    var tallies: [Tally] { state.withLock { $0.tallies } }
    /// Each distinct failure that happens now.
    var failures: [KeptFailures.Name: KeptFailures.Known] { state.withLock { $0.failures.known } }
    /// The peak memory of any worker process in bytes, or nil if the operating system does not report it.
    var peakMemory: Int? { state.withLock { $0.peakMemory } }

    /// Repeats the runs that failed earlier.
    /// - Returns: one line about it; nil if nothing was kept of these tests.
    func tryKept() throws -> String? {
        let runs = state.withLock { $0.failures.runs }.filter { tests.contains($0.run.test) }
        guard !runs.isEmpty else { return nil }
        var failed = 0
        for (number, (path, run)) in runs.enumerated() where !Interruption.isAsked {
            note.say("earlier failures: \(number + 1) of \(runs.count)")
            let outcome = try run.repeated(in: bundle)
            guard let failure = outcome.failure else { continue }
            failed += 1
            state.withLock { $0.failures.stillFails(run, at: path, failure, steps: outcome.steps) }
        }
        return "\(runs.count == 1 ? "1 failure was" : "\(runs.count) failures were") kept earlier: \(failed) still "
            + "fail\(failed == 1 ? "s" : "")"
    }

    /// Runs these seeds of each test that has not failed often enough, until Ctrl-C.
    func run(_ seeds: ClosedRange<UInt64>, fast: FastGraders? = nil) throws {
        for place in tests.indices where !Interruption.isAsked {
            guard !state.withLock({ $0.tallies[place].isKnown }) else { continue }
            // Repeating it at the end, in a process that has run other seeds, reveals nondeterminism.
            let numbers = Array(seeds) + (seeds.lowerBound == 1 ? [1] : [])
            let pool = ExperimentPool(bundle: bundle, test: tests[place], fast: fast)
            try pool.run(numbers.map { Experiment(seed: $0) }) { number, outcome in
                self.add(outcome, place, seed: numbers[number], until: seeds.upperBound)
            }
            try state.withLock { state in
                if let problem = state.problem { throw problem }
                state.peakMemory = [state.peakMemory, pool.peakMemory].compactMap(\.self).max()
            }
        }
    }

    /// - Returns: whether no more are wanted of this test.
    private func add(_ outcome: Outcome, _ place: Int, seed: UInt64, until last: UInt64) -> Bool {
        state.withLock { state in
            if let failure = state.tallies[place].add(outcome, seed: seed) {
                do {
                    try state.failures.keep(failure, of: tests[place], seed: seed, steps: outcome.steps)
                } catch {
                    state.problem = CommandError("a failure cannot be saved: \(error.localizedDescription)")
                }
            }
            let tally = state.tallies[place]
            let failed = state.tallies.reduce(0) { $0 + $1.share.hits }
            note.say(
                "test \(place + 1) of \(tests.count), \(tally.share.runs) of \(last) seeds, \(failed) runs failed")
            return tally.isKnown || state.problem != nil || Interruption.isAsked
        }
    }

    /// A one-line summary of the results for this number of seeds.
    /// - Parameter wanted: how many were wanted, if that may be more.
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
