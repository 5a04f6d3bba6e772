import GradePolicy
import Foundation
import Synchronization

/// Runs an exam: deals the tests out to processes, some at a time, and keeps what they prove.
package final class Examiner: Sendable {
    /// How an exam is held.
    package struct Rules: Sendable {
        /// The graders, and the submission.
        package var program: RunProgram
        package var sandbox: Sandbox
        /// How many processes run at once.
        package var jobs = 2
        /// How many tests a process has. A process that dies takes those with it that it has not begun, and these run
        /// in another.
        package var testsOfProcess = 8
        /// How long a process may prove nothing, and how long all may take.
        package var patience = Duration.seconds(60)
        package var limit = Duration.seconds(600)
        /// How runs become points, and so when the rest of a test is left out, since it can't earn any more.
        package var scoring = Scoring.allOrNothing
        /// Which findings fail a test.
        package var profile: Profile = .standard

        /// - Parameters:
        ///   - program: the graders, and the submission.
        ///   - sandbox: what keeps them from the machine.
        package init(program: RunProgram, sandbox: Sandbox) {
            self.program = program
            self.sandbox = sandbox
        }
    }

    private struct State {
        var waiting: ArraySlice<Exam.Test>
        var verdicts: [String: TestResult] = [:]
        var usage = Usage()
        var problem: String?
    }

    /// What all processes together took and said.
    package struct Usage: Sendable {
        package var peakMegabytes = 0
        package var processorSeconds = 0.0
        /// Lines that belong to no run.
        package var unknownLines = 0
    }

    /// These make the graders read their order from descriptor 3, and report to descriptor 4.
    static let orderVariables: [String: String] = ["LAB_ORDER": "1", "LAB_RESULTS": "/proc/self/fd/4"]

    private let rules: Rules
    private let seeds: [UInt64]
    private let start = ContinuousClock.now
    private let state: Mutex<State>
    private let isGivenUp: @Sendable () -> Bool
    private let wasJudged: @Sendable ([String: TestResult]) -> Void

    /// - Parameters:
    ///   - exam: the tests.
    ///   - seeds: those of each test.
    ///   - rules: how it is held.
    ///   - isGivenUp: whether to stop.
    ///   - wasJudged: is told what is known so far, whenever a test is over.
    package init(
        _ exam: Exam, seeds: [UInt64], rules: Rules, isGivenUp: @escaping @Sendable () -> Bool = { false },
        wasJudged: @escaping @Sendable ([String: TestResult]) -> Void = { _ in }
    ) {
        self.rules = rules
        self.seeds = seeds
        state = Mutex(State(waiting: exam.tests[...]))
        self.isGivenUp = isGivenUp
        self.wasJudged = wasJudged
    }

    /// Holds the exam.
    /// - Returns: a verdict for each test that was begun, and what it took.
    /// - Throws: `ChildProcess.Problem` if no process could be started.
    package func hold() throws -> (verdicts: [String: TestResult], usage: Usage) {
        DispatchQueue.concurrentPerform(iterations: max(1, rules.jobs)) { lane in
            while let tests = next() {
                do { try run(tests, lane: lane) } catch {
                    state.withLock { $0.problem = (error as? ChildProcess.Problem)?.sentence ?? "\(error)" }
                    return
                }
            }
        }
        return try state.withLock { state in
            if let problem = state.problem { throw ChildProcess.Problem(sentence: problem) }
            return (state.verdicts, state.usage)
        }
    }

    private func next() -> [Exam.Test]? {
        state.withLock { state in
            guard !state.waiting.isEmpty, state.problem == nil, !isGivenUp() else { return nil }
            // Toward the end smaller portions, so that all processes end at about the same time.
            let fair = rules.jobs == 1 ? state.waiting.count : state.waiting.count / (2 * rules.jobs)
            let portion = state.waiting.prefix(max(1, min(rules.testsOfProcess, fair)))
            state.waiting = state.waiting.dropFirst(portion.count)
            return Array(portion)
        }
    }

    /// Runs some tests, in one process after the other while they die.
    private func run(_ tests: [Exam.Test], lane: Int) throws {
        var names = tests.map(\.name)
        while !names.isEmpty, !isGivenUp() {
            guard ContinuousClock.now - start < rules.limit else {
                judge(names.map { ($0, .notRun("the time limit for the whole submission was reached")) })
                return
            }
            let (ledger, outcome) = try converse(names, seeds: seeds, lane: lane)
            // Tests run in the order of their names' classes; whatever has an entry was begun.
            let begun = names.filter(ledger.tests.contains)
            // A process that dies without a word was in its first test.
            let over = begun.isEmpty ? Array(names.prefix(1)) : begun
            judge(try over.map { ($0, try finish($0, ledger, outcome, lane: lane)) })
            names.removeAll { over.contains($0) }
        }
    }

    /// Judges a test. If it can earn points without the runs that its process took down with it, these run in another.
    private func finish(_ test: String, _ ledger: Ledger, _ outcome: Conversation.Outcome, lane: Int) throws
        -> TestResult
    {
        var (ledger, outcome, left) = (ledger, outcome, seeds[...])
        var verdict = TestResult(passes: 0, seeds: 0, nil)
        while true {
            let reached = runs(of: test, among: left, in: ledger)
            let now = verdict + TestResult(test, seeds: Array(reached), ledger, outcome)
            let isDecided = now.seeds - now.passes >= rules.scoring.failuresThatDecide(of: seeds.count)
            if isDecided || outcome.reason != nil || reached.count == left.count {
                return verdict + TestResult(test, seeds: Array(left), ledger, outcome)
            }
            (verdict, left) = (now, left.dropFirst(reached.count))
            (ledger, outcome) = try converse([test], seeds: Array(left), lane: lane)
        }
    }

    /// The runs that a process came to: those with an entry, and the one in which it died without a word.
    private func runs(of test: String, among seeds: ArraySlice<UInt64>, in ledger: Ledger) -> ArraySlice<UInt64> {
        let known = seeds.prefix { ledger.entry(test, $0) != nil }
        if let last = known.last, case .failed(let failure) = ledger.entry(test, last), failure.endedProcess {
            return known
        }
        return seeds.prefix(known.count + 1)
    }

    private func converse(_ names: [String], seeds: [UInt64], lane: Int) throws -> (Ledger, Conversation.Outcome) {
        var ledger = Ledger(tests: names, seeds: seeds)
        let environment = rules.sandbox.environment(of: rules.program).merging(Self.orderVariables) { $1 }.merging([
            "LAB_PROFILE": rules.profile.label,
            "LAB_FAILURES": "\(rules.scoring.failuresThatDecide(of: self.seeds.count))",
        ]) { $1 }
        var conversation = try Conversation(
            rules.sandbox.words(running: rules.program, lane: lane, arguments: [names.joined(separator: ",")]),
            environment: environment, order: ledger.order(tests: names, seeds: seeds))
        let outcome = conversation.finish(
            patience: rules.patience, deadline: start + rules.limit, isGivenUp: isGivenUp
        ) { line in
            guard let test = ledger.take(line) else { return false }
            // Should everything end now, what was earned is known.
            if seeds.count == self.seeds.count, ledger.isComplete(test) {
                judge([(test, TestResult(test, seeds: seeds, ledger, nil))])
            }
            return true
        }
        rules.sandbox.sweep(lane: lane)
        state.withLock {
            $0.usage.peakMegabytes = max($0.usage.peakMegabytes, outcome.peakMegabytes)
            $0.usage.processorSeconds += outcome.processorSeconds
            $0.usage.unknownLines += ledger.unknown
        }
        return (ledger, outcome)
    }

    private func judge(_ verdicts: [(String, TestResult)]) {
        wasJudged(
            state.withLock { state in
                for (test, verdict) in verdicts { state.verdicts[test] = verdict }
                return state.verdicts
            })
    }
}
