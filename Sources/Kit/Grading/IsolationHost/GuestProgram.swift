import CSpawn
import Foundation
import IsolationGuest
import KitSupport

/// Starts guests from the program that the submission was linked into. None of that program runs in this process.
package final class GuestProgram: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    package struct Process {
        let pipe: FramePipe
        let pid: pid_t
    }

    /// The program that `LAB_SERVERS` names. If it cannot be started, this process prints an error and exits with
    /// status 2.
    package static let current: GuestProgram = {
        do {
            guard let path = ProcessInfo.processInfo.environment["LAB_SERVERS"], !path.isEmpty else {
                throw Problem(
                    "LAB_SERVERS is not set: these graders contain no server code. 'labs grade --isolate' names the "
                        + "program that does."
                )
            }
            return try GuestProgram(path)
        } catch {
            writeToStandardError("error: \(error)\n")
            // During a run, `exit` would be reported as the solution's crash.
            fflush(nil)
            _exit(2)
        }
    }()

    /// The socket to the program's first process, which runs no submitted code and forks each guest. See CGuest.c.
    private let nursery: Int32
    /// The standard error output of all guests.
    private let errors: Int32

    private init(_ path: String) throws {
        // This process holds the proofs. Guests have the same user ID, so forbid ptrace and /proc/PID/mem.
        quorum_hide_memory()
        guard let control = Self.sockets(SOCK_SEQPACKET) else { throw Problem("a socket pair could not be created") }
        var ends: [Int32] = [-1, -1]
        guard pipe(&ends) == 0 else { throw Problem("a pipe could not be created") }
        let devNull = open("/dev/null", O_RDWR)
        // Make the pipe non-blocking. It is drained only after a guest has died, so a full pipe would hang the guests.
        for end in ends { _ = fcntl(end, F_SETFL, O_NONBLOCK) }
        // The path may name a descriptor of this process, which the child would not inherit.
        let program: Int32 = open(path, O_RDONLY)
        guard program >= 0 else { throw Problem(errno: errno, "LAB_SERVERS=\(path) can't be started") }
        let descriptors = [devNull, devNull, ends[1], control.theirs, program].map { fcntl($0, F_DUPFD_CLOEXEC, 10) }
        var pid: pid_t = 0
        let arguments = [strdup("/proc/self/fd/4"), nil]
        let environment = [
            "LAB_SERVERS=1", "SWIFT_DETERMINISTIC_HASHING=1", "SWIFT_BACKTRACE=enable=no", "TZ=UTC",
        ]
        let variables = environment.map { (variable: String) in strdup(variable) } + [nil]
        let problem = quorum_spawn(&pid, descriptors, Int32(descriptors.count), "/", arguments, variables)
        for copy in arguments + variables { free(copy) }
        for descriptor in descriptors + [devNull, ends[1], control.theirs, program] { close(descriptor) }
        guard problem == 0 else { throw Problem(errno: problem, "LAB_SERVERS=\(path) can't be started") }
        nursery = control.ours
        errors = ends[0]
    }

    private static func sockets(_ type: __socket_type) -> (ours: Int32, theirs: Int32)? {
        var pair: [Int32] = [-1, -1]
        guard socketpair(AF_UNIX, Int32(type.rawValue), 0, &pair) == 0 else { return nil }
        for end in pair { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        return (pair[0], pair[1])
    }

    /// With a descriptor, asks the fork server (`nursery`) to fork a guest on it. Without one, asks for the wait status
    /// of the process `number`.
    /// - Returns: the new process ID or the status; nil if the nursery has exited.
    private func ask(_ number: Int32, sending descriptor: Int32 = -1) -> Int32? {
        var answer: Int32 = 0
        guard quorum_send_descriptor(nursery, number, descriptor) == 0,
            read(nursery, &answer, MemoryLayout<Int32>.size) == MemoryLayout<Int32>.size
        else { return nil }
        return answer
    }

    /// Forks a guest. No submitted code has run in it, so it has no state from another server or an earlier
    /// incarnation.
    /// - Returns: nil if that fails.
    func start() -> Process? {
        guard let socket = Self.sockets(SOCK_STREAM) else { return nil }
        defer { close(socket.theirs) }
        // Reads time out every second, so that the host can detect a blocked guest.
        var second = timeval(tv_sec: 1, tv_usec: 0)
        setsockopt(socket.ours, SOL_SOCKET, SO_RCVTIMEO, &second, socklen_t(MemoryLayout<timeval>.size))
        let pipe = FramePipe(socket.ours)
        guard let pid = ask(0, sending: socket.theirs), pid > 0 else { return nil }
        return Process(pipe: pipe, pid: pid)
    }

    /// Describes how a guest died, to complete the sentence "S1's process …".
    func ending(of process: Process) -> String {
        guard let status = ask(process.pid), status >= 0 else { return "ended for an unknown reason" }
        // WTERMSIG and WEXITSTATUS are macros, which Swift does not import.
        let signal = status & 0x7f
        let how = signal == 0 ? "ended with status \((status >> 8) & 0xff)" : "crashed with signal \(signal)"
        let output = errorOutput()
        return output.isEmpty ? how : "\(how) and printed: \(output)"
    }

    /// The last 500 bytes that any guest wrote.
    private func errorOutput() -> String {
        var bytes: [UInt8] = []
        var buffer = [UInt8](repeating: 0, count: 1 << 16)
        while true {
            let count = read(errors, &buffer, buffer.count)
            guard count > 0 else { break }
            bytes += buffer[..<count]
        }
        return String(decoding: bytes.suffix(500), as: UTF8.self).trimmingCharacters(in: .whitespacesAndNewlines)
    }
}
