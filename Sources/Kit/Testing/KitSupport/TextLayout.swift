extension String {
    /// Fills a column, with at least `gap` spaces after the text.
    package func leftAligned(in width: Int, gap: Int = 0) -> String {
        self + String(repeating: " ", count: Swift.max(gap, width - count))
    }

    /// Fills a column, with at least `gap` spaces before the text.
    package func rightAligned(in width: Int, gap: Int = 0) -> String {
        "".leftAligned(in: width - count, gap: gap) + self
    }

    /// Fills a column, and cuts off what does not fit.
    package func fitted(to width: Int) -> String { String(prefix(width)).leftAligned(in: width) }
}

extension StringProtocol {
    /// Its width on a terminal, where East Asian characters and emoji take two columns.
    package var columns: Int {
        let count: Int = count
        guard utf8.count > count else { return count }
        return count
            + compactMap(\.unicodeScalars.first).count {
                switch $0.value {
                case 0x1100...0x115f, 0x2e80...0xa4cf, 0xac00...0xd7a3, 0xff01...0xff60: true
                default: $0.properties.isIdeographic || $0.properties.isEmojiPresentation
                }
            }
    }
}

package enum TextLayout {
    /// Aligns cells in columns that are two spaces apart.
    package static func table(_ rows: [[String]]) -> [String] {
        let widths: [Int] = rows[0].indices.map { column in rows.map { $0[column].count }.max() ?? 0 }
        return rows.map { cells in
            var line: String = zip(cells, widths).map { $0.leftAligned(in: $1 + 2) }.joined()
            while line.last == " " { line.removeLast() }
            return line
        }
    }

    /// Joins words into lines. A word that is longer than a line stays whole, unless `breaksWords` is set.
    package static func wrap(
        _ words: [some StringProtocol], to width: Int, separator: String = " ", breaksWords: Bool = false
    ) -> [String] {
        var lines: [String] = []
        var line: String = ""
        for word in words {
            if !line.isEmpty, line.columns + separator.count + word.columns > width {
                lines.append(line)
                line = ""
            }
            line += (line.isEmpty ? "" : separator) + String(word)
            while breaksWords, line.columns > width {
                var start: Substring = line.prefix(width)
                while start.columns > width, start.count > 1 { start.removeLast() }
                lines.append(String(start))
                line = String(line.dropFirst(start.count))
            }
        }
        return line.isEmpty ? lines : lines + [line]
    }
}
