import Experiments

/// A table of metrics with names such as `lease: messages` and `lease: saves`. The prefix selects the row, and the rest
/// selects the column. Each cell has the learner's value and the other solution's.
struct CompareTable {
    /// The metrics that share a prefix.
    struct Line {
        let name: String
        let cells: [Comparison.Row]
        var isWorse: Bool { cells.contains(where: \.isWorse) }
    }

    let columns: [String]
    let rows: [Line]

    /// - Returns: nil unless every metric's name has the form `row: column`.
    init?(_ comparison: Comparison) {
        var columns: [String] = []
        var rows: [Line] = []
        for row in comparison.rows {
            let parts = row.name.split(separator: ": ", maxSplits: 1).map(String.init)
            guard parts.count == 2 else { return nil }
            if !columns.contains(parts[1]) { columns.append(parts[1]) }
            if let last = rows.last, last.name == parts[0] {
                rows[rows.count - 1] = Line(name: last.name, cells: last.cells + [row])
            } else {
                rows.append(Line(name: parts[0], cells: [row]))
            }
        }
        guard !rows.isEmpty else { return nil }
        self.columns = columns
        self.rows = rows
    }

    /// A cell: the learner's value, and the other's.
    static func cell(_ row: Comparison.Row) -> String {
        "\(brief(row.learner)) / \(brief(row.other))"
    }

    private static func brief(_ value: Double?) -> String {
        value?.formatted(.number.precision(.fractionLength(0...2)).grouping(.never)) ?? "-"
    }

    /// The table, formatted for a terminal.
    var lines: [String] {
        func line(_ name: String, _ cells: [String]) -> String {
            name.fitted(to: 36) + cells.map { $0.rightAligned(in: 15) }.joined()
        }
        return [line("  yours / the other", columns)]
            + rows.map { line("  \($0.name)", $0.cells.map(Self.cell)) + ($0.isWorse ? "  <" : "") }
    }
}
