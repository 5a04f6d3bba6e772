import CSpawn
import Foundation
import IsolationGuest

/// The program that a submission was linked into, which holds its servers. Nothing of it runs in this process.
package final class GuestProgram: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// A process of it.
    package struct Process {
        let pipe: FramePipe
        let pid: pid_t
    }

    /// That which `LAB_SERVERS` names. Without one there are no servers, and the process ends with status 2 and one
    /// clear line.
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
            FileHandle.standardError.write(Data("error: \(error)\n".utf8))
            exit(2)
        }
    }()

    private struct Problem: Error, CustomStringConvertible {
        let description: String

        init(_ description: String) { self.description = description }
    }

    /// Talks with the first process of the program, which starts all others.
    private let nursery: Int32
    /// What all processes say on their standard error streams.
    private let errors: Int32

    private init(_ path: String) throws {
        // What is in this process is nobody else's to read, whichever user they are.
        quorum_hide_memory()
        guard let control = Self.sockets(SOCK_SEQPACKET) else { throw Problem("a socket pair could not be created") }
        var ends: [Int32] = [-1, -1]
        guard pipe(&ends) == 0 else { throw Problem("a pipe could not be created") }
        let nothing = open("/dev/null", O_RDWR)
        // Who says more than anybody reads isn't held up.
        for end in ends { _ = fcntl(end, F_SETFL, O_NONBLOCK) }
        let descriptors = [nothing, nothing, ends[1], control.theirs].map { fcntl($0, F_DUPFD_CLOEXEC, 10) }
        var pid: pid_t = 0
        let words = [strdup(path), nil]
        let environment = [
            "LAB_SERVERS=1", "SWIFT_DETERMINISTIC_HASHING=1", "SWIFT_BACKTRACE=enable=no", "TZ=UTC",
        ]
        let variables = environment.map { (variable: String) in strdup(variable) } + [nil]
        let problem = quorum_spawn(&pid, descriptors, Int32(descriptors.count), "/", words, variables)
        for copy in words + variables { free(copy) }
        for descriptor in descriptors + [nothing, ends[1], control.theirs] { close(descriptor) }
        guard problem == 0 else {
            throw Problem("LAB_SERVERS=\(path) can't be started: \(String(cString: strerror(problem))).")
        }
        (nursery, errors) = (control.ours, ends[0])
    }

    private static func sockets(_ type: __socket_type) -> (ours: Int32, theirs: Int32)? {
        var pair: [Int32] = [-1, -1]
        guard socketpair(AF_UNIX, Int32(type.rawValue), 0, &pair) == 0 else { return nil }
        for end in pair { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        return (pair[0], pair[1])
    }

    /// Tells the nursery something.
    /// - Returns: its answer; nil if it has gone.
    private func ask(_ number: Int32, sending descriptor: Int32 = -1) -> Int32? {
        var answer: Int32 = 0
        guard quorum_send_descriptor(nursery, number, descriptor) == 0,
            read(nursery, &answer, MemoryLayout<Int32>.size) == MemoryLayout<Int32>.size
        else { return nil }
        return answer
    }

    /// A new process, in whose memory nobody has written.
    /// - Returns: nil if there is none to be had.
    func start() -> Process? {
        guard let socket = Self.sockets(SOCK_STREAM) else { return nil }
        defer { close(socket.theirs) }
        // Whoever waits looks up once a second.
        var second = timeval(tv_sec: 1, tv_usec: 0)
        setsockopt(socket.ours, SOL_SOCKET, SO_RCVTIMEO, &second, socklen_t(MemoryLayout<timeval>.size))
        let pipe = FramePipe(socket.ours)
        guard let pid = ask(0, sending: socket.theirs), pid > 0 else { return nil }
        return Process(pipe: pipe, pid: pid)
    }

    /// How a process came to its end that should live: the end of a sentence about it.
    func ending(of process: Process) -> String {
        guard let status = ask(process.pid), status >= 0 else { return "ended for an unknown reason" }
        // As <sys/wait.h> takes a status apart.
        let signal = status & 0x7f
        let how = signal == 0 ? "ended with status \((status >> 8) & 0xff)" : "crashed with signal \(signal)"
        let words = lastWords()
        return words.isEmpty ? how : "\(how) and printed: \(words)"
    }

    /// The last that was said on a standard error stream.
    private func lastWords() -> String {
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
