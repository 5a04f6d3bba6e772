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

    /// The width of the terminal on which the tests were started; nil if there is none. SwiftPM pipes the tests'
    /// output, so their own standard output is not that terminal.
    static let ofTerminal: Int? = {
        if let chosen = ProcessInfo.processInfo.environment["COLUMNS"].flatMap({ Int($0) }), chosen > 0 {
            return chosen
        }
        let terminal = open("/dev/tty", O_RDONLY | O_NOCTTY)
        guard terminal >= 0 else { return nil }
        defer { close(terminal) }
        var size = winsize()
        guard ioctl(terminal, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
        return Int(size.ws_col)
    }()
}
