/// The grades that `labs` has written for import. Any other value in a gradebook was entered by somebody else.
struct ExportLog: Codable {
    /// The exported values, oldest first, keyed by column name and then by student.
    private var values: [String: [String: [String]]] = [:]

    /// Whether a cell holds a value that `labs` exported. If so, earlier exports are forgotten, so that an earlier
    /// value that reappears later counts as a manual edit.
    mutating func recognises(_ cell: String, of student: String, in column: String) -> Bool {
        let own = values[column]?[student] ?? []
        guard let index = own.lastIndex(of: cell) else { return false }
        values[column]?[student] = Array(own[index...])
        return true
    }

    mutating func add(_ value: String, of student: String, in column: String) {
        if values[column]?[student]?.last != value { values[column, default: [:]][student, default: []].append(value) }
    }

    mutating func apply(_ renaming: Renaming, in column: String) {
        let renamed: [(String, [String])] = values[column, default: [:]].sorted { $0.key < $1.key }
            .map { (renaming.label(for: $0.key), $0.value) }
        values[column] = Dictionary(renamed, uniquingKeysWith: +)
    }

    mutating func merge(_ other: ExportLog) {
        values.merge(other.values) { $0.merging($1) { own, other in other.filter { !own.contains($0) } + own } }
    }
}
