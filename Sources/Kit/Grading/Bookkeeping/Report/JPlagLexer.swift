/// Splits Swift source into words, string literals and single other characters. It accepts any bytes.
struct JPlagLexer {
    /// `space` is the white space and the comments before `text`.
    typealias Token = (space: String, text: String)

    private var rest: ArraySlice<UInt8>

    /// The last token has no text, and holds the space at the end of the file.
    static func tokens(in source: [UInt8]) -> [Token] {
        var lexer = JPlagLexer(rest: source[...])
        var tokens: [Token] = []
        repeat { tokens.append((lexer.space(), lexer.text())) } while tokens.last?.text != ""
        return tokens
    }

    static func isInWord(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case "a"..."z", "A"..."Z", "0"..."9", "_", "$", "`": true
        default: byte >= 0x80
        }
    }

    private mutating func space() -> String {
        let start = rest
        var comments = 0
        while let byte = rest.first {
            if skip("/*") {
                comments += 1
            } else if comments > 0, skip("*/") {
                comments -= 1
            } else if comments == 0, skip("//") {
                rest = rest.drop { $0 != UInt8(ascii: "\n") }
            } else {
                guard comments > 0 || byte <= UInt8(ascii: " ") else { break }
                rest.removeFirst()
            }
        }
        return String(decoding: start[..<rest.startIndex], as: UTF8.self)
    }

    private mutating func text() -> String {
        if let contents = string(depth: 0) {
            // JPlag's lexer mishandles raw strings, so emit every literal as a plain one without inner quotes or
            // escapes.
            let plain = contents.map { "\"\\".utf8.contains($0) ? UInt8(ascii: "'") : $0 }
            let quotes = plain.contains(UInt8(ascii: "\n")) ? "\"\"\"" : "\""
            return quotes + String(decoding: plain, as: UTF8.self) + quotes
        }
        let text = rest.prefix(max(1, rest.prefix(while: Self.isInWord).count))
        rest.removeFirst(text.count)
        return String(decoding: text, as: UTF8.self)
    }

    /// Reads the string literal that starts here, if one does.
    /// - Parameter depth: the number of enclosing literals. It is capped, so hostile input cannot overflow the stack.
    private mutating func string(depth: Int) -> ArraySlice<UInt8>? {
        let hashes = String(repeating: "#", count: rest.prefix(20).prefix { $0 == UInt8(ascii: "#") }.count)
        guard depth < 20, let quotes = ["\"\"\"", "\""].first(where: { skip(hashes + $0) }) else { return nil }
        let start = rest
        let close = quotes + hashes
        let escape = "\\" + hashes
        var brackets = 0
        while let byte = rest.first, brackets > 0 || quotes != "\"" || byte != UInt8(ascii: "\n") {
            if brackets > 0 {
                guard space().isEmpty, string(depth: depth + 1) == nil else { continue }
                brackets += byte == UInt8(ascii: "(") ? 1 : byte == UInt8(ascii: ")") ? -1 : 0
            } else if skip(close) {
                return start[..<rest.startIndex].dropLast(close.utf8.count)
            } else if skip(escape), rest.first == UInt8(ascii: "(") {
                brackets = 1
            }
            rest = rest.dropFirst()
        }
        return start[..<rest.startIndex]
    }

    private mutating func skip(_ text: String) -> Bool {
        guard rest.starts(with: text.utf8) else { return false }
        rest.removeFirst(text.utf8.count)
        return true
    }
}
