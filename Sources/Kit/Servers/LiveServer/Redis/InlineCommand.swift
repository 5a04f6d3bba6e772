/// Splits a line into words as Redis does. Within double quotes, a backslash starts an escape such as `\n` or `\x41`.
/// Within single quotes, it escapes only the quote.
enum InlineCommand {
    private static let double: UInt8 = 0x22
    private static let single: UInt8 = 0x27
    private static let backslash: UInt8 = 0x5C
    private static let escapes: [Unicode.Scalar: UInt8] = ["n": 10, "r": 13, "t": 9, "b": 8, "a": 7]

    static func words(in line: ArraySlice<UInt8>) throws(ProtocolError) -> [[UInt8]] {
        var rest = line.drop(while: isSpace)
        var words = [[UInt8]]()
        while !rest.isEmpty {
            var word: [UInt8] = []
            while let byte = rest.popFirst(), !isSpace(byte) {
                word += byte == double || byte == single ? try takeQuoted(from: &rest, until: byte) : [byte]
            }
            words.append(word)
            rest = rest.drop(while: isSpace)
        }
        return words
    }

    private static func isSpace(_ byte: UInt8) -> Bool { " \t\r".utf8.contains(byte) }

    /// Removes the text up to the closing quote, which must end its word.
    private static func takeQuoted(from rest: inout ArraySlice<UInt8>, until quote: UInt8) throws(ProtocolError)
        -> [UInt8]
    {
        var text: [UInt8] = []
        while let byte = rest.popFirst() {
            if byte == quote {
                guard rest.first.map(isSpace) ?? true else { break }
                return text
            }
            let isEscape = byte == backslash && !rest.isEmpty && (quote == double || rest.first == single)
            text.append(isEscape ? takeEscape(from: &rest) : byte)
        }
        throw ProtocolError("unbalanced quotes in an inline command")
    }

    private static func takeEscape(from rest: inout ArraySlice<UInt8>) -> UInt8 {
        let letter = rest.removeFirst()
        let digits = rest.prefix(2).compactMap { Character(Unicode.Scalar($0)).hexDigitValue }
        guard letter == UInt8(ascii: "x"), digits.count == 2 else { return escapes[Unicode.Scalar(letter)] ?? letter }
        rest.removeFirst(2)
        return UInt8(16 * digits[0] + digits[1])
    }
}
