import CPlatform
import Foundation

/// Runs code in a forked copy of the process, where a crash costs nothing. The copy has only the calling thread.
package enum ForkedCopy {
    package typealias Fork = @convention(c) () -> pid_t

    /// The signals that traps, invalid pointers and stack overflows raise.
    package static let crashSignals: [Int32] = [SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGFPE, SIGABRT]

    /// Swift imports neither function. `_Fork` takes no locks, so a signal handler may call it, but macOS lacks it.
    package static let fork: Fork? = function("fork")
    package static let forkInHandler: Fork? = quorum_is_portable() ? nil : function("_Fork")

    /// Whether this process is such a copy.
    nonisolated(unsafe) package private(set) static var isCurrent: Bool = false

    private static func function(_ name: String) -> Fork? {
        dlsym(dlopen(nil, RTLD_NOW), name).map { unsafeBitCast($0, to: Fork.self) }
    }

    /// - Returns: whether `body` ran to its end.
    package static func run(by fork: Fork?, _ body: () -> Void) -> Bool {
        let parent: pid_t = getpid()
        guard let child = fork?(), child >= 0 else { return false }
        if child == 0 { finish(childOf: parent, with: body) }
        return status(of: child) == 0
    }

    /// Runs `body` with its standard output and standard error discarded.
    /// - Returns: what it wrote to the descriptor; nil if it did not run to its end.
    package static func output(of body: (_ descriptor: Int32) -> Void) -> Data? {
        var ends: [Int32] = [0, 0]
        guard pipe(&ends) == 0 else { return nil }
        let parent: pid_t = getpid()
        let child: pid_t = fork?() ?? -1
        if child == 0 {
            let nowhere: Int32 = open("/dev/null", O_WRONLY)
            for stream in [STDOUT_FILENO, STDERR_FILENO] { dup2(nowhere, stream) }
            finish(childOf: parent) { body(ends[1]) }
        }
        close(ends[1])
        // The copy has its own time limit, and waiting for it must not use up that of the caller.
        let secondsLeft: UInt32 = alarm(0)
        defer { alarm(secondsLeft) }
        let output: Data? = try? FileHandle(fileDescriptor: ends[0], closeOnDealloc: true).readToEnd()
        return child > 0 && status(of: child) == 0 ? output ?? Data() : nil
    }

    private static func finish(childOf parent: pid_t, with body: () -> Void) -> Never {
        isCurrent = true
        if !quorum_is_portable() { quorum_exit_with_parent(parent) }
        // Exit on a crash, because dying from the signal could write a core file.
        for number in crashSignals { handle(number) { _ in _exit(1) } }
        quorum_limit_memory(0)
        alarm(10)
        body()
        _exit(0)
    }

    /// Installs a handler that runs on the signal stack, because a crash may be a stack overflow.
    package static func handle(
        _ signal: Int32, keeping earlier: UnsafeMutablePointer<sigaction>? = nil,
        with handler: @escaping @convention(c) (Int32) -> Void
    ) {
        var action: sigaction = sigaction()
        #if canImport(Darwin)
            action.__sigaction_u.__sa_handler = handler
        #else
            action.__sigaction_handler.sa_handler = handler
        #endif
        action.sa_flags = Int32(SA_ONSTACK)
        sigaction(signal, &action, earlier)
    }

    /// Waits for a child process.
    package static func status(of child: pid_t) -> Int32 {
        var status: Int32 = -1
        while waitpid(child, &status, 0) < 0, errno == EINTR {}
        return status
    }
}
