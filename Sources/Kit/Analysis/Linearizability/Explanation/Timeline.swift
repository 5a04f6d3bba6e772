/// Text output for a terminal.
extension Explanation {
    /// Draws the core of a violation as text, with one row for each client, a numbered box for each operation, and a
    /// legend. The drawing is to scale, except that distinct times are kept a few columns apart to show their order.
    ///
    /// ```
    /// client 1  |1|
    /// client 3        |--2---|
    /// ```
    /// - Parameter columns: the total width, including the clients' names. The minimum is 40.
    /// - Returns: the lines; empty if there is no evidence.
    package func timeline(columns: Int = 100) -> String {
        guard case .notLinearizable(let evidence) = verdict else { return "" }
        // A single operation is not informative, so also draw the operations that the explanation cites.
        let previous = model.direct != nil && evidence.core.count == 1 ? evidence.longestPrefix.last : nil
        let cited = [previous, refusedPut?.put].compactMap(\.self)
        let places = Set(evidence.core + cited).sorted { (history[$0].call, $0) < (history[$1].call, $1) }
        let digits = "\(places.count)".count
        let margin = (places.map { client(of: $0).count }.max() ?? 0) + 2
        let times = places.flatMap { [history[$0].call, history[$0].end].compactMap { $0 } }
        let marks = marks.filter { $0.time >= times.min()! && $0.time <= times.max()! }
        let scale = TextScale(times + marks.map(\.time), width: max(40, columns) - margin, gap: digits + 1)
        let rows = boxes(places, scale).map { $0.text(margin: margin) }
        let notes = marks.map { "\(unit.describe($0.time)): \($0.text)" }
        let indent = String(repeating: " ", count: margin)
        return
            (rows + axis(scale, times, marks).map { indent + $0 }
            + places.enumerated().map { legend($1, number: $0 + 1, digits: digits) } + notes)
            .joined(separator: "\n")
    }

    private func boxes(_ places: [Int], _ scale: TextScale) -> [TextRow] {
        var rows: [TextRow] = []
        for (number, place) in places.enumerated() {
            let client = history[place].client
            let end = history[place].end
            let span = scale.column(history[place].call)...(end.map(scale.column) ?? scale.width - 1)
            // A client's operations share one row, unless there are more events than columns.
            let free = rows.firstIndex { $0.client == client && $0.isFree(span) }
            if free == nil { rows.append(TextRow(client: client, name: self.client(of: place), width: scale.width)) }
            rows[free ?? rows.count - 1].draw(span, label: "\(number + 1)", isOpen: end == nil)
        }
        return rows.enumerated().sorted { ($0.element.client, $0.offset) < ($1.element.client, $1.offset) }
            .map(\.element)
    }

    /// Draws the time axis as two lines. The first has a tick for each time and a `*` for each mark, and the second has
    /// as many labels as fit.
    private func axis(_ scale: TextScale, _ times: [Int], _ marks: [TimeMark]) -> [String] {
        var ticks = Array(repeating: Character("-"), count: scale.width)
        var numbers = ""
        for time in times { ticks[scale.column(time)] = "+" }
        for mark in marks { ticks[scale.column(mark.time)] = "*" }
        for time in Set(times + marks.map(\.time)).sorted() {
            let number = unit.number(time)
            let start = min(scale.column(time), scale.width - number.count)
            guard start > numbers.count || numbers.isEmpty, start >= 0 else { continue }
            numbers += String(repeating: " ", count: start - numbers.count) + number
        }
        return [String(ticks), numbers]
    }

    private func legend(_ place: Int, number: Int, digits: Int) -> String {
        let label = String(repeating: " ", count: digits - "\(number)".count) + "\(number)"
        let end = history[place].end.map { "to \(unit.number($0))" } ?? "onwards, never returned"
        return "\(label): \(name(place)), \(unit.describe(history[place].call)) \(end)"
    }
}

/// One row of boxes.
private struct TextRow {
    let client: Int
    let name: String
    private var cells: [Character]

    init(client: Int, name: String, width: Int) {
        self.client = client
        self.name = name
        cells = Array(repeating: " ", count: width)
    }

    func isFree(_ span: ClosedRange<Int>) -> Bool { cells[span].allSatisfy { $0 == " " } }

    mutating func draw(_ span: ClosedRange<Int>, label: String, isOpen: Bool) {
        for column in span { cells[column] = "-" }
        cells[span.lowerBound] = "|"
        cells[span.upperBound] = isOpen ? ">" : "|"
        // An operation of no duration has room for nothing but its number.
        let start = span.lowerBound + max(0, (span.count - label.count) / 2)
        for (offset, digit) in label.enumerated() where start + offset < cells.count { cells[start + offset] = digit }
    }

    func text(margin: Int) -> String {
        let text = name + String(repeating: " ", count: margin - name.count) + String(cells)
        return String(text.reversed().drop { $0 == " " }.reversed())
    }
}

/// Maps times to columns.
private struct TextScale {
    let width: Int
    private var columns: [Int: Int] = [:]

    /// - Parameters:
    ///   - times: the times that need a column.
    ///   - width: how many columns there are.
    ///   - gap: the minimum distance between distinct times, if there are enough columns.
    init(_ times: [Int], width: Int, gap: Int) {
        self.width = width
        let times = Set(times).sorted()
        guard let first = times.first, let last = times.last, times.count > 1 else {
            for time in times { columns[time] = 0 }
            return
        }
        let gap = min(gap, (width - 1) / (times.count - 1))
        // Subtract first: a Double cannot tell neighbouring epoch nanoseconds apart, and a span may exceed Int.max.
        func distance(to time: Int) -> Double { Double(UInt(bitPattern: time &- first)) }
        let columnsPerUnit = Double(width - 1) / distance(to: last)
        var column = -gap
        for (position, time) in times.enumerated() {
            let ideal = Int((distance(to: time) * columnsPerUnit).rounded())
            let latest = width - 1 - gap * (times.count - 1 - position)
            column = min(max(ideal, column + gap), latest)
            columns[time] = column
        }
    }

    func column(_ time: Int) -> Int { columns[time]! }
}
