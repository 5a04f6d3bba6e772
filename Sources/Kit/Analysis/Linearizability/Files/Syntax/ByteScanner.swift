/// A position in UTF-8 text, with the tokens that EDN and JSON share.
struct ByteScanner {
    let bytes: [UInt8]
    private(set) var position: Int
    private(set) var line: Int
    private let end: Int
    private let operationLimit: Int
    /// Where the operation that is being read begins.
    private var operationStart: (position: Int, line: Int)

    /// - Parameters:
    ///   - bytes: the whole text.
    ///   - range: the part to scan; all of it by default.
    ///   - line: the line on which that part begins.
    ///   - limits: the size limits.
    init(_ bytes: [UInt8], range: Range<Int>? = nil, line: Int = 1, limits: HistoryLimits = HistoryLimits()) {
        self.bytes = bytes
        self.line = line
        position = range?.lowerBound ?? 0
        end = range?.upperBound ?? bytes.count
        operationLimit = limits.operationBytes
        operationStart = (position, line)
    }

    var isAtEnd: Bool { position >= end }

    var current: UInt8? { peek(0) }

    func peek(_ offset: Int) -> UInt8? { position + offset < end ? bytes[position + offset] : nil }

    mutating func advance() {
        guard let byte = current else { return }
        if byte == .ascii("\n") { line += 1 }
        position += 1
    }

    /// Skips one character if it is next.
    mutating func take(_ character: Unicode.Scalar) -> Bool {
        guard current == .ascii(character) else { return false }
        advance()
        return true
    }

    /// - Returns: the range of the skipped bytes.
    @discardableResult
    mutating func skip(while isSkipped: (UInt8) -> Bool) -> Range<Int> {
        let start = position
        while let byte = current, isSkipped(byte) { advance() }
        return start..<position
    }

    // MARK: - Limits and errors

    mutating func beginOperation() { operationStart = (position, line) }

    func checkLimits(depth: Int) throws(HistoryFileError) {
        guard depth <= HistoryLimits.depth else {
            throw error("values are nested deeper than the limit of \(HistoryLimits.depth) levels; flatten them.")
        }
        guard position - operationStart.position <= operationLimit else {
            throw HistoryFileError(
                line: operationStart.line,
                reason: "this operation is longer than the limit of \(operationLimit) bytes; "
                    + "look for a missing quote or bracket, or shorten its values.")
        }
    }

    func error(_ reason: String) -> HistoryFileError { HistoryFileError(line: line, reason: reason) }

    func unexpected(_ expected: String) -> HistoryFileError {
        guard !isAtEnd else { return error("expected \(expected), but the text ends; complete or remove it.") }
        let next = bytes[position..<min(end, position + 24)].prefix { $0 != .ascii("\n") }
        let found = String(decoding: next, as: UTF8.self)
        if found.unicodeScalars.first == "\u{fffd}" { return notUTF8 }
        return error("expected \(expected), found \(quoted(found)); correct or remove it.")
    }

    private var notUTF8: HistoryFileError { error("this is not valid UTF-8; save the file as UTF-8.") }

    // MARK: - Tokens

    func text(_ range: Range<Int>) throws(HistoryFileError) -> String { try text(bytes[range]) }

    private func text(_ bytes: ArraySlice<UInt8>) throws(HistoryFileError) -> String {
        // Validating is several times slower than decoding, and nearly all text is ASCII.
        if bytes.allSatisfy({ $0 < 0x80 }) { return String(decoding: bytes, as: UTF8.self) }
        guard let text = String(validating: bytes, as: UTF8.self) else { throw notUTF8 }
        return text
    }

    /// The value of a short decimal integer, which nearly every number in a history is; nil for any other token.
    func smallInteger(_ range: Range<Int>) -> Int? {
        guard (1...18).contains(range.count) else { return nil }
        var value = 0
        for index in range {
            guard bytes[index].isDigit else { return nil }
            value = value * 10 + Int(bytes[index] - .ascii("0"))
        }
        return value
    }

    func checkNumberLength(_ range: Range<Int>) throws(HistoryFileError) {
        guard range.count > HistoryLimits.numberLength else { return }
        throw error("a number is longer than the limit of \(HistoryLimits.numberLength) characters; quote it.")
    }

    /// Reads a string, from its opening quote on.
    mutating func string() throws(HistoryFileError) -> String {
        let firstLine = line
        advance()
        var content: [UInt8] = []
        while true {
            let run = skip { $0 != .ascii("\"") && $0 != .ascii("\\") }
            try checkLimits(depth: 0)
            if take("\"") { return try text(content.isEmpty ? bytes[run] : (content + bytes[run])[...]) }
            guard take("\\") else {
                throw HistoryFileError(line: firstLine, reason: "a string is never closed; add the missing quote.")
            }
            content += bytes[run]
            content += try escapedScalar().utf8
        }
    }

    private mutating func escapedScalar() throws(HistoryFileError) -> Unicode.Scalar {
        for (letter, scalar) in Self.escapes where take(letter) { return scalar }
        guard take("u") else { throw unexpected(#"one of " \ / b f n r t u after a backslash"#) }
        let first = try codeUnit()
        if let scalar = Unicode.Scalar(first) { return scalar }
        if UTF16.isLeadSurrogate(first), take("\\"), take("u") {
            let second = try codeUnit()
            if UTF16.isTrailSurrogate(second) { return UTF16.decode(UTF16.EncodedScalar([first, second])) }
        }
        throw error("a \\u escape is half of a surrogate pair; add the other half or remove it.")
    }

    private static let escapes: [(letter: Unicode.Scalar, scalar: Unicode.Scalar)] = [
        ("\"", "\""), ("\\", "\\"), ("n", "\n"), ("t", "\t"), ("r", "\r"), ("/", "/"), ("b", "\u{8}"), ("f", "\u{c}"),
    ]

    private mutating func codeUnit() throws(HistoryFileError) -> UInt16 {
        var unit: UInt16 = 0
        for _ in 0..<4 {
            guard let byte = current, let digit = Character(Unicode.Scalar(byte)).hexDigitValue else {
                throw unexpected("four hexadecimal digits after \\u")
            }
            unit = unit * 16 + UInt16(digit)
            advance()
        }
        return unit
    }
}

extension UInt8 {
    @inline(__always)
    static func ascii(_ character: Unicode.Scalar) -> UInt8 { UInt8(truncatingIfNeeded: character.value) }

    var isDigit: Bool { self >= 0x30 && self <= 0x39 }

    var isLetter: Bool { self | 0x20 >= 0x61 && self | 0x20 <= 0x7a }

    var isSpace: Bool { self == 0x20 || (self >= 0x09 && self <= 0x0d) }
}
