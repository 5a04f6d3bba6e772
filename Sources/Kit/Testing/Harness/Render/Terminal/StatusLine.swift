import CPlatform
import Foundation

/// The line below the terminal's list of tests. See StatusLine.c.
enum StatusLine {
    /// Set for a process that continues after a crash, and inherits the line.
    static let variable: String = "QUORUM_STATUS_LINE"

    /// Written only before the first test.
    nonisolated(unsafe) private(set) static var isRunning: Bool = false

    /// Takes over the terminal of `swift test`, which would hold back a line that is unfinished.
    /// - Returns: false if the output is not a terminal, or it cannot be opened.
    static func start() -> Bool {
        isRunning = getenv(variable) != nil || startProcess()
        unsetenv(variable)
        if isRunning { quorum_buffer_output_by_line() }
        return isRunning
    }

    private static func startProcess() -> Bool {
        let isForwarded: Bool = ParentProcess.isSwiftTest
        let terminal: Int32 =
            isForwarded ? ParentProcess.openOutputDevice() : isatty(STDERR_FILENO) == 1 ? dup(STDOUT_FILENO) : -1
        guard terminal >= 0 else { return false }
        defer { close(terminal) }
        return isatty(terminal) == 1 && quorum_start_status_line(terminal, getpgid(isForwarded ? getppid() : 0))
    }

    /// Any thread may call this.
    static func show(_ text: String) { send(quorum_status_text, text) }

    /// Sets the lines that follow the last status if the tests are stopped.
    static func advise(_ lines: [String]) { send(quorum_status_advice, lines.map { $0 + "\n" }.joined()) }

    /// Leaves a text out of all further output, wherever it begins a line.
    static func mute(_ text: String) { send(quorum_status_mute, text) }

    /// Ends a line that the solution has left unfinished.
    static func startNewLine() {
        fflush(nil)
        send(quorum_status_new_line, "")
    }

    static func end() {
        fflush(nil)
        if isRunning { quorum_end_status_line(RunOutput.standardError) }
    }

    private static func send(_ kind: quorum_status_request, _ text: String) {
        if isRunning { quorum_tell_status_line(RunOutput.standardError, kind, text) }
    }
}
