import Linearizability
import Serializability

/// Reads the value of an event, such as `[[:append 3 1] [:r 4 [1 2]]]`.
struct OperationReader {
    /// For each key, its latest read. Lists take most of the memory, so equal reads share one.
    private var latestLists: [String: [String]] = [:]

    /// Whether a value is meant as a transaction, even if it is malformed.
    static func isTransaction(_ value: Datum) -> Bool {
        guard case .sequence(let items) = value, case .sequence(let parts) = items.first else { return false }
        return ["append", "r", "read"].contains(parts.first?.name)
    }

    mutating func read(_ event: JepsenEvent) throws(HistoryFileError) -> [RecordedTransaction.Operation] {
        guard case .sequence(let items) = event.value else {
            throw event.error(
                "the value \(quoted(event.value.edn)) is not a transaction; write one such as "
                    + "[[:append 3 1] [:r 4 nil]], or leave out --isolation.")
        }
        return try items.map { item throws(HistoryFileError) in
            guard case .sequence(var parts) = item else { throw Self.notAnOperation(item, event) }
            // Only a committed read needs a result.
            if parts.count == 2, event.kind != .ok { parts.append(.null) }
            guard parts.count == 3, !parts[1].isNull else { throw Self.notAnOperation(item, event) }
            let key = Self.text(parts[1])
            switch (parts[0].name, parts[2]) {
            case ("append", let value) where !value.isNull: return .append(key: key, value: Self.text(value))
            case ("r", .null), ("read", .null): return .read(key: key, list: [])
            case ("r", .sequence(let values)), ("read", .sequence(let values)):
                let list = values.map(Self.text)
                if let latest = latestLists[key], latest == list { return .read(key: key, list: latest) }
                latestLists[key] = list
                return .read(key: key, list: list)
            default: throw Self.notAnOperation(item, event)
            }
        }
    }

    private static func notAnOperation(_ item: Datum, _ event: JepsenEvent) -> HistoryFileError {
        event.error(
            "\(quoted(item.edn)) is not an operation of the list-append workload; write [:append KEY VALUE], or "
                + "[:r KEY LIST] with a list or nil.")
    }

    /// The value in ASCII, with escapes, because `String` treats canonically equivalent Unicode sequences as equal.
    private static func text(_ datum: Datum) -> String {
        if case .integer(let number) = datum { return String(number) }
        let edn = datum.edn
        if edn.utf8.allSatisfy({ $0 < 0x7f }) { return edn }
        return edn.unicodeScalars.map { $0.value < 0x7f ? String($0) : "\\u{\(String($0.value, radix: 16))}" }.joined()
    }
}
