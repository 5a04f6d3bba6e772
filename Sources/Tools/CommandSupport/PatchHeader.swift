import Foundation

/// The header of a patch: lines of the form `Name: text`, up to the first line of the diff.
package enum PatchHeader {
    /// The text after each name. A line that begins with two spaces continues the previous line.
    package static func fields(_ names: [String], in text: String) -> [String: String] {
        var fields: [String: String] = [:]
        var last: String?
        for line in text.split(whereSeparator: \.isNewline).prefix(while: { !isDiff($0) }) {
            let name = names.first { line.hasPrefix($0 + ": ") }
            if let name {
                fields[name] = String(line.dropFirst(name.count + 2))
                last = name
            } else if let last, line.hasPrefix("  ") {
                fields[last]! += " " + line.trimmingCharacters(in: .whitespaces)
            }
        }
        return fields
    }

    private static func isDiff(_ line: Substring) -> Bool { ["diff ", "--- ", "@@"].contains(where: line.hasPrefix) }
}
