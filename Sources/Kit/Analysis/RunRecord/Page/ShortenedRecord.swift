/// Shortens a long record by omitting its earlier messages. States, faults and operations stay.
enum ShortenedRecord {
    private static let newline: UInt8 = UInt8(ascii: "\n")

    /// Omitted lines become blank, which preserves the line numbers that a failure cites. The last omitted line becomes
    /// a `gap` event.
    /// - Parameter limit: how many bytes may be left.
    static func lines(of record: [UInt8], limit: Int) -> [UInt8] {
        guard record.count > limit else { return record }
        var lines: [ArraySlice<UInt8>] = record.split(separator: newline)
        var excess: Int = record.count + 200 - limit
        var omitted: (count: Int, last: Int, time: String) = (0, 0, "")
        for (number, line) in lines.enumerated() where excess > 0 && isAboutMessage(line) {
            excess -= line.count
            omitted = (omitted.count + 1, number, time(of: line))
            lines[number] = []
        }
        if omitted.count > 0 {
            lines[omitted.last] = ArraySlice(#"{"t":\#(omitted.time),"kind":"gap","count":\#(omitted.count)}"#.utf8)
        }
        return lines.reduce(into: []) { shortened, line in
            shortened += line
            shortened.append(newline)
        }
    }

    // The helpers below rely on every line beginning like {"t":123,"kind":"send".

    private static func time(of line: ArraySlice<UInt8>) -> String {
        String(decoding: line.dropFirst(5).prefix { $0 != UInt8(ascii: ",") }, as: UTF8.self)
    }

    private static func isAboutMessage(_ line: ArraySlice<UInt8>) -> Bool {
        let kind = line.drop { $0 != UInt8(ascii: ",") }.dropFirst(9).prefix { $0 != UInt8(ascii: "\"") }
        return [RecordKind.send, .receive, .lost, .held].contains { kind.elementsEqual($0.rawValue.utf8) }
    }
}
