import Foundation
import RunRecord

/// Tests that run in their order until one fails. A process runs its tests in an order of its own, so the first gets a
/// process for itself, and each further process three times as many as the one before.
final class Chase {
    /// The time limit of one run, in seconds. A longer run is stuck in a way that no guard detects.
    private static let patience = 60.0

    /// The test that failed; nil if none has.
    private(set) var killer: MutantResult.Killer?
    /// The remote calls of the processes whose tests have all passed.
    private(set) var rpcs = 0

    private let grader: Grader
    private let seeds: Int
    private let environment: [String: String]
    private let didEnd: (Chase) throws -> Void
    private var waiting: ArraySlice<String>
    private var run: Grader.Run?
    /// The results of that process so far, and the time of the latest one.
    private var results: [ResultLine] = []
    private var lastNews = Date()
    /// How many bytes of its results that was.
    private var offset = 0

    init(
        _ tests: [String], in bundle: String, seeds: Int, environment: [String: String],
        didEnd: @escaping (Chase) throws -> Void
    ) {
        (waiting, grader, self.seeds, self.didEnd) = (tests[...], Grader(bundle: bundle), seeds, didEnd)
        self.environment = environment.merging([
            "LAB_SEEDS": "\(seeds)", "LAB_FAILURES": "1", "LAB_RERUNS": "0", "LAB_WATCHDOG": "3",
            "SWIFT_BACKTRACE": "enable=no",
        ]) { $1 }
    }

    /// Holds a chase for each of some things, as many at once as there are cores.
    /// - Throws: `Interruption.Notice` if they were given up.
    static func forEach<Thing>(_ things: [Thing], _ make: (Thing) throws -> Chase) throws {
        let cores = ProcessInfo.processInfo.activeProcessorCount
        var waiting = things[...]
        var chases: [Chase] = []
        defer { for chase in chases { chase.run?.kill() } }
        while !waiting.isEmpty || !chases.isEmpty {
            while chases.count < cores, let next = waiting.popFirst() { chases.append(try make(next)) }
            chases = try chases.filter { try $0.goOn() }
            usleep(10_000)
            try Interruption.check()
        }
    }

    /// Polls the process, and starts the next one when it is due.
    /// - Returns: false if the chase is over.
    private func goOn() throws -> Bool {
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
        (waiting, results, offset, lastNews) = (waiting.dropFirst(tests.count), [], 0, Date())
        run = try grader.start(Array(tests), environment: environment)
        return true
    }

    private func failure(in run: Grader.Run, isOver: Bool) throws -> MutantResult.Killer? {
        let news = run.results(from: &offset)
        if let failed = news.first(where: { $0.finding != nil }) {
            return MutantResult.Killer(
                test: failed.test, seed: failed.seed, property: failed.finding?.kind ?? "unknown")
        }
        if !news.isEmpty { (results, lastNews) = (results + news, Date()) }
        let end: String
        if isOver {
            // A process that was killed from outside gives no information about the mutant.
            if run.wasInterrupted { throw Interruption.Notice() }
            if run.status == 0, results.count == run.tests.count * seeds { return nil }
            end = "the process ended with status \(run.status) after it"
        } else {
            guard Date().timeIntervalSince(lastNews) > Self.patience else { return nil }
            end = "the next test did not finish"
        }
        return MutantResult.Killer(
            test: results.last?.test ?? run.tests[0], seed: results.last?.seed ?? 1, property: end)
    }
}
