/// A Swift file, seen as lines of code and the declarations that they belong to.
///
/// It relies on the layout of `swift format`: a declaration ends where the indentation returns to its own.
package struct SourceFile {
    /// A line that is neither empty nor a comment.
    package struct CodeLine {
        /// The line's index in the file, counting empty lines and comments.
        package let index: Int
        package let indentation: Int
        /// The line's text without spaces or a trailing comment.
        package let code: [UInt8]
    }

    package let lines: [String]
    package let code: [CodeLine]
    /// The ranges of `code` by name, such as `Raft.run`. Overloads and the extensions of a type share a name.
    package private(set) var declarations: [String: [Range<Int>]] = [:]

    private static let types: Set<Substring> = ["struct", "enum", "actor", "class", "extension", "protocol"]
    private static let members: Set<Substring> = ["func", "var", "let", "typealias"]
    private static let unnamed: Set<Substring> = ["init", "deinit", "subscript"]
    private static let modifiers: Set<Substring> = [
        "public", "package", "internal", "fileprivate", "private", "static", "final", "mutating", "nonisolated",
        "indirect", "lazy", "weak", "unowned", "override", "convenience",
    ]

    package init(lines: [String]) {
        self.lines = lines
        code = lines.enumerated().compactMap { index, line in
            let code = Self.code(of: line)
            let indentation = line.utf8.prefix { $0 == 0x20 }.count
            return code.isEmpty ? nil : CodeLine(index: index, indentation: indentation, code: code)
        }
        findDeclarations(in: code.indices, of: "")
    }

    /// The text by which lines are compared, without spaces and comments.
    package static func code(of line: String) -> [UInt8] {
        let bytes = Array(line.utf8)
        var code: [UInt8] = []
        var index = 0
        // Plain loops, because this reads every line of every variant, and the tools are not optimised.
        while index < bytes.count, bytes[index] == 0x20 { index += 1 }
        let start = index
        while index < bytes.count {
            let byte = bytes[index]
            if byte == UInt8(ascii: "/"), bytes[index...].starts(with: "//".utf8),
                index == start || bytes[..<index].suffix(2) == [0x20, 0x20]
            {
                break
            }
            if byte > 0x20 { code.append(byte) }
            index += 1
        }
        return code
    }

    /// Finds each sequence of whole lines that matches `wanted`, ignoring line breaks.
    /// - Returns: ranges of `lines`.
    package func matches(of wanted: [UInt8], in range: Range<Int>) -> [Range<Int>] {
        range.compactMap { first in
            var rest = wanted[...]
            for line in code[first..<range.upperBound] {
                guard rest.starts(with: line.code) else { return nil }
                rest = rest.dropFirst(line.code.count)
                if rest.isEmpty { return code[first].index..<line.index + 1 }
            }
            return nil
        }
    }

    private mutating func findDeclarations(in range: Range<Int>, of owner: String) {
        var first = range.lowerBound
        while first < range.upperBound {
            let depth = code[first].indentation
            let end =
                code[first + 1..<range.upperBound].firstIndex { line in
                    line.indentation < depth
                        || line.indentation == depth && !"}){]".utf8.contains(line.code[0])
                            && !line.code.starts(with: "where".utf8)
                } ?? range.upperBound
            if let (name, isType) = Self.declared(by: lines[code[first].index]) {
                declarations[owner + name, default: []].append(first..<end)
                if isType, end - first > 2 { findDeclarations(in: first + 1..<end - 1, of: "\(owner)\(name).") }
            }
            first = end
        }
    }

    private static func declared(by line: String) -> (name: Substring, isType: Bool)? {
        func name(_ word: Substring) -> Substring { word.prefix { $0.isLetter || $0.isNumber || "_.[]".contains($0) } }
        let words = line.split(separator: " ").drop { $0.first == "@" || modifiers.contains(name($0)) }
        guard let keyword = words.first else { return nil }
        if unnamed.contains(name(keyword)) { return (name(keyword), false) }
        guard types.contains(keyword) || members.contains(keyword), let word = words.dropFirst().first.map(name),
            !word.isEmpty
        else { return nil }
        return (word, types.contains(keyword))
    }
}
