import CSpawn
import Foundation
import LiveSupport

/// A server process that this one has started. It has a session of its own, so Ctrl-C reaches only its parent.
final class ServerChild {
    enum End: Equatable, CustomStringConvertible {
        case status(Int32)
        case signal(Int32)

        /// Whether the process was killed from outside, as opposed to failing by itself.
        var isKill: Bool { [.signal(SIGKILL), .signal(SIGTERM), .signal(SIGINT)].contains(self) }

        var description: String {
            switch self {
            case .status(let status): "stopped with status \(status)"
            case .signal(let number): "\(isKill ? "was killed by" : "crashed with") signal \(number)"
            }
        }
    }

    let pid: pid_t
    private var knownEnd: End?

    /// - Parameters:
    ///   - output: the descriptor for its standard output; nil to discard that.
    ///   - errors: the same for its standard error.
    init(_ words: [String], environment: [String: String] = [:], output: Int32?, errors: Int32?) throws {
        let null = open("/dev/null", O_RDWR)
        let descriptors = [null, output ?? null, errors ?? null].map { fcntl($0, F_DUPFD_CLOEXEC, 10) }
        let variables = ProcessInfo.processInfo.environment.merging(environment) { $1 }.map { "\($0)=\($1)" }
        let lists = [words, variables].map { $0.map { strdup($0) } + [nil] }
        defer {
            for descriptor in descriptors + [null] { close(descriptor) }
            for text in lists.joined() { free(text) }
        }
        var pid: pid_t = 0
        let problem = quorum_spawn(&pid, descriptors, 3, ".", lists[0], lists[1])
        errno = problem
        guard problem == 0 else { throw LiveError.system("start \(words[0])") }
        self.pid = pid
    }

    deinit { kill() }

    /// How the process ended; nil while it is running or paused.
    var end: End? {
        if knownEnd == nil { collect(WNOHANG) }
        return knownEnd
    }

    func send(_ signal: Int32) {
        if end == nil { Foundation.kill(pid, signal) }
    }

    /// `kill -9`. Returns when the process is gone.
    func kill() {
        send(SIGKILL)
        if knownEnd == nil { collect(0) }
    }

    private func collect(_ options: Int32) {
        var status: Int32 = 0
        var result: pid_t = 0
        repeat { result = waitpid(pid, &status, options) } while result < 0 && errno == EINTR
        guard result == pid else { return }
        knownEnd = status & 0x7F == 0 ? .status(status >> 8 & 0xFF) : .signal(status & 0x7F)
    }
}
