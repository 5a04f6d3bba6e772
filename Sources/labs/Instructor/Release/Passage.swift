/// Consecutive lines that together are too long to be written twice by chance.
struct Passage {
    /// The first line's number.
    let line: Int
    let text: String

    /// The minimum number of characters, without indentation. With fewer, idioms such as `guard let reply = …` would
    /// count.
    private static let length = 70

    /// The passages of a text, one for each possible first line. If two texts have a passage in common, one
    /// of these is equal.
    /// - Parameter isPatch: whether to omit removed lines and the diff markers of the other lines.
    static func all(in text: String, isPatch: Bool) -> [Passage] {
        var lines: [(number: Int, text: Substring)] = []
        for (index, line) in text.split(separator: "\n", omittingEmptySubsequences: false).enumerated() {
            guard isPatch else {
                lines.append((index + 1, line.trimmed))
                continue
            }
            if (line.first == "+" && !line.hasPrefix("+++")) || line.first == " " {
                lines.append((index + 1, line.dropFirst().trimmed))
            }
        }
        lines.removeAll(where: \.text.isEmpty)
        return lines.indices.compactMap { start in
            var (passage, end) = ("", start)
            while end < lines.count, passage.utf8.count < length {
                passage += lines[end].text + "\n"
                end += 1
            }
            return passage.utf8.count < length ? nil : Passage(line: lines[start].number, text: passage)
        }
    }
}

extension Substring {
    /// Without spaces at both ends.
    fileprivate var trimmed: Substring {
        var text = drop { $0 == " " }
        while text.last == " " { text.removeLast() }
        return text
    }
}
