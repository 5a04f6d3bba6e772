import KitSupport
import RunRecord

/// The size and the colours of the terminal's form. Colours only repeat what marks and words say.
struct TerminalStyle {
    /// The values are ANSI codes, which the terminal adapts to its background.
    enum Role: String {
        case passed = "32"
        case failed = "1;31"
        case warned = "1;33"
        case label = "36"
        case violation = "31"
        case heading = "1"
        case figures = "2"
    }

    let width: Int
    /// Zero if it is not known.
    var rows: Int = 0
    var isColoured: Bool = false
    /// The rows that the list of tests takes.
    var listHeight: Int = 0

    /// The lines that a report should have, so that a failed run takes 90 rows with its list and its score. A long list
    /// scrolls away in any case, and must not crowd out the evidence.
    var reportHeight: Int { listHeight <= 2 ? .max : max(42, 73 - listHeight) }
    /// Whether a report has to do without its minor facts.
    var isCrowded: Bool { reportHeight < 50 }

    func paint(_ text: String, _ role: Role) -> String {
        isColoured && !text.isEmpty ? "\u{1b}[\(role.rawValue)m\(text)\u{1b}[0m" : text
    }

    func lines(ofHeading text: String) -> [String] { folded(text).map { paint($0, .heading) } }

    func lines(of fact: FailureReport.Fact, width: Int) -> [String] { fact.lines(width: width) { paint($0, .label) } }

    /// Wraps a line that is too wide, unless it is a command or a path, which the user must be able to copy.
    /// - Parameter hanging: the column at which its text begins, if the further rows are to begin there too.
    func folded(_ line: String, hanging: Int? = nil) -> [String] {
        guard line.columns > width, !line.contains("\u{1b}") else { return [line] }
        let indent: Int = line.prefix { $0 == " " }.count
        guard !Self.isCommand(line), line.dropFirst(indent).contains(" ") else { return [line] }
        guard let hanging, hanging <= width / 2 else {
            return Report.wrapped(String(line.dropFirst(indent)), indent: min(indent, width / 2), to: width)
        }
        return ColumnText.wrapped(String(line.dropFirst(hanging)), to: width - hanging).enumerated().map {
            ($0 == 0 ? String(line.prefix(hanging)) : "".leftAligned(in: hanging)) + $1
        }
    }

    /// A command has a line of its own, without an indent.
    static func isCommand(_ line: String) -> Bool {
        line.first != " " && ["swift test ", "swift run ", " --program ", " --go "].contains(where: line.contains)
    }

    /// Wraps a line of a list of events, and keeps the column of the times clear.
    func foldedEvent(_ line: String) -> [String] {
        let text: Substring = line.drop { $0 == " " }
        if text.hasPrefix("=> ") { return folded("".leftAligned(in: 16) + text, hanging: 19) }
        return folded(line, hanging: line.prefix(24).firstRange(of: " s  ").map { line[..<$0.upperBound].count })
    }

    /// Colours the step that `>` marks, with its further rows.
    func highlighted(_ evidence: [String]) -> [String] {
        var isMarked: Bool = false
        return evidence.flatMap { folded($0) }.map { line in
            isMarked = line.hasPrefix("  > ") || isMarked && line.hasPrefix("      ")
            return isMarked ? paint(line, .violation) : line
        }
    }

    /// Cuts off a text that does not fit, and says so.
    static func clipped(_ text: String, to width: Int) -> String {
        guard text.columns > width else { return text }
        var start: Substring = text.prefix(max(0, width - 3))
        while start.columns > max(0, width - 3) { start.removeLast() }
        return start + "..."
    }
}
