import Foundation
import RunRecord

/// The terminal to which a command prints.
enum Terminal {
    /// Whether standard output is a terminal.
    static let isOutput: Bool = isatty(STDOUT_FILENO) == 1

    /// Whether to write colours: only on a terminal, and only if `NO_COLOR` is not set (no-color.org).
    static let isColoured = isOutput && ProcessInfo.processInfo.environment["NO_COLOR"]?.isEmpty != false

    /// The width in characters, or 120 if it is unknown.
    static var width: Int { measure("COLUMNS", \.ws_col) ?? 120 }

    /// The height in lines, or 40 if it is unknown.
    static var height: Int { measure("LINES", \.ws_row) ?? 40 }

    /// Wraps a line at the terminal's width, with a hanging indent. Output to a file is not wrapped.
    static func folded(_ line: String) -> String {
        guard let width = measure("COLUMNS", \.ws_col), line.count > width else { return line }
        let indent = String(line.prefix { $0 == " " })
        let parts = ColumnText.wrapped(String(line.dropFirst(indent.count)), to: max(width - indent.count - 4, 20))
        return indent + parts.joined(separator: "\n\(indent)    ")
    }

    /// The lines of an indented paragraph of readable width. The text can be a solution's, so it is escaped.
    static func paragraph(_ text: String) -> [String] {
        ColumnText.wrapped(text.replacing("\n", with: " ").escaped, to: max(20, min(width, 100) - 2))
            .map { "  \($0)" }
    }

    private static func measure(_ variable: String, _ side: KeyPath<winsize, UInt16>) -> Int? {
        if let chosen = ProcessInfo.processInfo.environment[variable].flatMap({ Int($0) }), chosen > 0 { return chosen }
        var size = winsize()
        guard isOutput, ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0, size[keyPath: side] > 0 else { return nil }
        return Int(size[keyPath: side])
    }
}
