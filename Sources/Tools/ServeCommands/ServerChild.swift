import Foundation
import Spawning

/// A server process that this one has started. It has a session of its own, so Ctrl-C reaches only its parent.
final class ServerChild {
    private let process: ChildProcess
    var pid: pid_t { process.pid }

    /// - Parameters:
    ///   - output: the descriptor for its standard output; nil to discard that.
    ///   - errors: the same for its standard error.
    init(_ words: [String], environment: [String: String] = [:], output: Int32?, errors: Int32?) throws {
        let null = open("/dev/null", O_RDWR)
        defer { close(null) }
        process = try ChildProcess(
            words, environment: ProcessInfo.processInfo.environment.merging(environment) { $1 }, in: ".",
            descriptors: [null, output ?? null, errors ?? null])
    }

    deinit { kill() }

    /// How the process ended; nil while it is running or paused.
    var end: ChildProcess.Ending? { process.hasEnded() ? process.ending : nil }

    func send(_ signal: Int32) {
        if end == nil { Foundation.kill(pid, signal) }
    }

    /// `kill -9`. Returns when the process is gone.
    func kill() { process.kill() }
}

extension ChildProcess.Ending {
    /// Whether the process was killed from outside, as opposed to failing by itself.
    var isKill: Bool { [.signal(SIGKILL), .signal(SIGTERM), .signal(SIGINT)].contains(self) }

    var words: String {
        switch self {
        case .status(let status): "stopped with status \(status)"
        case .signal(let number): "\(isKill ? "was killed by" : "crashed with") signal \(number)"
        }
    }
}
