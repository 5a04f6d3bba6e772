import Foundation
import Simulation

/// Other processes that run some of a test's seeds meanwhile, so that a test takes all cores.
///
/// A run is the same in any process. So a worker need only tell of runs that pass. What fails there, or takes the
/// worker down, runs once more here, and is reported as if there were no workers.
struct Workers {
    /// The seeds that one process runs. All but the first seed are dealt out in turn; share 0 is that of who deals.
    struct Share: Equatable {
        /// What makes a process a worker: `1/4`.
        static let variable = "LAB_SHARE"

        let number: Int
        let count: Int

        /// The number of the share that a seed is in, by its place among the seeds.
        static func number(ofPlace place: Int, among count: Int) -> Int { max(place - 1, 0) % count }
    }

    /// A process is worth starting for so many steps, which take some five times as long as its start.
    private static let stepsOfAProcess = 25_000

    private var workers: [(process: Process, lines: LineReader)] = []

    /// None.
    init() {}

    /// Starts as many as pay off, once the first seed has passed. Who can't be started is missed by nobody.
    /// - Parameters:
    ///   - test: `Target.Class/method`.
    ///   - steps: how many the first seed took.
    init(for test: String, steps: Int) {
        let environment = LabEnvironment.current
        let seeds = environment.seeds.count - 1
        let count = min(environment.jobs, seeds, seeds * steps / Self.stepsOfAProcess)
        for number in stride(from: 1, to: count, by: 1) {
            let (process, pipe) = (Process(), Pipe())
            process.executableURL = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
            process.arguments = [test]
            process.environment = ProcessInfo.processInfo.environment
                .merging([Share.variable: "\(number)/\(count)", "SWIFT_BACKTRACE": "enable=no"]) { $1 }
            (process.standardInput, process.standardOutput) = (FileHandle.nullDevice, FileHandle.nullDevice)
            process.standardError = pipe
            guard (try? process.run()) != nil else {
                end()
                return
            }
            workers.append((process, LineReader(pipe.fileHandleForReading)))
        }
    }

    /// Waits for a worker's run. Ask for each seed, in order.
    /// - Parameter place: the seed's place among the seeds.
    /// - Returns: what came of it; nil if it is to run here.
    mutating func pass(at place: Int) -> RunResult? {
        let number = Share.number(ofPlace: place, among: workers.count + 1)
        guard number > 0 else { return nil }
        while let text = workers[number - 1].lines.next() {
            // Lab code may write there, too.
            guard let line = try? JSONDecoder().decode(ResultLine.self, from: text) else { continue }
            return line.passed && line.seed == LabEnvironment.current.seeds[place] ? RunResult(pass: line) : nil
        }
        return nil
    }

    /// Ends those that still run.
    mutating func end() {
        for (process, _) in workers where process.isRunning { kill(process.processIdentifier, SIGKILL) }
        workers = []
    }

    /// What a worker does: it runs its share, tells of each run on the standard error stream, and ends. If who started
    /// it is gone, that stream is closed, which ends it, too.
    /// - Parameter run: runs the seed at a place.
    static func work(on share: Share, of test: String, run: (_ place: Int) -> RunResult) -> Never {
        let environment = LabEnvironment.current
        Watchdog.patience = environment.patience
        for place in environment.seeds.indices where Share.number(ofPlace: place, among: share.count) == share.number {
            // Lab code may have left a line open.
            guard let line = try? ResultsFile.line(for: run(place), test: test, points: 0),
                (try? FileHandle.standardError.write(contentsOf: Data("\n".utf8) + line)) != nil
            else { break }
        }
        _exit(0)
    }
}

extension RunResult {
    /// A run that has passed in another process.
    fileprivate init(pass line: ResultLine) {
        self.init(
            seed: line.seed, failure: nil, virtualSeconds: line.virtualSeconds, servers: line.servers, rpcs: line.rpcs,
            bytes: line.bytes, commits: line.commits, digest: line.digest, steps: 0,
            wallMilliseconds: line.wallMilliseconds, options: "", names: MachineNames(), hints: [], paper: "",
            beginning: nil, events: [])
    }
}
