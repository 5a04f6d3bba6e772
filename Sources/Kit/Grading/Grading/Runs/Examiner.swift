import GradePolicy
import Foundation
import Synchronization

/// Runs an exam's tests in sandboxed processes. A pass counts only if it comes with its proof; see `Ledger`.
package final class Examiner: Sendable {
    package struct Rules: Sendable {
        package var program: RunProgram
        package var sandbox: Sandbox
        /// How many processes run at once.
        package var jobs = 2
        /// The most tests that one process is given. If it dies, those that it has not begun run in a new one.
        package var testsPerProcess = 8
        /// How long a process may compute or sleep without a new result, and how long all of them may together.
        package var patience = Duration.seconds(60)
        package var limit = Duration.seconds(600)
        /// The scoring rule. It also determines how many runs may fail before a test's remaining seeds are skipped.
        package var scoring = Scoring.allOrNothing
        package var profile: Profile = .standard

        package init(program: RunProgram, sandbox: Sandbox) {
            self.program = program
            self.sandbox = sandbox
        }
    }

    private struct State {
        var waiting: ArraySlice<Exam.Test>
        var verdicts: [String: TestResult] = [:]
        var usage = Usage()
        var spent: Duration = .zero
        var problem: String?
    }

    /// Totals over all processes.
    package struct Usage: Sendable {
        /// The number of result lines that were malformed, or belonged to no requested run.
        package var unknownLines = 0
    }

    /// The default of `Rules.limit`. A run of the reference takes a tenth of a second, or less, on average.
    package static func limit(forRuns runs: Int) -> Duration { .seconds(max(600, 3 * runs)) }

    /// These variables make the graders read their `RunOrder` from descriptor 3, and write results to descriptor 4.
    package static let orderVariables: [String: String] = ["LAB_ORDER": "1", "LAB_RESULTS": "/proc/self/fd/4"]

    private let rules: Rules
    private let seeds: [UInt64]
    private let state: Mutex<State>
    private let isGivenUp: @Sendable () -> Bool
    private let didUpdate: @Sendable ([String: TestResult]) -> Void

    /// - Parameters:
    ///   - seeds: every test runs with all of them.
    ///   - isGivenUp: is polled, and returns true to interrupt the exam.
    ///   - didUpdate: gets all results so far, whenever a test ends.
    package init(
        _ exam: Exam, seeds: [UInt64], rules: Rules, isGivenUp: @escaping @Sendable () -> Bool = { false },
        didUpdate: @escaping @Sendable ([String: TestResult]) -> Void = { _ in }
    ) {
        self.rules = rules
        self.seeds = seeds
        state = Mutex(State(waiting: exam.tests[...]))
        self.isGivenUp = isGivenUp
        self.didUpdate = didUpdate
    }

    /// Runs the tests.
    /// - Returns: the result of each test, unless it was cut off before it had one, and the totals.
    /// - Throws: `Problem` if a process could not be started.
    package func hold() throws -> (verdicts: [String: TestResult], usage: Usage) {
        DispatchQueue.concurrentPerform(iterations: max(1, rules.jobs)) { lane in
            while let tests = next() {
                do { try run(tests, lane: lane) } catch {
                    state.withLock { $0.problem = "\(error)" }
                    return
                }
            }
        }
        return try state.withLock { state in
            if let problem = state.problem { throw Problem(problem) }
            return (state.verdicts, state.usage)
        }
    }

    private func next() -> [Exam.Test]? {
        state.withLock { state in
            guard !state.waiting.isEmpty, state.problem == nil, !isGivenUp() else { return nil }
            // Batches shrink toward the end, so that all processes finish at about the same time.
            let fair = rules.jobs == 1 ? state.waiting.count : state.waiting.count / (2 * rules.jobs)
            let batch = Self.batch(from: state.waiting, atMost: max(1, min(rules.testsPerProcess, fair)))
            state.waiting = state.waiting.dropFirst(batch.count)
            return batch
        }
    }

    /// The next tests to share a process. Hidden and public tests never do, so nothing that a submission prints or
    /// remembers in a hidden test can reach a public test's message.
    static func batch(from waiting: ArraySlice<Exam.Test>, atMost count: Int) -> [Exam.Test] {
        Array(waiting.prefix(count).prefix { $0.isHidden == waiting.first?.isHidden })
    }

    /// Runs a batch of tests, and starts a new process for the rest whenever one dies.
    private func run(_ tests: [Exam.Test], lane: Int) throws {
        var names = tests.map(\.name)
        while !names.isEmpty, !isGivenUp() {
            guard spend(.zero) else {
                record(names.map { ($0, .notRun("the submission has used up its processor time")) })
                return
            }
            let (ledger, outcome) = try runProcess(names, seeds: seeds, lane: lane)
            // The process chooses the order of its tests, so only the ledger shows which ones it began.
            let begun = names.filter(ledger.tests.contains)
            // If it died without any result, the first test is blamed, so that the loop always advances.
            let over = begun.isEmpty ? Array(names.prefix(1)) : begun
            record(try over.map { ($0, try finish($0, ledger, outcome, lane: lane)) })
            names.removeAll { over.contains($0) }
        }
    }

    /// - Returns: whether any time is left.
    private func spend(_ time: Duration) -> Bool {
        state.withLock {
            $0.spent += time
            return $0.spent < rules.limit
        }
    }

    /// The result of a test. If its process died early and the test can still earn points, the remaining seeds run in a
    /// new process.
    private func finish(_ test: String, _ ledger: Ledger, _ outcome: Conversation.Transcript, lane: Int) throws
        -> TestResult?
    {
        var ledger = ledger
        var outcome = outcome
        var left = seeds[...]
        var verdict = TestResult(passes: 0, seeds: 0, nil)
        while true {
            if outcome.isCutOff, !left.allSatisfy({ ledger.entry(test, $0) != nil }) {
                return (verdict + TestResult(test, seeds: Array(left), ledger, outcome)).unfinished
            }
            let reached = runs(of: test, among: left, in: ledger)
            let now = verdict + TestResult(test, seeds: Array(reached), ledger, outcome)
            let isDecided = now.tally.lost >= rules.scoring.failuresThatDecide(of: seeds.count)
            if isDecided || outcome.reason != nil || reached.count == left.count {
                return verdict + TestResult(test, seeds: Array(left), ledger, outcome)
            }
            verdict = now
            left = left.dropFirst(reached.count)
            (ledger, outcome) = try runProcess([test], seeds: Array(left), lane: lane)
        }
    }

    /// The seeds that a process reached: those with a result, and the one during which it died without reporting one.
    private func runs(of test: String, among seeds: ArraySlice<UInt64>, in ledger: Ledger) -> ArraySlice<UInt64> {
        let known = seeds.prefix { ledger.entry(test, $0) != nil }
        if let last = known.last, case .failed(let failure) = ledger.entry(test, last), failure.endedProcess {
            return known
        }
        return seeds.prefix(known.count + 1)
    }

    private func runProcess(_ names: [String], seeds: [UInt64], lane: Int) throws -> (Ledger, Conversation.Transcript) {
        var ledger = Ledger(tests: names, seeds: seeds)
        let environment = rules.sandbox.environment(of: rules.program).merging(Self.orderVariables) { $1 }.merging([
            "LAB_PROFILE": rules.profile.rawValue,
            "LAB_FAILURES": "\(rules.scoring.failuresThatDecide(of: self.seeds.count))",
        ]) { $1 }
        var conversation = try Conversation(
            rules.sandbox.words(
                running: rules.program, lane: lane, arguments: [names.joined(separator: ",")],
                seconds: 2 * Int(rules.limit.components.seconds)),
            environment: environment, order: ledger.order(tests: names, seeds: seeds))
        let outcome = conversation.finish(
            patience: rules.patience, isGivenUp: isGivenUp, spend: spend
        ) { line in
            guard let test = ledger.accept(line) else { return false }
            // Record the result now, so that an interruption does not lose it.
            if seeds.count == self.seeds.count, ledger.isComplete(test) {
                record([(test, TestResult(test, seeds: seeds, ledger, nil))])
            }
            return true
        }
        rules.sandbox.killLeftovers(lane: lane)
        state.withLock { $0.usage.unknownLines += ledger.unknown }
        return (ledger, outcome)
    }

    private func record(_ verdicts: [(String, TestResult?)]) {
        didUpdate(
            state.withLock { state in
                for (test, verdict) in verdicts { state.verdicts[test] = verdict }
                return state.verdicts
            })
    }
}
