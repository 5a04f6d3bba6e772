import Foundation

/// The widths to which reports are wrapped.
enum LineWidth {
    /// Longer lines are hard to read.
    private static let widest = 101
    /// Narrower paragraphs would have about one word on each line.
    private static let narrowest = 40

    static let ofText = max(narrowest, min(widest, ofTerminal ?? widest))
    /// A service's commands and variables need more room.
    static let widestStory: Int = 120
    static let ofStory: Int = max(narrowest, min(widestStory, ofTerminal ?? widestStory))

    /// Nil if there is no terminal.
    static let ofTerminal: Int? =
        [ProcessInfo.processInfo.environment["COLUMNS"].flatMap { Int($0) }, Terminal.columns].compactMap(\.self).first
    { $0 > 0 }
}

/// The terminal on which the tests were started. SwiftPM pipes their output, so it is not their standard output.
enum Terminal {
    static var exists: Bool { columns != nil }
    static var isOutput: Bool { isatty(STDOUT_FILENO) == 1 }

    /// Zero if the terminal does not know its size.
    static var rows: Int { Int(size?.ws_row ?? 0) }
    fileprivate static var columns: Int? { size.map { Int($0.ws_col) } }

    private static let size: winsize? = {
        let terminal: Int32 = open("/dev/tty", O_RDONLY | O_NOCTTY)
        guard terminal >= 0 else { return nil }
        defer { close(terminal) }
        var size: winsize = winsize()
        return ioctl(terminal, UInt(TIOCGWINSZ), &size) == 0 ? size : winsize()
    }()
}
