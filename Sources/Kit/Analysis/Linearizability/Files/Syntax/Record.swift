/// The named fields of one map or object in a file.
struct Record {
    /// The line on which the record begins.
    let line: Int
    let entries: [(key: Datum, value: Datum)]

    /// - Parameters:
    ///   - datum: a map, or a tagged map such as `#jepsen.history.Op{…}`.
    ///   - line: the line on which it begins.
    init(_ datum: Datum, line: Int) throws(HistoryFileError) {
        switch datum {
        case .map(let entries), .tagged(_, .map(let entries)):
            self.line = line
            self.entries = entries
        default:
            throw HistoryFileError(
                line: line, reason: "expected an operation in braces, found \(quoted(datum.edn)); remove it.")
        }
    }

    func has(_ name: String) -> Bool { entries.contains { $0.key.name == name } }

    /// - Returns: nil if there is no such field.
    func field(_ name: String) throws(HistoryFileError) -> Datum? {
        var found: Datum?
        for (key, value) in entries where key.name == name {
            if let found, !found.isSame(as: value) { throw error("'\(name)' has two different values; remove one.") }
            found = value
        }
        return found
    }

    func required(_ name: String) throws(HistoryFileError) -> Datum {
        guard let value = try field(name) else { throw error("'\(name)' is missing; add it to this operation.") }
        return value
    }

    func error(_ reason: String) -> HistoryFileError { HistoryFileError(line: line, reason: reason) }
}
