/// Joins the rows of a student whom a roster lists more than once, as a course system does for each section.
struct RepeatedRows {
    private(set) var table: CSVTable
    /// A sentence for each row that contradicts an earlier one of the same student, with its line. Both rows stay.
    private(set) var conflicts: [(sentence: String, lines: [Int])] = []

    /// - Parameter ids: the columns that hold IDs.
    init(_ original: CSVTable, ids: [Int]) {
        table = original
        var rows: [CSV.Row] = []
        var positions: [[String]: Int] = [:]
        for row in original.rows {
            let key: [String] = ids.map { Roster.normalized(row.cells[$0]) }
            guard key.contains(where: { !$0.isEmpty }), let position = positions[key] else {
                positions[key] = rows.count
                rows.append(row)
                continue
            }
            let first: CSV.Row = rows[position]
            let different: [Int] = row.cells.indices.filter {
                !ids.contains($0) && !row.cells[$0].isEmpty && row.cells[$0] != first.cells[$0]
            }
            if let column = different.first(where: { !first.cells[$0].isEmpty && original.titles[$0] != "section" }) {
                let sentence: String =
                    "lines \(first.line) and \(row.line) of \(original.path) have the same IDs, but differ in "
                    + "\(original.header[column].debugDescription). Correct or delete one of them."
                conflicts.append((sentence, [first.line, row.line]))
                rows.append(row)
                continue
            }
            for column in different {
                rows[position].cells[column] += (first.cells[column].isEmpty ? "" : " and ") + row.cells[column]
            }
        }
        table = original.replacing(header: original.header, rows: rows)
    }
}
