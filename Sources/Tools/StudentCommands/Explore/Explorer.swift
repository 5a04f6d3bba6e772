import Experiments
import Foundation
import GradePolicy
import Synchronization

/// Runs some tests again and again on all cores, each for the same share of the time.
package final class Explorer: Sendable {
    /// A run that failed.
    package struct Violation: Sendable {
        package let test: String
        package let experiment: Experiment
        package let failure: Outcome.Failure
        package let steps: Int
        /// The run's profile. A run that was saved earlier may use a different version than the current one.
        package var profile: Profile = .chosen
    }

    package struct Progress: Sendable {
        package fileprivate(set) var corpora: [String: Corpus]
        package fileprivate(set) var runs: Int = 0
        package fileprivate(set) var unjudged: Int = 0
        /// The shortest run for each kind of failure, in the order in which the kinds were found.
        package fileprivate(set) var violations: [Violation] = []
        fileprivate var times: [String: Double] = [:]
        fileprivate var isOver: Bool = false
        fileprivate var problem: (any Error)?

        /// The processor time of all runs, in seconds.
        package var processorTime: Double { times.values.reduce(0, +) }
    }

    private let bundle: String
    private let tests: [String]
    private let environment: [String: String]
    private let progress: Mutex<Progress>

    /// - Parameter corpora: the progress of an earlier search, by test.
    package init(
        tests: [String], in bundle: String, environment: [String: String] = [:],
        corpora: [String: Corpus] = [:]
    ) {
        self.tests = tests
        self.bundle = bundle
        self.environment = environment
        progress = Mutex(Progress(corpora: corpora))
    }

    /// Searches until Ctrl-C, or until `isEnough` returns true. It is called after each run.
    package func search(until isEnough: @Sendable (Progress) -> Bool) throws -> Progress {
        DispatchQueue.concurrentPerform(iterations: ProcessInfo.processInfo.activeProcessorCount) { _ in
            let pools = tests.map {
                ExperimentPool(bundle: bundle, test: $0, processes: 1, environment: environment)
            }
            do {
                while try makeRun(in: pools, until: isEnough) {}
            } catch {
                progress.withLock {
                    $0.problem = error
                    $0.isOver = true
                }
            }
        }
        return try progress.withLock { progress in
            if let problem = progress.problem { throw problem }
            return progress
        }
    }

    /// - Returns: whether to continue.
    private func makeRun(in pools: [ExperimentPool], until isEnough: @Sendable (Progress) -> Bool) throws -> Bool {
        let start = ContinuousClock.now
        let (index, experiment) = progress.withLock { progress in
            let index =
                tests.indices.min { progress.times[tests[$0], default: 0] < progress.times[tests[$1], default: 0] } ?? 0
            return (index, progress.corpora[tests[index], default: Corpus()].next())
        }
        let test = tests[index]
        let outcome = try pools[index].run([experiment])[0]
        return progress.withLock { progress in
            guard !progress.isOver else { return false }
            progress.runs += 1
            if outcome.failure?.rule == Citation.notJudgedKind {
                progress.unjudged += 1
            } else if let failure = outcome.failure, failure.isSlip != true {
                progress.add(Violation(test: test, experiment: experiment, failure: failure, steps: outcome.steps))
            }
            // A process that died reports no time.
            let time = outcome.processorTime ?? (.now - start) / .seconds(1)
            progress.times[test, default: 0] += time
            progress.isOver = Interruption.isAsked || isEnough(progress)
            return !progress.isOver
        }
    }
}

extension Explorer.Progress {
    fileprivate mutating func add(_ violation: Explorer.Violation) {
        guard let index = violations.firstIndex(where: { $0.failure.rule == violation.failure.rule }) else {
            return violations.append(violation)
        }
        if violation.steps < violations[index].steps { violations[index] = violation }
    }
}

extension Grader {
    /// The tests that run an adversary. Each part keeps them in a class of this name.
    package func searchTests() throws -> [String] { try listedTests().filter { $0.contains(".SearchTests/") } }
}
