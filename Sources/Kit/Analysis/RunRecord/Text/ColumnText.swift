/// A run for people: a line for each event, in the column of its server.
package struct ColumnText {
    private let run: RecordedRun
    private let width: Int
    private let isColoured: Bool
    /// Who has a column: the servers that are asked for.
    private let columns: [String]

    /// No column is narrower; where all would be, each line names its machine.
    private static let narrowest = 18
    private static let timeWidth = 12

    /// - Parameters:
    ///   - run: the run.
    ///   - width: how many characters a line may have.
    ///   - isColoured: whether to write colours, as terminals understand them.
    ///   - machines: the servers that have a column; all if it is empty.
    package init(_ run: RecordedRun, width: Int, isColoured: Bool, only machines: Set<String> = []) {
        (self.run, self.width, self.isColoured) = (run, max(width, 40), isColoured)
        columns = run.servers.map(\.name).filter { machines.isEmpty || machines.contains($0) }
    }

    /// Whether servers have columns, and not lines that name them.
    private var hasColumns: Bool { !columns.isEmpty && columnWidth >= Self.narrowest }
    private var columnWidth: Int { (width - Self.timeWidth) / max(columns.count, 1) }

    /// The lines of all events that a filter lets through, with a head that names the columns.
    package func lines(_ filter: RecordFilter) -> [String] {
        // Of links that are cut because the test says so, the test's words say enough.
        let tests = Set(run.events.filter { $0.kind == .test }.map(\.time))
        let events = run.events.filter { ($0.kind != .cut && $0.kind != .mend) || !tests.contains($0.time) }
        var shown = events.compactMap { event in
            EventWords(event, in: run).flatMap { filter.matches(event, $0, in: run) ? (event, $0) : nil }
        }
        if let last = filter.last { shown.removeFirst(max(0, shown.count - last)) }
        let head =
            hasColumns
            ? [pad("", Self.timeWidth) + columns.dropLast().map { pad($0, columnWidth) }.joined() + columns.last!] : []
        return head.map { paint($0, .strong) } + shown.flatMap { lines(of: $0.0, $0.1) }
    }

    private func lines(of event: RecordEvent, _ words: EventWords) -> [String] {
        let time = pad(secondsText(event.time), Self.timeWidth)
        let blank = pad("", Self.timeWidth)
        // What a test asks of a server stands with the server.
        let machine = event["at"]?.text ?? event.machine ?? ""
        guard hasColumns, let column = columns.firstIndex(of: machine) else {
            let who = event.machine.map { "\($0) " } ?? ""
            let text = Self.wrapped(who + words.text, to: width - Self.timeWidth - 2)
            return text.enumerated().map { place, line in
                (place == 0 ? time : blank + "  ") + paint(line, words.weight)
            }
        }
        let indent = pad("", column * columnWidth)
        return Self.wrapped(words.text, to: columnWidth - 1).enumerated().map { place, line in
            (place == 0 ? time : blank) + indent + paint(line, words.weight)
        }
    }

    /// Breaks a text at its spaces; a word that is too long is broken where the line ends.
    package static func wrapped(_ text: String, to width: Int) -> [String] {
        var lines: [String] = []
        var line = ""
        for word in text.split(separator: " ", omittingEmptySubsequences: false) {
            if !line.isEmpty, line.count + 1 + word.count > width {
                lines.append(line)
                line = ""
            }
            line += (line.isEmpty ? "" : " ") + word
            while line.count > width {
                lines.append(String(line.prefix(width)))
                line = String(line.dropFirst(width))
            }
        }
        return lines + (line.isEmpty && !lines.isEmpty ? [] : [line])
    }

    private func pad(_ text: String, _ width: Int) -> String {
        text + String(repeating: " ", count: max(0, width - text.count))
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
