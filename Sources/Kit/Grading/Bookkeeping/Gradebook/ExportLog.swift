/// The grades that `labs` has written for import, and what the course system holds as far as `labs` knows.
struct ExportLog: Codable {
    struct Entry: Codable {
        enum Change: String, Codable {
            case open
            /// A last line has asked the instructor to enter it.
            case requested
        }

        /// From the newest roster, or from a file whose import was advised after that.
        var cell: GradeColumn.Cell = GradeColumn.Cell()
        /// Set while a change of the grade has not reached the course system.
        var change: Change?
        /// True if the cell is not what an advised import should have made it.
        var isBehind: Bool?
        /// A manual edit that an earlier roster showed, and that a roster of doubtful age lacks.
        var lostEdit: String?
    }

    /// Nil in older folders.
    var rosters: RosterHistory?
    /// The modification time of the newest roster that has shown each column. Nil in older folders.
    private var columnTimes: [String: Double]?
    /// Keyed like `values`. Nil in older folders.
    private var entries: [String: [String: Entry]]?
    /// The exported values, oldest first, keyed by column name and then by student.
    private var values: [String: [String: [String]]] = [:]

    subscript(student: String, in column: String) -> Entry? {
        get { entries?[column]?[student] }
        set {
            if entries == nil { entries = [:] }
            entries?[column, default: [:]][student] = newValue
        }
    }

    func lastValue(of student: String, in column: String) -> String? { values[column]?[student]?.last }

    /// Whether a cell holds a value that `labs` exported. If so, earlier exports are forgotten, so that an earlier
    /// value that reappears later counts as a manual edit.
    mutating func recognises(_ cell: String, of student: String, in column: String) -> Bool {
        let own = values[column]?[student] ?? []
        guard let index = own.lastIndex(of: cell) else { return false }
        values[column]?[student] = Array(own[index...])
        return true
    }

    /// Records that a roster shows a column, and returns whether it is the newest to do so.
    mutating func advance(_ column: String, to roster: Roster) -> Bool {
        guard let time = roster.modificationTime, time > columnTimes?[column] ?? -.infinity else { return false }
        columnTimes = (columnTimes ?? [:]).merging([column: time]) { $1 }
        return true
    }

    mutating func add(_ value: String, of student: String, in column: String) {
        if values[column]?[student]?.last != value { values[column, default: [:]][student, default: []].append(value) }
    }

    mutating func apply(_ renaming: Renaming, in column: String) {
        let renamed: [(String, [String])] = values[column, default: [:]].sorted { $0.key < $1.key }
            .map { (renaming.label(for: $0.key), $0.value) }
        values[column] = Dictionary(renamed, uniquingKeysWith: +)
        let known: [(String, Entry)] = (entries?[column] ?? [:]).sorted { $0.key < $1.key }
            .map { (renaming.label(for: $0.key), $0.value) }
        entries?[column] = Dictionary(known) { $1.cell.isManual ? $1 : $0 }
    }

    mutating func merge(_ other: ExportLog) {
        rosters = rosters ?? other.rosters
        if let history = other.rosters { rosters?.merge(history) }
        columnTimes = (columnTimes ?? [:]).merging(other.columnTimes ?? [:]) { own, _ in own }
        values.merge(other.values) { $0.merging($1) { own, other in other.filter { !own.contains($0) } + own } }
        entries = (entries ?? [:]).merging(other.entries ?? [:]) { $0.merging($1) { own, _ in own } }
    }
}
