import Foundation
import KitSupport

/// The processes that make the runs, so that the tests use all cores. They work ahead through the following tests,
/// and this process takes their results in the order of the seeds.
///
/// A run is the same in any process, so it does not matter which worker makes it. A run that crashes or blocks a worker
/// is repeated here, and reported as if there were no workers.
struct Workers {
    /// Without a result, the run has to be made in this process.
    enum Answer {
        case result(RunResult)
        case crash, none
    }

    private struct Child {
        let process: Subprocess
        /// The latest run that it has begun. A worker takes its runs in ascending order.
        var latest: RunNumber = RunNumber(test: 0, seed: 0)
        var hasEnded: Bool = false
    }

    /// The workers of this process. Only the thread that runs the tests uses them.
    nonisolated(unsafe) static var current: Workers = Workers()

    /// The least work, in steps, that justifies a worker: about five times the cost of starting a process.
    private static let minimumStepsPerWorker: Int = 25_000
    /// The estimated number of steps in a run of a test that has not run yet.
    private static let estimatedStepsPerRun: Int = 2_500

    /// The bytes that all workers share, and the least that each should get.
    static let memory: UInt64 = ProcessInfo.processInfo.physicalMemory / 2
    private static let minimumMemoryPerWorker: UInt64 = 256 << 20

    private var children: [Child] = []
    /// The tests whose seeds the workers share, in order.
    private var tests: [String] = []
    /// The results that have arrived before their turn.
    private var results: [RunNumber: RunResult] = [:]

    /// Starts as many workers as will save time, unless some already share this test. If one cannot be started, all
    /// runs are made here.
    /// - Parameters:
    ///   - test: `Target.Class/method`.
    ///   - first: the run of its first seed.
    mutating func start(after test: String, first: RunVerdict) {
        let environment: LabEnvironment = .current
        guard environment.jobs > 1, !tests.contains(test) else { return }
        end()
        let progress: RunQueue.Progress = .after(first)
        let following: [String] = SelectedTests.following(test).filter(SelectedTests.isGrader)
        let hasOneSeed: Bool = FirstPass.current.hasFailed
        let seeds: Int = hasOneSeed ? 1 : environment.seeds.count
        let runsNow: Int = progress.isSpent ? 0 : seeds - 1
        let runsLater: Int = seeds * following.count
        let work: Int = runsNow * first.statistics.steps + runsLater * Self.estimatedStepsPerRun
        let count: Int = min(Self.mostWorkers, runsNow + runsLater, work / Self.minimumStepsPerWorker)
        guard count > 1 else { return }
        let states: [RunQueue.Progress] = [progress] + following.map(Self.state)
        launch(count, for: [test] + following, states, with: hasOneSeed ? Self.oneRun : [:])
    }

    /// Starts workers that run only the first seed of the following tests, and only once. See `FirstPass`.
    mutating func startFirstPass(after test: String, of following: [String]) {
        let states: [RunQueue.Progress] = [RunQueue.Progress(nextSeed: 1)] + following.map(Self.state)
        launch(max(1, min(Self.mostWorkers, following.count)), for: [test] + following, states, with: Self.oneRun)
    }

    /// Starts workers that run each test once, with these variables. See `RacePass`.
    mutating func startRacePass(of tests: [String], with variables: [String: String]) {
        end()
        let count: Int = max(1, min(Self.mostWorkers, tests.count))
        launch(count, for: tests, tests.map { _ in RunQueue.Progress() }, with: Self.oneRun.merging(variables) { $1 })
    }

    private static let oneRun: [String: String] = ["LAB_SEEDS": "1", "LAB_RERUNS": "0"]

    private static var mostWorkers: Int { min(LabEnvironment.current.jobs, Int(memory / minimumMemoryPerWorker)) }

    /// What is left to do for a test that has not begun.
    private static func state(of test: String) -> RunQueue.Progress {
        guard let first = FirstPass.current.verdict(of: test) else { return RunQueue.Progress() }
        return SeedRunner.isRepeated(first, at: 0) ? RunQueue.Progress(hasFirstRun: true) : .after(first)
    }

    private mutating func launch(
        _ count: Int, for tests: [String], _ states: [RunQueue.Progress], with own: [String: String]
    ) {
        self.tests = tests
        let variables: [String: String] =
            own.merging([ProcessMode.workerVariable: "\(count)", "SWIFT_BACKTRACE": "enable=no"]) { $1 }
        do {
            // The file is positioned at its end, so lab code reads no input.
            let queue: FileHandle = try TemporaryFolder.unnamedFile(holding: states.withUnsafeBytes { Data($0) })
            for _ in 0..<count {
                children.append(Child(process: try TestProcess.current.start(tests, adding: variables, input: queue)))
            }
        } catch {
            end()
            TestProcess.noteOnce("the tests use only one core, because no worker starts: \(error)")
        }
    }

    /// Waits for a worker's run. Ask for the runs in order.
    /// - Parameters:
    ///   - test: `Target.Class/method`.
    ///   - index: the seed's index among the seeds.
    mutating func answer(for test: String, at index: Int) -> Answer {
        guard let position = tests.firstIndex(of: test) else { return .none }
        if let result = result(of: test, at: index) { return .result(result) }
        let wanted: RunNumber = RunNumber(test: position, seed: index)
        // The run has ended its worker. If this process survives it, new workers start with the next test.
        let owner: Subprocess? = children.first { $0.hasEnded && $0.latest == wanted }?.process
        end()
        return owner.map { $0.wasSignaled && ForkedCopy.crashSignals.contains($0.wait()) } == true ? .crash : .none
    }

    /// Like `answer`, but leaves the workers running if none of them has made the run.
    mutating func result(of test: String, at index: Int) -> RunResult? {
        guard let position = tests.firstIndex(of: test) else { return nil }
        let wanted: RunNumber = RunNumber(test: position, seed: index)
        // Discard the runs that were made beyond an earlier test's budget.
        if index <= 1 { results = results.filter { $0.key >= wanted } }
        while results[wanted] == nil, children.contains(where: { !$0.hasEnded && $0.latest <= wanted }) {
            receive(waitingFor: wanted)
        }
        return results.removeValue(forKey: wanted)
    }

    /// Waits for output from any worker, so that none is held up by a full pipe.
    private mutating func receive(waitingFor wanted: RunNumber) {
        var requests: [pollfd] = children.map {
            pollfd(fd: $0.hasEnded ? -1 : $0.process.output.file.fileDescriptor, events: Int16(POLLIN), revents: 0)
        }
        guard poll(&requests, nfds_t(requests.count), -1) > 0 else { return errno == EINTR ? () : end() }
        for index in children.indices where requests[index].revents != 0 {
            let lines: [Data]? = children[index].process.output.readOnce()
            children[index].hasEnded = lines == nil
            for line in lines ?? [] where !line.isEmpty {
                // Lab code writes to this stream too.
                guard let message = try? JSONDecoder().decode(WorkerMessage.self, from: line) else { continue }
                children[index].latest = message.run
                if message.run == wanted, let situation = message.situation { Progress.update(situation: situation) }
                results[message.run] = message.result
            }
        }
    }

    /// Ends the workers that are still running.
    mutating func end() {
        kill()
        for child in children { child.process.wait() }
        self = Workers()
    }

    /// The part of `end` that a forked copy can do.
    func kill() { for child in children { child.process.kill() } }
}
