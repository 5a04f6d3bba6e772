import Foundation
import RunRecord

/// Runs tests in roughly the given order until one fails. The order within a process cannot be controlled, so the tests
/// run in batches of 1, 3, 9 and so on, with a process for each batch.
final class TestSequence {
    /// The time limit of one run, in seconds. A longer run is stuck in a way that no guard detects.
    private static let timeLimit = 60.0

    private(set) var killer: MutantResult.Killer?
    /// The number of RPCs in the runs so far, as a measure of their cost.
    private(set) var rpcs = 0

    private let grader: Grader
    private let seeds: Int
    private let environment: [String: String]
    private let didEnd: (TestSequence) throws -> Void
    private var waiting: ArraySlice<String>
    private var run: Grader.Run?
    /// The current process's results, and the time of the latest one.
    private var results: [ResultLine] = []
    private var lastResultTime = Date()
    /// The number of bytes read from the results file.
    private var offset = 0

    init(
        _ tests: [String], in bundle: String, seeds: Int, environment: [String: String],
        didEnd: @escaping (TestSequence) throws -> Void
    ) {
        waiting = tests[...]
        grader = Grader(bundle: bundle)
        self.seeds = seeds
        self.didEnd = didEnd
        self.environment = environment.merging([
            "LAB_SEEDS": "\(seeds)", "LAB_FAILURES": "1", "LAB_RERUNS": "0", "LAB_WATCHDOG": "3",
            "SWIFT_BACKTRACE": "enable=no",
        ]) { $1 }
    }

    /// Runs a sequence for each item, as many at once as there are cores.
    /// - Throws: `Interruption.Notice` after Ctrl-C.
    static func forEach<Item>(_ items: [Item], _ make: (Item) throws -> TestSequence) throws {
        let cores = ProcessInfo.processInfo.activeProcessorCount
        var waiting = items[...]
        var running: [TestSequence] = []
        defer { for sequence in running { sequence.run?.kill() } }
        while !waiting.isEmpty || !running.isEmpty {
            while running.count < cores, let next = waiting.popFirst() { running.append(try make(next)) }
            running = try running.filter { try $0.poll() }
            usleep(10_000)
            try Interruption.check()
        }
    }

    /// Polls the process, and starts the next one when it is due.
    /// - Returns: false if the sequence has ended.
    private func poll() throws -> Bool {
        if let run {
            let isOver = run.isOver
            killer = try failure(in: run, isOver: isOver)
            guard isOver || killer != nil else { return true }
            run.kill()
            rpcs += results.reduce(0) { $0 + $1.rpcs }
        }
        guard killer == nil, !waiting.isEmpty else {
            try didEnd(self)
            return false
        }
        let tests = waiting.prefix(run.map { 3 * $0.tests.count } ?? 1)
        waiting = waiting.dropFirst(tests.count)
        results = []
        offset = 0
        lastResultTime = Date()
        run = try grader.start(Array(tests), environment: environment)
        return true
    }

    private func failure(in run: Grader.Run, isOver: Bool) throws -> MutantResult.Killer? {
        let fresh = run.results(from: &offset)
        if let failed = fresh.first(where: { $0.finding != nil }) {
            return MutantResult.Killer(
                test: failed.test, seed: failed.seed, property: failed.finding?.kind ?? "unknown")
        }
        if !fresh.isEmpty {
            results = results + fresh
            lastResultTime = Date()
        }
        let end: String
        if isOver {
            // A process that was killed from outside gives no information about the mutant.
            if run.wasInterrupted { throw Interruption.Notice() }
            if run.status == 0, results.count == run.tests.count * seeds { return nil }
            end = "the process ended with status \(run.status) after it"
        } else {
            guard Date().timeIntervalSince(lastResultTime) > Self.timeLimit else { return nil }
            end = "the next test did not finish"
        }
        return MutantResult.Killer(
            test: results.last?.test ?? run.tests[0], seed: results.last?.seed ?? 1, property: end)
    }
}
