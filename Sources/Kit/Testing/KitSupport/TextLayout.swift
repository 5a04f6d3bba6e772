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
            if !line.isEmpty, line.count + separator.count + word.count > width {
                lines.append(line)
                line = ""
            }
            line += (line.isEmpty ? "" : separator) + String(word)
            while breaksWords, line.count > width {
                lines.append(String(line.prefix(width)))
                line = String(line.dropFirst(width))
            }
        }
        return line.isEmpty ? lines : lines + [line]
    }
}
