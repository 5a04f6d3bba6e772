/// A word, a piece of a string literal, or one other character of Swift source.
struct SwiftToken: Equatable {
    /// The white space before it. Comments are dropped.
    var space: String
    var text: String
    /// Whether it is an identifier or a keyword.
    let isWord: Bool
    let startsLine: Bool
    /// How many brackets are open around it. A bracket is outside of its own pair.
    let depth: Int

    static func == (left: SwiftToken, right: SwiftToken) -> Bool { left.text == right.text }

    /// - Returns: nil if a bracket, a string or a comment is not closed.
    static func all(in source: String) -> [SwiftToken]? {
        var lexer = Lexer(rest: Array(source.utf8)[...])
        return lexer.readCode(depth: 0) && lexer.rest.isEmpty ? lexer.tokens : nil
    }
}

extension Collection<SwiftToken> {
    /// The tokens' source text, without leading white space.
    var source: String { (first?.text ?? "") + dropFirst().map { $0.space + $0.text }.joined() }
}

private struct Lexer {
    var rest: ArraySlice<UInt8>
    var tokens: [SwiftToken] = []
    var space: [UInt8] = []

    /// Reads up to a closing bracket without a partner, or to the end.
    mutating func readCode(depth: Int) -> Bool {
        while let byte = rest.first {
            switch Unicode.Scalar(byte) {
            case " ", "\n", "\t", "\r": space.append(rest.removeFirst())
            case ")", "]", "}": return true
            case "(", "[", "{": guard readBrackets(depth: depth) else { return false }
            case "/" where rest.starts(with: "//".utf8): rest = rest.drop { $0 != UInt8(ascii: "\n") }
            case "/" where rest.starts(with: "/*".utf8): guard skipComment() else { return false }
            case "\"", "#": guard readString(depth: depth) else { return false }
            default:
                let length = rest.prefix(while: Self.isInWord).count
                take(max(length, 1), depth: depth, isWord: length > 0)
            }
        }
        return true
    }

    private mutating func readBrackets(depth: Int) -> Bool {
        take(1, depth: depth)
        guard readCode(depth: depth + 1), !rest.isEmpty else { return false }
        take(1, depth: depth)
        return true
    }

    /// Reads a string literal, including its interpolations. A `#` that does not open a raw string becomes a token.
    private mutating func readString(depth: Int) -> Bool {
        let hashes = Array(rest.prefix { $0 == UInt8(ascii: "#") })
        guard rest.dropFirst(hashes.count).first == UInt8(ascii: "\"") else {
            take(hashes.count, depth: depth)
            return true
        }
        let quotes = Array((rest.dropFirst(hashes.count).starts(with: "\"\"\"".utf8) ? "\"\"\"" : "\"").utf8)
        let end = quotes + hashes
        let escape = [UInt8(ascii: "\\")] + hashes
        var length = end.count
        while length < rest.count {
            let ahead = rest.dropFirst(length)
            if ahead.starts(with: end) {
                take(length + end.count, depth: depth)
                return true
            } else if ahead.starts(with: escape + "(".utf8) {
                take(length + escape.count, depth: depth)
                guard readBrackets(depth: depth) else { return false }
                length = 0
            } else {
                length += ahead.starts(with: escape) ? escape.count + 1 : 1
            }
        }
        return false
    }

    private mutating func skipComment() -> Bool {
        var depth = 0
        repeat {
            guard !rest.isEmpty else { return false }
            let change = rest.starts(with: "/*".utf8) ? 1 : rest.starts(with: "*/".utf8) ? -1 : 0
            depth += change
            space.append(rest.first == UInt8(ascii: "\n") ? UInt8(ascii: "\n") : UInt8(ascii: " "))
            rest = rest.dropFirst(change == 0 ? 1 : 2)
        } while depth > 0
        return true
    }

    private mutating func take(_ count: Int, depth: Int, isWord: Bool = false) {
        tokens.append(
            SwiftToken(
                space: String(decoding: space, as: UTF8.self),
                text: String(decoding: rest.prefix(count), as: UTF8.self),
                isWord: isWord, startsLine: space.contains(UInt8(ascii: "\n")), depth: depth))
        rest = rest.dropFirst(count)
        space = []
    }

    private static func isInWord(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case "a"..."z", "A"..."Z", "0"..."9", "_", "$": true
        default: byte >= 0x80
        }
    }
}
