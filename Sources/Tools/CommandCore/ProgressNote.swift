import Foundation

/// Shows progress on standard error. On a terminal, it updates a single line.
package final class ProgressNote: @unchecked Sendable {
    // @unchecked: the lock guards all mutable state.

    package static let isOnTerminal: Bool = isatty(STDERR_FILENO) == 1
    /// The seconds between two lines in a log.
    private static let logInterval: Double = 15

    private let lock: NSLock = NSLock()
    private let start: Date = Date()
    private var lastLogged: Date = Date()
    private var text: String = ""
    private var isLogged: Bool = false
    private var isShown: Bool = false
    private var timer: DispatchSourceTimer?

    package init() {}

    /// Shows a text on a terminal, once a second has passed.
    /// - Parameter text: the current activity.
    package func say(_ text: String) { update(text, isLogged: false) }

    private func update(_ text: String, isLogged: Bool) {
        lock.withLock {
            self.text = text
            self.isLogged = isLogged
            guard timer == nil, Self.isOnTerminal || isLogged else { return }
            let timer = DispatchSource.makeTimerSource()
            timer.schedule(deadline: .now() + 1, repeating: 0.5)
            timer.setEventHandler { [weak self] in Self.isOnTerminal ? self?.show() : self?.log() }
            timer.resume()
            self.timer = timer
        }
    }

    /// Shows a build's progress.
    /// - Parameters:
    ///   - subject: what is being built.
    ///   - output: what `swift build` has printed so far, or the end of that.
    package func sayBuilding(_ subject: String, output: String) {
        if output.contains("Another instance of SwiftPM"), !output.contains("Building for"),
            !output.contains("Planning")
        {
            let text = "waiting for another swift command to end before building \(subject)"
            // Log this message immediately, regardless of the logging interval.
            lock.withLock { if self.text != text { lastLogged = .distantPast } }
            return sayAndLog(text)
        }
        // A step looks like `[12/40] Compiling Wire Kept.swift`. The total grows during the build, so it is left out.
        let steps = output.split(separator: "\n").filter { $0.hasPrefix("[") && $0.contains("] ") }
        let step = steps.last.map { $0.split(separator: " ").dropFirst().prefix(4).filter { !$0.contains(".swift") } }
        sayAndLog("building \(subject)" + (step.map { ": \($0.joined(separator: " "))" } ?? ""))
    }

    /// Like `say`, but also prints a line periodically if standard error is not a terminal.
    package func sayAndLog(_ text: String) {
        update(text, isLogged: true)
        if !Self.isOnTerminal { log() }
    }

    private func log() {
        lock.withLock {
            guard isLogged, timer != nil, -lastLogged.timeIntervalSinceNow >= Self.logInterval else { return }
            lastLogged = Date()
            note("\(text) (\(Int(-start.timeIntervalSinceNow)) s)")
        }
    }

    private func show() {
        lock.withLock {
            guard timer != nil else { return }
            isShown = true
            // A line that wraps cannot be replaced.
            var size: winsize = winsize()
            let width: Int =
                ioctl(STDERR_FILENO, UInt(TIOCGWINSZ), &size) == 0 && size.ws_col > 0 ? Int(size.ws_col) : 80
            let time: String = " … \(Int(-start.timeIntervalSinceNow)) s"
            writeToStandardError("\r\(text.prefix(max(0, width - 1 - time.count)))\(time)\u{1b}[K")
        }
    }

    /// Removes the line when the work is done.
    package func end() {
        lock.withLock {
            timer?.cancel()
            timer = nil
            if isShown { writeToStandardError("\r\u{1b}[K") }
            isShown = false
        }
    }
}
