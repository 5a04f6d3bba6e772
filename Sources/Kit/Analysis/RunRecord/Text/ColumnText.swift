import KitSupport

/// Formats a run as text, with a line for each event in the column of its server.
package struct ColumnText {
    private let run: RecordedRun
    private let width: Int
    private let isColoured: Bool
    /// The servers that get a column.
    private let columns: [String]

    /// The minimum column width. If the columns do not fit, each line names its machine instead.
    private static let minimumColumnWidth = 18
    private static let timeWidth = 12

    /// - Parameters:
    ///   - run: the run.
    ///   - width: how many characters a line may have.
    ///   - isColoured: whether to use ANSI colours.
    ///   - machines: the servers that have a column; all if it is empty.
    package init(_ run: RecordedRun, width: Int, isColoured: Bool, only machines: Set<String> = []) {
        self.run = run
        self.width = max(width, 40)
        self.isColoured = isColoured
        columns = run.servers.map(\.name).filter { machines.isEmpty || machines.contains($0) }
    }

    /// Whether the columns fit. If not, each line names its machine.
    private var hasColumns: Bool { !columns.isEmpty && columnWidth >= Self.minimumColumnWidth }
    private var columnWidth: Int { (width - Self.timeWidth) / max(columns.count, 1) }

    /// A header that names the columns, followed by the lines of all events that match a filter.
    package func lines(_ filter: RecordFilter) -> [String] {
        // Skip link events that coincide with a test action, whose description already covers them.
        let tests = Set(run.events.filter { $0.kind == .test }.map(\.time))
        let events = run.events.filter { ($0.kind != .cut && $0.kind != .mend) || !tests.contains($0.time) }
        let carriers: Set<Int> = filter.carriers(in: run)
        var shown = events.compactMap { event in
            EventWords(event, in: run).flatMap {
                filter.matches(event, $0, in: run, carriers: carriers) ? (event, $0) : nil
            }
        }
        if let last = filter.last { shown.removeFirst(max(0, shown.count - last)) }
        let head =
            hasColumns
            ? [
                "".leftAligned(in: Self.timeWidth) + columns.dropLast().map { $0.leftAligned(in: columnWidth) }.joined()
                    + columns.last!
            ] : []
        return head.map { paint($0, .strong) } + shown.flatMap { lines(of: $0.0, $0.1) }
    }

    private func lines(of event: RecordEvent, _ words: EventWords) -> [String] {
        let time = secondsText(event.time).leftAligned(in: Self.timeWidth)
        let blank = "".leftAligned(in: Self.timeWidth)
        // A test's call to a server appears in that server's column.
        let machine = event["at"]?.text ?? event.machine ?? ""
        guard hasColumns, let column = columns.firstIndex(of: machine) else {
            let who = event.machine.map { "\($0) " } ?? ""
            let text = Self.wrapped(who + words.text.escaped, to: width - Self.timeWidth - 2)
            return text.enumerated().map { index, line in
                (index == 0 ? time : blank + "  ") + paint(line, words.weight)
            }
        }
        let indent = "".leftAligned(in: column * columnWidth)
        return Self.wrapped(words.text.escaped, to: columnWidth - 1).enumerated().map { index, line in
            (index == 0 ? time : blank) + indent + paint(line, words.weight)
        }
    }

    /// Breaks a text at its spaces; a word that is too long is broken where the line ends.
    package static func wrapped(_ text: String, to width: Int) -> [String] {
        let words: [Substring] = text.split(separator: " ", omittingEmptySubsequences: false)
        let lines: [String] = TextLayout.wrap(words, to: width, breaksWords: true)
        return lines.isEmpty ? [""] : lines
    }

    private func paint(_ text: String, _ weight: EventWords.Weight) -> String {
        guard isColoured else { return text }
        let code =
            switch weight {
            case .quiet: "2"
            case .plain: "0"
            case .strong: "1"
            case .bad: "1;31"
            }
        return "\u{1b}[\(code)m\(text)\u{1b}[0m"
    }
}

/// A time in nanoseconds as seconds, with six decimal places.
func secondsText(_ time: UInt64) -> String {
    let micros = String(time / 1000 % 1_000_000)
    return "\(time / 1_000_000_000).\(String(repeating: "0", count: 6 - micros.count))\(micros)"
}
