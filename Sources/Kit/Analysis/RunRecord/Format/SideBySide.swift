import Wire

/// Merges two runs into one record in time order, so that one timeline shows both.
package enum SideBySide {
    /// Added to the IDs of the second run's messages and operations, to keep them distinct from the first run's.
    private static let offset = 1_000_000_000

    /// - Parameters:
    ///   - first: the lines of a record.
    ///   - second: the lines of another record.
    ///   - mark: the prefix for the names of the second run's machines.
    /// - Returns: the lines of both. The verdict is that of the first run that failed.
    /// - Throws: `RecordedRun.Malformed` if either input is not a valid record.
    package static func record(of first: [UInt8], and second: [UInt8], marked mark: String) throws -> [UInt8] {
        var one = try events(of: first)
        var other = try events(of: second).map { marked($0, mark) }
        let header = one.removeFirst()
        other.removeFirst()
        let verdicts = (takeVerdict(&one), takeVerdict(&other))
        let text = JSONText(capacity: first.count + second.count)
        append(Self.header(header, mark), to: text)
        var index = 0
        var otherIndex = 0
        while index < one.count || otherIndex < other.count {
            let isFirst = otherIndex == other.count || (index < one.count && one[index].time <= other[otherIndex].time)
            append(isFirst ? one[index].fields : other[otherIndex].fields, to: text)
            if isFirst { index += 1 } else { otherIndex += 1 }
        }
        let hasOnlySecondFailed = verdicts.0?["failure"] == nil && verdicts.1?["failure"] != nil
        if let verdict = hasOnlySecondFailed ? verdicts.1 : verdicts.0 {
            let end = max(verdict.time, one.last?.time ?? 0, other.last?.time ?? 0)
            append(changed(verdict.fields) { $0 == "t" ? .number(Int(end)) : $1 }, to: text)
        }
        return text.bytes
    }

    private static func events(of record: [UInt8]) throws -> [RecordEvent] {
        // Parse the record only to validate it.
        _ = try RecordedRun(reading: record)
        return record.split(separator: UInt8(ascii: "\n")).compactMap { RecordEvent($0) }
    }

    private static func takeVerdict(_ events: inout [RecordEvent]) -> RecordEvent? {
        events.last?.kind == .verdict ? events.removeLast() : nil
    }

    private static func append(_ fields: RecordValue, to text: JSONText) {
        text.append(fields)
        text.raw("\n")
    }

    private static func header(_ first: RecordEvent, _ mark: String) -> RecordValue {
        let name = mark.prefix { $0 != " " }
        let fields = changed(first.fields) { field, value in
            field == "options"
                ? .text("\(value.text ?? ""); names that start with '\(name)' belong to the other run") : value
        }
        guard case .fields(let all) = fields else { return fields }
        return .fields(all + [("isSideBySide", .flag(true))])
    }

    // MARK: - The second run's names and numbers

    private static func marked(_ event: RecordEvent, _ mark: String) -> RecordEvent {
        func named(_ value: RecordValue) -> RecordValue {
            switch value {
            case .text(let name): .text(mark + name)
            case .list(let names): .list(names.map(named))
            default: value
            }
        }
        let fields = changed(event.fields) { name, value in
            switch name {
            case "on", "to", "at", "group", "links": named(value)
            case "about": value.text?.isEmpty == false ? named(value) : .text("the other run")
            case "id", "answers": value.number.map { .number($0 + offset) } ?? value
            case "failure": changed(value) { $0 == "on" ? named($1) : $1 }
            default: value
            }
        }
        return RecordEvent(fields) ?? event
    }

    private static func changed(
        _ value: RecordValue, _ change: (_ name: String, RecordValue) -> RecordValue
    ) -> RecordValue {
        guard case .fields(let fields) = value else { return value }
        return .fields(fields.map { ($0, change($0, $1)) })
    }
}
