import Foundation

/// Rewrites Swift for JPlag, whose grammar is that of Swift 5.4 and may skip the rest of a file after one error.
/// Every line keeps its number. The result need not compile.
struct JPlagSource {
    /// JPlag has no token for these modifiers, so dropping them loses nothing. Each can also be an identifier.
    private static let modifiers: Set<String> = [
        "any", "some", "each", "package", "distributed", "isolated", "sending", "borrowing", "consuming", "consume",
        "copy", "unsafe",
    ]
    /// Swift allows these as labels and after a dot, and JPlag does not.
    private static let reserved: Set<String> = [
        "break", "case", "continue", "defer", "else", "extension", "if", "import", "is", "repeat", "return", "throw",
    ]
    private static let infixes: Set<String> = ["as", "else", "in", "is", "where"]

    private var rest: ArraySlice<JPlagLexer.Token>
    private var output: String = ""
    /// The last token that was written.
    private var previous: String = ""
    private var brackets: [String] = []

    static func rewrite(_ source: Data) -> Data {
        var rewriter = JPlagSource(rest: JPlagLexer.tokens(in: Array(source))[...])
        while let token = rewriter.rest.popFirst() {
            rewriter.output += token.space
            if let text = isWord(token.text) ? rewriter.replace(word: token.text) : rewriter.replace(sign: token.text) {
                rewriter.output += text
                rewriter.previous = token.text
            } else if rewriter.rest.first?.space == " " {
                rewriter.rest[rewriter.rest.startIndex].space = ""
            }
        }
        return Data(rewriter.output.utf8)
    }

    /// - Returns: nil to leave the token out, as does `replace(word:)`.
    private mutating func replace(sign: String) -> String? {
        switch sign {
        case "[" where previous == "{" && startsCaptureList:
            dropGroup("[", "]", depth: 1)
            return nil
        case "(", "[", "{": brackets.append(sign)
        case ")", "]", "}": _ = brackets.popLast()
        case "," where next == ")", "~" where next == "Copyable": return nil
        case "?" where previous == ")" && ["in", "=", ":", "where"].contains(next): return ""
        case "&" where [previous, next].allSatisfy { $0.first?.isUppercase == true }:
            // The grammar has no `A & B` in a list of conformances.
            drop()
            return nil
        case "#" where ["if", "elseif", "else", "endif"].contains(next):
            while rest.first?.space.utf8.contains(UInt8(ascii: "\n")) == false { drop() }
            return nil
        case _ where sign == "@" || sign == "#" && next.hasSuffix("available"):
            drop()
            dropGroup("(", ")")
            return sign == "#" ? "true" : nil
        case "#": return nil
        case "." where previous == "\\" && next.first?.isNumber == true: return "._"
        default: break
        }
        return sign
    }

    private mutating func replace(word: String) -> String? {
        let isLabel = brackets.last == "(" && ["(", ","].contains(previous) && (next == ":" || afterNext == ":")
        if output.last == "." || isLabel, Self.reserved.contains(word) { return word + "_" }
        if output.last == "." || isLabel && next == ":" { return word }
        switch word {
        case "actor" where startsPhrase: return "class"
        case "await", "try", "throws", "nonisolated":
            if word == "try", next == "?" || next == "!", rest.first?.space == "" { drop() }
            if word == "throws" || word == "nonisolated" { dropGroup("(", ")") }
            return nil
        case "package" where afterNext == "set": return "internal"
        case "async" where [")", "get"].contains(previous) || next == "in" || startsPhrase: return nil
        case "in" where previous == "{": return nil
        case "if", "switch": if ["=", "return", "throw"].contains(previous) { return "nil; " + word }
        case "let", "var":
            let isCondition = ["if", "guard", "while", ","].contains(previous) && brackets.last != "("
            if isCondition, [",", "{", "else"].contains(afterNext) { rest[rest.startIndex].text += " = " + next }
        case "extension" where next == "[":
            drop()
            dropGroup("[", "]", depth: 1)
            return "extension Array"
        case _ where previous == "protocol": dropGroup("<", ">")
        default: if Self.modifiers.contains(word) || next == "import", startsPhrase { return nil }
        }
        return word
    }

    private var next: String { rest.first?.text ?? "" }
    private var afterNext: String { rest.dropFirst().first?.text ?? "" }

    /// Whether what follows on the line shows that the word just read is a keyword, not a name.
    private var startsPhrase: Bool {
        rest.first?.space.first == " " && rest.first?.space.contains(where: \.isNewline) == false
            && (["(", "[", "@"].contains(next) || Self.isWord(next) && !Self.infixes.contains(next))
    }

    /// Whether the `[` just read begins `[weak self] in` or `[peers] reply in`, not an array.
    private var startsCaptureList: Bool {
        guard let after = rest.prefix(100).drop(while: { $0.text != "]" }).dropFirst().first else { return false }
        return after.text == "in"
            || after.space == " " && (after.text == "(" || Self.isWord(after.text))
                && !Self.infixes.contains(after.text)
    }

    private static func isWord(_ text: String) -> Bool { text.utf8.first.map(JPlagLexer.isInWord) ?? false }

    /// Drops the bracketed group that follows immediately or, if `depth` is positive, the rest of the open group.
    private mutating func dropGroup(_ open: String, _ close: String, depth: Int = 0) {
        guard depth > 0 || next == open && rest.first?.space == "" else { return }
        var depth = depth
        repeat {
            depth += next == open ? 1 : next == close ? -1 : 0
            drop()
        } while depth > 0 && !rest.isEmpty
    }

    /// Leaves the next token out, but not its line breaks.
    private mutating func drop() {
        guard let token = rest.popFirst() else { return }
        output += String(repeating: "\n", count: (token.space + token.text).utf8.count { $0 == UInt8(ascii: "\n") })
    }
}
