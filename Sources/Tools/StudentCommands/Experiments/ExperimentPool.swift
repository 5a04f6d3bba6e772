import Experiments
import Foundation
import GradePolicy
import Synchronization

/// A pool of processes that run one test repeatedly with modified choices (see `ExperimentBench`). If lab code crashes
/// a process, the crash is the experiment's outcome, and a new process replaces it.
final class ExperimentPool: Sendable {
    private let workers: [Worker]

    /// - Parameters:
    ///   - bundle: the built graders.
    ///   - test: `Target.Class/method`.
    init(
        bundle: String, test: String, processes: Int = ProcessInfo.processInfo.activeProcessorCount,
        profile: Profile = .chosen, environment: [String: String] = [:]
    ) {
        let environment = environment.merging(["LAB_PROFILE": profile.rawValue]) { $1 }
        // Writing to a process that has just died must return an error instead of ending this process.
        signal(SIGPIPE, SIG_IGN)
        workers = (0..<max(1, processes)).map { _ in Worker(bundle: bundle, test: test, environment: environment) }
    }

    /// The highest peak memory of the running processes in bytes, or nil if the operating system does not report it.
    var peakMemory: Int? { workers.compactMap(\.peakMemory).max() }

    /// Runs experiments, as many at once as there are cores.
    /// - Parameter isEnough: receives each outcome and its index as soon as it is known. Once it returns true, no other
    ///   experiment starts.
    /// - Returns: the outcome of each experiment that ran, in order.
    /// - Throws: `CommandError` if there is no such test.
    @discardableResult
    func run(
        _ experiments: [Experiment], until isEnough: @Sendable (Int, Outcome) -> Bool = { _, _ in false }
    ) throws -> [Outcome] {
        struct State {
            var next = 0
            var isOver = false
            var outcomes: [Outcome?]
            var problem: (any Error)?
        }
        let state = Mutex(State(outcomes: Array(repeating: nil, count: experiments.count)))
        DispatchQueue.concurrentPerform(iterations: min(workers.count, experiments.count)) { number in
            while true {
                let index: Int? = state.withLock { state in
                    guard state.next < experiments.count, !state.isOver, state.problem == nil else { return nil }
                    defer { state.next += 1 }
                    return state.next
                }
                guard let index else { return }
                do {
                    let outcome = try workers[number].run(experiments[index])
                    state.withLock {
                        $0.outcomes[index] = outcome
                        if isEnough(index, outcome) { $0.isOver = true }
                    }
                } catch {
                    state.withLock { $0.problem = error }
                }
            }
        }
        return try state.withLock { state in
            if let problem = state.problem { throw problem }
            return state.outcomes.compactMap(\.self)
        }
    }
}

/// One process, started when it is needed.
private final class Worker: @unchecked Sendable {
    // @unchecked: only one thread at a time uses it.

    /// How many milliseconds one run may take. It is generous, because a long run on a busy machine must not count as
    /// blocked. The process itself notices a blocked thread much sooner.
    private static let patience: Int32 = 900_000
    /// The exit status that a run's watchdog uses.
    private static let statusOfBlocked: Int32 = 70

    private let bundle: String
    private let test: String
    private let environment: [String: String]
    private var running: Subprocess?

    init(bundle: String, test: String, environment: [String: String]) {
        self.bundle = bundle
        self.test = test
        self.environment = environment
    }

    deinit {
        running?.kill()
        running?.wait()
    }

    var peakMemory: Int? { running.flatMap { Memory.peak(of: $0.processIdentifier) } }

    func run(_ experiment: Experiment) throws -> Outcome {
        let running = try running ?? start()
        self.running = running
        try? running.input.write(contentsOf: JSONEncoder().encode(experiment) + Data("\n".utf8))
        while let line = running.output.next(timeoutInMilliseconds: Self.patience) {
            // Any other output comes from the solution.
            if let outcome = try? JSONDecoder().decode(Outcome.self, from: line) { return outcome }
        }
        return try outcome(ofEnd: running)
    }

    private func start() throws -> Subprocess {
        let own = ["LAB_EXPERIMENTS": "1", "SWIFT_DETERMINISTIC_HASHING": "1", "SWIFT_BACKTRACE": "enable=no"]
        return try Subprocess(
            .graders(bundle), arguments: [test], environment: own.merging(environment) { $1 },
            inheriting: { !$0.hasPrefix("LAB_") || $0 == TestedProgram.variable }, input: .pipe, error: .pipe)
    }

    /// The outcome for a process that exited or hung without answering.
    private func outcome(ofEnd running: Subprocess) throws -> Outcome {
        self.running = nil
        // The pipe closes shortly before the process exits, so wait briefly.
        for _ in 0..<100 where running.isRunning { usleep(10_000) }
        let isStuck = running.isRunning
        running.kill()
        let status = running.wait()
        if !isStuck, !running.wasSignaled, status != Self.statusOfBlocked {
            throw CommandError("\(bundle) has no test \(test), or cannot run it (status \(status)).", status: 2)
        }
        return isStuck || status == Self.statusOfBlocked
            ? Outcome(failure: Outcome.Failure(rule: "blocked", message: "the run blocked its thread."))
            : Outcome(failure: Outcome.Failure(rule: "crashed", message: "the run crashed the whole process."))
    }
}
