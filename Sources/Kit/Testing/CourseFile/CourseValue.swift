import Foundation

/// The value of a line in a course file, which may have quotation marks and a comment.
package struct CourseValue {
    package let text: String
    /// What follows a semicolon, which people use both for comments and between the items of a list.
    let afterSemicolon: String?

    private static let quotes: [Character: Character] = ["\"": "\"", "'": "'", "“": "”", "‘": "’", "„": "“"]

    /// - Parameter isProse: whether `#` and `;` may be part of the text, as in `C# Systems #2; Spring`.
    package init(_ raw: String, isProse: Bool) {
        if let first = raw.first, let closing = Self.quotes[first] {
            for end in raw.indices.dropFirst() where raw[end] == closing {
                let inside = raw[..<end].dropFirst()
                let rest = raw[end...].dropFirst().trimmed
                // Each item of a list may have its own quotation marks.
                guard rest.first.map("#;".contains) ?? true, isProse || !inside.contains(closing) else { continue }
                text = inside.trimmed
                afterSemicolon = nil
                return
            }
        }
        let start = raw.indices.first { index in
            guard "#;".contains(raw[index]) else { return false }
            let spaces = raw[..<index].reversed().prefix(while: \.isWhitespace).count
            let isNumbering = raw[index] == "#" && raw[index...].dropFirst().first?.isNumber == true && spaces < 2
            return !isProse || (spaces > 0 || index == raw.startIndex) && !isNumbering
        }
        text = raw[..<(start ?? raw.endIndex)].trimmed
        afterSemicolon = start.flatMap { raw[$0] == ";" ? raw[$0...].dropFirst().prefix { $0 != "#" }.trimmed : nil }
    }

    /// The items between its commas, without their quotation marks.
    var items: [String] { text.split(separator: ",").map { Self.unquoted($0.trimmed) }.filter { !$0.isEmpty } }

    static func unquoted(_ text: String) -> String {
        text.count > 1 && text.first.flatMap { quotes[$0] } == text.last ? text.dropFirst().dropLast().trimmed : text
    }
}

extension StringProtocol {
    package var trimmed: String { trimmingCharacters(in: .whitespacesAndNewlines) }
}
