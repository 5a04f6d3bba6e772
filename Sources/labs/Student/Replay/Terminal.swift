import Foundation
import RunRecord

/// Who reads what a command prints.
enum Terminal {
    private static let isOutput = isatty(STDOUT_FILENO) == 1

    /// Whether to write colours: only on a terminal, and not where people have set `NO_COLOR` (no-color.org).
    static let isColoured = isOutput && ProcessInfo.processInfo.environment["NO_COLOR"]?.isEmpty != false

    /// How many characters a line has; 120 where nobody knows.
    static var width: Int { measure("COLUMNS", \.ws_col) ?? 120 }

    /// How many lines it shows; 40 where nobody knows.
    static var height: Int { measure("LINES", \.ws_row) ?? 40 }

    /// A line that goes on below itself, further in, where the terminal ends. In files it stays whole.
    static func folded(_ line: String) -> String {
        guard let width = measure("COLUMNS", \.ws_col), line.count > width else { return line }
        let indent = String(line.prefix { $0 == " " })
        let parts = ColumnText.wrapped(String(line.dropFirst(indent.count)), to: max(width - indent.count - 4, 20))
        return indent + parts.joined(separator: "\n\(indent)    ")
    }

    private static func measure(_ variable: String, _ side: KeyPath<winsize, UInt16>) -> Int? {
        if let chosen = ProcessInfo.processInfo.environment[variable].flatMap({ Int($0) }), chosen > 0 { return chosen }
        var size = winsize()
        guard isOutput, ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0, size[keyPath: side] > 0 else { return nil }
        return Int(size[keyPath: side])
    }
}
