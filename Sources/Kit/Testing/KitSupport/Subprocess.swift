import Foundation

/// A program that has been started. It has its own process group, so Ctrl-C does not reach it.
///
/// Do not use it in a signal handler or a forked copy: it takes a lock, and needs one of Foundation's threads.
package struct Subprocess {
    package enum Executable {
        /// A program that is searched for in PATH, unless the name has a slash.
        case name(String)
        case path(String)
        /// The path of a test program. It ends when this process does, even if this one is killed.
        case graders(String)
    }

    package enum Stream {
        case discarded, pipe
        case file(FileHandle)
    }

    /// On Linux, a child inherits any descriptor that another thread opens during its launch. If that is another
    /// child's pipe, or the socket by which Foundation notices its exit, then waiting for that child can last forever.
    private static let launchLock: NSLock = NSLock()

    private static let ownerVariable: String = "QUORUM_OWNER"

    /// The process that has started this one as `graders`, if any.
    package static var owner: pid_t? { ProcessInfo.processInfo.environment[ownerVariable].flatMap { pid_t($0) } }

    private let process: Process = Process()
    /// This process's end of the pipe to standard input.
    package let input: FileHandle
    /// Reads standard output or standard error, whichever is a pipe.
    package let output: LineReader

    /// - Parameters:
    ///   - environment: variables to add.
    ///   - isInherited: whether to pass on one of this process's variables.
    @discardableResult
    package init(
        _ executable: Executable, arguments: [String], environment: [String: String] = [:],
        inheriting isInherited: (String) -> Bool = { _ in true }, workingDirectory: String? = nil,
        input: Stream = .file(.standardInput), output: Stream = .discarded, error: Stream = .discarded
    ) throws(Problem) {
        let program: String
        switch executable {
        case .name(let name):
            guard name.contains("/") || Self.isInPath(name) else { throw Problem("\(name) is not in PATH.") }
            program = name
            process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
            process.arguments = [name] + arguments
        case .path(let path), .graders(let path):
            guard access(path, X_OK) == 0 else { throw Problem(errno: errno, "\(path) can't be started") }
            program = path
            process.executableURL = URL(fileURLWithPath: path)
            process.arguments = arguments
        }
        process.environment = ProcessInfo.processInfo.environment.filter { isInherited($0.key) }
            .merging(environment) { $1 }
        if case .graders = executable { process.environment?[Self.ownerVariable] = "\(getpid())" }
        if let workingDirectory { process.currentDirectoryURL = URL(fileURLWithPath: workingDirectory) }
        Self.launchLock.lock()
        defer { Self.launchLock.unlock() }
        process.standardInput = Self.open(input)
        process.standardOutput = Self.open(output)
        process.standardError = Self.open(error)
        self.input = (process.standardInput as? Pipe)?.fileHandleForWriting ?? .nullDevice
        let pipe: Pipe? = process.standardOutput as? Pipe ?? process.standardError as? Pipe
        self.output = LineReader(pipe?.fileHandleForReading ?? .nullDevice)
        do { try process.run() } catch {
            let cause: NSError? = (error as NSError).userInfo[NSUnderlyingErrorKey] as? NSError
            throw cause.map { Problem(errno: Int32($0.code), "\(program) can't be started") }
                ?? Problem("\(program) can't be started: \(error.localizedDescription)")
        }
    }

    private static func open(_ stream: Stream) -> Any {
        switch stream {
        case .discarded: FileHandle.nullDevice
        case .pipe: Pipe()
        case .file(let file): file
        }
    }

    package static func isInPath(_ name: String, in path: String? = nil) -> Bool {
        (path ?? ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin").split(separator: ":")
            .contains { access("\($0)/\(name)", X_OK) == 0 }
    }

    package var processIdentifier: pid_t { process.processIdentifier }
    package var isRunning: Bool { process.isRunning }
    /// Whether a signal ended the program, which must have ended.
    package var wasSignaled: Bool { process.terminationReason == .uncaughtSignal }

    /// Waits for the program to end, and returns its exit status or the signal's number.
    @discardableResult
    package func wait() -> Int32 {
        while isRunning { usleep(1000) }
        // Only this call frees the process and its handles. By itself, it would notice the end later.
        process.waitUntilExit()
        return process.terminationStatus
    }

    /// Waits for the program to end, and returns all that it wrote to the pipe.
    package func collectOutput() throws -> String {
        defer { wait() }
        return String(decoding: try output.file.readToEnd() ?? Data(), as: UTF8.self)
    }

    package func interrupt() { if isRunning { process.interrupt() } }
    package func kill() { if isRunning { Foundation.kill(processIdentifier, SIGKILL) } }
}
