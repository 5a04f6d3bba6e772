/// A position in UTF-8 text, with the tokens that EDN and JSON share.
@usableFromInline
package struct ByteScanner<Syntax: Dialect> {
    @usableFromInline package let bytes: [UInt8]
    @usableFromInline package internal(set) var position: Int
    @usableFromInline package internal(set) var line: Int
    @usableFromInline let end: Int
    @usableFromInline let operationLimit: Int
    /// Where the operation that is being read begins.
    @usableFromInline var operationStart: (position: Int, line: Int)

    /// - Parameters:
    ///   - bytes: the whole text.
    ///   - range: the part to scan.
    ///   - line: the line on which that part begins.
    ///   - operationLimit: how many bytes may follow a call of `beginOperation`.
    @inlinable
    package init(_ bytes: [UInt8], range: Range<Int>, line: Int, operationLimit: Int) {
        self.bytes = bytes
        self.line = line
        self.operationLimit = operationLimit
        position = range.lowerBound
        end = range.upperBound
        operationStart = (position, line)
    }

    @inlinable package var isAtEnd: Bool { position >= end }

    @inlinable package var current: UInt8? { peek(0) }

    @inlinable
    package func peek(_ offset: Int) -> UInt8? { position + offset < end ? bytes[position + offset] : nil }

    @inlinable
    package mutating func advance() {
        guard let byte = current else { return }
        if byte == .ascii("\n") { line += 1 }
        position += 1
    }

    /// Skips one character if it is next.
    @inlinable
    package mutating func take(_ character: Unicode.Scalar) -> Bool {
        guard current == .ascii(character) else { return false }
        advance()
        return true
    }

    /// - Returns: the range of the skipped bytes.
    @inlinable @discardableResult
    package mutating func skip(while isSkipped: (UInt8) -> Bool) -> Range<Int> {
        let start: Int = position
        var index: Int = start
        while index < end, case let byte = bytes[index], isSkipped(byte) {
            if byte == .ascii("\n") { line += 1 }
            index += 1
        }
        position = index
        return start..<index
    }

    // MARK: - Limits and errors

    @inlinable
    package mutating func beginOperation() { operationStart = (position, line) }

    @inlinable
    package func checkLimits(depth: Int) throws(Syntax.Failure) {
        guard depth <= Syntax.depthLimit else { throw tooDeep }
        guard position - operationStart.position <= operationLimit else { throw tooLong }
    }

    @usableFromInline
    package func error(_ reason: String) -> Syntax.Failure { Syntax.failure(reason, line: line, offset: position) }

    @usableFromInline
    package func unexpected(_ expected: String) -> Syntax.Failure {
        guard !isAtEnd else { return error("expected \(expected), but the text ends; complete or remove it.") }
        let next = bytes[position..<min(end, position + 24)].prefix { $0 != .ascii("\n") }
        let found = String(decoding: next, as: UTF8.self)
        if found.unicodeScalars.first == "\u{fffd}" { return notUTF8 }
        return error("expected \(expected), found \(Syntax.quotation(of: found)); correct or remove it.")
    }

    @usableFromInline var notUTF8: Syntax.Failure { error("this is not valid UTF-8; save the file as UTF-8.") }

    @usableFromInline var tooDeep: Syntax.Failure {
        error("values are nested deeper than the limit of \(Syntax.depthLimit) levels; flatten them.")
    }

    @usableFromInline var tooLong: Syntax.Failure {
        Syntax.failure(
            "this operation is longer than the limit of \(operationLimit) bytes; "
                + "look for a missing quote or bracket, or shorten its values.",
            line: operationStart.line, offset: operationStart.position)
    }

    // MARK: - Tokens

    @inlinable
    package func text(_ range: Range<Int>) throws(Syntax.Failure) -> String { try text(bytes[range]) }

    @inlinable
    func text(_ bytes: ArraySlice<UInt8>) throws(Syntax.Failure) -> String {
        // Validating is several times slower than decoding, and nearly all text is ASCII.
        if bytes.allSatisfy({ $0 < 0x80 }) { return String(decoding: bytes, as: UTF8.self) }
        guard let text = String(validating: bytes, as: UTF8.self) else { throw notUTF8 }
        return text
    }

    /// The value of a short decimal integer, which nearly every number is; nil for any other token.
    @inlinable
    package func smallInteger(_ range: Range<Int>) -> Int? {
        guard (1...18).contains(range.count) else { return nil }
        var value: Int = 0
        for index in range {
            guard bytes[index].isDigit else { return nil }
            value = value * 10 + Int(bytes[index] - .ascii("0"))
        }
        return value
    }

    @inlinable
    package func checkNumberLength(_ range: Range<Int>) throws(Syntax.Failure) {
        guard range.count > Syntax.numberLimit else { return }
        throw error("a number is longer than the limit of \(Syntax.numberLimit) characters; quote it.")
    }

    /// Reads a string, from its opening quote on.
    @inlinable
    package mutating func string() throws(Syntax.Failure) -> String {
        let (firstLine, start): (Int, Int) = (line, position)
        advance()
        if let text = plainString() {
            try checkLimits(depth: 0)
            advance()
            return text
        }
        var content: [UInt8] = []
        while true {
            let run = skip {
                $0 != .ascii("\"") && $0 != .ascii("\\") && ($0 >= 0x20 || Syntax.allowsControlCharacters)
            }
            try checkLimits(depth: 0)
            if take("\"") { return try text((content + bytes[run])[...]) }
            guard !isAtEnd else {
                throw Syntax.failure("a string is never closed; add the missing quote.", line: firstLine, offset: start)
            }
            guard take("\\") else { throw error("a string has a control character; write an escape such as \\t.") }
            content += bytes[run]
            content += try escapedScalar().utf8
        }
    }

    /// Reads up to the closing quote if only printable ASCII without escapes precedes it, as in nearly every string.
    @inlinable
    mutating func plainString() -> String? {
        // A closure here would be linked in its unoptimised form.
        var stop: Int = position
        while stop < end, case let byte = bytes[stop], byte >= 0x20, byte < 0x80, byte != 0x22, byte != 0x5c {
            stop += 1
        }
        guard stop < end, bytes[stop] == 0x22 else { return nil }
        defer { position = stop }
        return String(decoding: bytes[position..<stop], as: UTF8.self)
    }

    @inlinable
    mutating func escapedScalar() throws(Syntax.Failure) -> Unicode.Scalar {
        if take("\"") { return "\"" }
        if take("\\") { return "\\" }
        if take("n") { return "\n" }
        if take("t") { return "\t" }
        if take("r") { return "\r" }
        if take("/") { return "/" }
        if take("b") { return "\u{8}" }
        if take("f") { return "\u{c}" }
        guard take("u") else { throw unexpected(#"one of " \ / b f n r t u after a backslash"#) }
        let first: UInt16 = try codeUnit()
        if let scalar = Unicode.Scalar(first) { return scalar }
        let end: Int = position
        if UTF16.isLeadSurrogate(first), take("\\"), take("u") {
            let second: UInt16 = try codeUnit()
            if UTF16.isTrailSurrogate(second) { return UTF16.decode(UTF16.EncodedScalar([first, second])) }
        }
        position = end
        if Syntax.replacesLoneSurrogates { return "\u{fffd}" }
        throw error("a \\u escape is half of a surrogate pair; add the other half or remove it.")
    }

    @inlinable
    mutating func codeUnit() throws(Syntax.Failure) -> UInt16 {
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
    @inlinable @inline(__always)
    package static func ascii(_ character: Unicode.Scalar) -> UInt8 { UInt8(truncatingIfNeeded: character.value) }

    @inlinable @inline(__always) package var isDigit: Bool { self >= 0x30 && self <= 0x39 }

    @inlinable @inline(__always) package var isLetter: Bool { self | 0x20 >= 0x61 && self | 0x20 <= 0x7a }

    @inlinable @inline(__always) package var isSpace: Bool { self == 0x20 || (self >= 0x09 && self <= 0x0d) }
}
