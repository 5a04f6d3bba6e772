import Foundation

/// The unit of leak detection: a run of lines long enough that two files are unlikely to share it by chance.
struct Passage {
    /// The first line's number.
    let line: Int
    let text: String

    /// The minimum number of characters, without indentation. With fewer, idioms such as `guard let reply = …` would
    /// count.
    private static let length = 70

    /// The passages of a file, one for each possible first line. If two files have a passage in common, they share an
    /// element of this list. A binary file has none. In a patch, removed lines and the diff markers of the other lines
    /// are omitted.
    /// - Parameter unquoting: whether to remove the `//` or `>` with which a line was commented out or quoted.
    static func all(in data: Data, named path: String, unquoting: Bool = false) -> [Passage] {
        guard data.withUnsafeBytes({ $0.baseAddress.flatMap { memchr($0, 0, data.count) } == nil }) else { return [] }
        let isPatch = path.hasSuffix(".patch") || path.hasSuffix(".edit")
        var lines = trimmedLines(of: data, isPatch: isPatch)
        if unquoting {
            lines = lines.map { line in
                let mark = line.text.hasPrefix("//") ? 2 : line.text.hasPrefix(">") ? 1 : 0
                return (line.number, String(line.text.dropFirst(mark).drop(while: \.isWhitespace)))
            }
            .filter { !$0.text.isEmpty }
        }
        return lines.indices.compactMap { start in
            var passage = ""
            var end = start
            while end < lines.count, passage.utf8.count < length {
                passage += lines[end].text + "\n"
                end += 1
            }
            return passage.utf8.count < length ? nil : Passage(line: lines[start].number, text: passage)
        }
    }

    /// The lines that are not blank, without the spaces, tabs and carriage returns at their ends.
    private static func trimmedLines(of data: Data, isPatch: Bool) -> [(number: Int, text: String)] {
        data.withUnsafeBytes { bytes in
            guard let base = bytes.baseAddress else { return [] }
            var lines: [(number: Int, text: String)] = []
            var next = 0
            var number = 0
            while next < bytes.count {
                var start = next
                var end =
                    memchr(base + start, 0x0a, bytes.count - start).map { UnsafeRawPointer($0) - base } ?? bytes.count
                next = end + 1
                number = number + 1
                if isPatch {
                    let line = bytes[start..<end]
                    guard line.first == 0x20 || line.first == 0x2b && !line.starts(with: "+++".utf8) else { continue }
                    start += 1
                }
                while start < end, bytes[start] <= 0x20 { start += 1 }
                while start < end, bytes[end - 1] <= 0x20 { end -= 1 }
                guard start < end else { continue }
                let text = UnsafeRawBufferPointer(rebasing: bytes[start..<end])
                lines.append((number, String(decoding: text, as: UTF8.self)))
            }
            return lines
        }
    }
}
