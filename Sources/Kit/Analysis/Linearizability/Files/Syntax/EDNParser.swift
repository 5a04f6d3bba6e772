/// Reads extensible data notation (https://github.com/edn-format/edn).
///
/// Jepsen writes histories with Clojure's printer, whose output is not always valid EDN, especially for exceptions. So
/// ratios, hexadecimal integers, `##Inf`, `#"regex"`, `#'var` and `#:namespace{…}` are read too.
struct EDNParser {
    var scanner: HistoryScanner

    init(_ scanner: HistoryScanner) { self.scanner = scanner }

    /// Reads maps that follow one another, or that are the elements of a vector or list, one at a time.
    mutating func forEachRecord(_ body: (Record) throws(HistoryFileError) -> Void) throws(HistoryFileError) {
        var enclosing: (closer: Unicode.Scalar, line: Int)?
        while true {
            try skipTrivia()
            scanner.beginOperation()
            let line = scanner.line
            if scanner.isAtEnd {
                if let enclosing { throw unclosed(enclosing.closer, line: enclosing.line) }
                return
            } else if let closer = enclosing?.closer, scanner.take(closer) {
                enclosing = nil
            } else if enclosing == nil, scanner.take("[") {
                enclosing = ("]", line)
            } else if enclosing == nil, scanner.take("(") {
                enclosing = (")", line)
            } else {
                try body(try Record(try element(), line: line))
            }
        }
    }

    /// Skips whitespace, commas, comments, and elements that `#_` discards.
    mutating func skipTrivia(depth: Int = 0) throws(HistoryFileError) {
        while true {
            scanner.skip { $0.isSpace || $0 == .ascii(",") }
            if scanner.take(";") {
                scanner.skip { $0 != .ascii("\n") }
            } else if scanner.peek(1) == .ascii("_"), scanner.take("#") {
                scanner.advance()
                _ = try element(depth: depth + 1)
            } else {
                return
            }
        }
    }

    mutating func element(depth: Int = 0) throws(HistoryFileError) -> Datum {
        try scanner.checkLimits(depth: depth)
        try skipTrivia(depth: depth)
        if scanner.current == .ascii("\"") { return .string(try scanner.string()) }
        if scanner.take(":") { return .keyword(try name("a keyword's name")) }
        if scanner.take("{") { return .map(try entries(depth: depth)) }
        if scanner.take("[") { return .sequence(try elements(until: "]", depth: depth)) }
        if scanner.take("(") { return .sequence(try elements(until: ")", depth: depth)) }
        if scanner.take("#") { return try dispatch(depth: depth) }
        if scanner.take("\\") { return try character() }
        let hasSign = scanner.current == .ascii("-") || scanner.current == .ascii("+")
        if scanner.peek(hasSign ? 1 : 0)?.isDigit == true { return try number() }
        switch try name("a value") {
        case "nil": return .null
        case "true": return .bool(true)
        case "false": return .bool(false)
        case let symbol: return .symbol(symbol)
        }
    }

    // MARK: - Collections

    private mutating func elements(until closer: Unicode.Scalar, depth: Int) throws(HistoryFileError) -> [Datum] {
        let line = scanner.line
        var items: [Datum] = []
        while try hasElement(before: closer, line: line, depth: depth) { items.append(try element(depth: depth + 1)) }
        return items
    }

    private mutating func entries(depth: Int) throws(HistoryFileError) -> [(key: Datum, value: Datum)] {
        let line = scanner.line
        var entries: [(key: Datum, value: Datum)] = []
        entries.reserveCapacity(8)
        while try hasElement(before: "}", line: line, depth: depth) {
            let key = try element(depth: depth + 1)
            guard try hasElement(before: "}", line: line, depth: depth) else {
                throw scanner.error("a map has an odd number of elements; give every key a value.")
            }
            entries.append((key, try element(depth: depth + 1)))
        }
        return entries
    }

    private mutating func hasElement(
        before closer: Unicode.Scalar, line: Int, depth: Int
    ) throws(HistoryFileError) -> Bool {
        try skipTrivia(depth: depth)
        if scanner.take(closer) { return false }
        switch scanner.current {
        case nil, .ascii("]"), .ascii(")"), .ascii("}"): throw unclosed(closer, line: line)
        default: return true
        }
    }

    private func unclosed(_ closer: Unicode.Scalar, line: Int) -> HistoryFileError {
        let place = scanner.isAtEnd ? "" : " before the bracket on line \(scanner.line)"
        return HistoryFileError(line: line, reason: "a bracket is never closed; add the missing '\(closer)'\(place).")
    }

    /// Reads the element that follows a `#`.
    private mutating func dispatch(depth: Int) throws(HistoryFileError) -> Datum {
        if scanner.take("{") { return .set(try elements(until: "}", depth: depth)) }
        if scanner.take("#") { return .number("##" + (try name("Inf, -Inf or NaN"))) }
        if scanner.take("'") { return .tagged("var", .symbol(try name("a name"))) }
        if scanner.take("\"") { return .tagged("regex", .string(try pattern())) }
        if scanner.take(":") { return try namespacedMap(depth: depth) }
        guard scanner.current?.isLetter == true else { throw scanner.unexpected("a tag or '{' after '#'") }
        return .tagged(try name("a tag"), try element(depth: depth + 1))
    }

    private mutating func namespacedMap(depth: Int) throws(HistoryFileError) -> Datum {
        let namespace = try name("a namespace")
        scanner.skip(while: \.isSpace)
        guard scanner.take("{") else { throw scanner.unexpected("'{' after a namespace") }
        // Every key gets a copy of the namespace, so a long one would make memory grow quadratically.
        guard namespace.utf8.count <= 255 else { throw scanner.error("a namespace exceeds 255 bytes; shorten it.") }
        return .map(
            try entries(depth: depth).map { key, value in
                guard case .keyword(let name) = key, !name.utf8.contains(.ascii("/")) else { return (key, value) }
                return (.keyword("\(namespace)/\(name)"), value)
            })
    }

    // MARK: - Scalars

    private mutating func token() -> Range<Int> {
        scanner.skip { byte in
            switch byte {
            case 0...0x20, .ascii(","), .ascii(";"), .ascii("\""), .ascii("\\"): false
            case .ascii("("), .ascii(")"), .ascii("["), .ascii("]"), .ascii("{"), .ascii("}"): false
            default: true
            }
        }
    }

    private mutating func name(_ expected: String) throws(HistoryFileError) -> String {
        let range = token()
        guard !range.isEmpty else { throw scanner.unexpected(expected) }
        try scanner.checkLimits(depth: 0)
        return try scanner.text(range)
    }

    /// A regular expression, whose backslashes are not string escapes.
    private mutating func pattern() throws(HistoryFileError) -> String {
        var isEscaped = false
        let range = scanner.skip { byte in
            defer { isEscaped = !isEscaped && byte == .ascii("\\") }
            return isEscaped || byte != .ascii("\"")
        }
        guard scanner.take("\"") else { throw scanner.unexpected("the closing quote of a regular expression") }
        return try scanner.text(range)
    }

    private mutating func character() throws(HistoryFileError) -> Datum {
        guard scanner.current?.isSpace == false else { throw scanner.unexpected("a character after the backslash") }
        let start = scanner.position
        scanner.advance()
        let name = try scanner.text(start..<token().upperBound)
        if name.unicodeScalars.count == 1 { return .character(name.unicodeScalars.first!) }
        if let scalar = Self.namedCharacters[name] { return .character(scalar) }
        if name.utf8.count == 5, name.first == "u", name.dropFirst().allSatisfy(\.isHexDigit),
            let scalar = UInt16(name.dropFirst(), radix: 16).flatMap({ Unicode.Scalar($0) })
        {
            return .character(scalar)
        }
        throw scanner.error("\(quoted("\\" + name)) is not a character; put text in double quotes.")
    }

    private static let namedCharacters: [String: Unicode.Scalar] = [
        "newline": "\n", "return": "\r", "space": " ", "tab": "\t", "backspace": "\u{8}", "formfeed": "\u{c}",
    ]

    private mutating func number() throws(HistoryFileError) -> Datum {
        let range = token()
        if let value = scanner.smallInteger(range) { return .integer(value) }
        try scanner.checkNumberLength(range)
        let bytes = scanner.bytes[range]
        let sign = bytes.first == .ascii("-") ? "-" : ""
        let unsigned = bytes.first?.isDigit == true ? bytes : bytes.dropFirst()
        func text(_ bytes: ArraySlice<UInt8>) -> String { String(decoding: bytes, as: UTF8.self) }

        let digits = unsigned.last == .ascii("N") ? unsigned.dropLast() : unsigned
        if digits.allSatisfy(\.isDigit) {
            if let value = Int(sign + text(digits)) { return .integer(value) }
            return .number(sign + text(digits.drop { $0 == .ascii("0") }))
        }
        if let decimal = DecimalNumber(bytes.last == .ascii("M") ? bytes.dropLast() : bytes) {
            return .number(decimal.text)
        }
        if unsigned.starts(with: "0x".utf8), let value = Int(sign + text(unsigned.dropFirst(2)), radix: 16) {
            return .integer(value)
        }
        let parts = unsigned.split(separator: .ascii("/"), omittingEmptySubsequences: false)
        if parts.count == 2, parts.allSatisfy({ !$0.isEmpty && $0.allSatisfy(\.isDigit) }) {
            return .number(sign + text(unsigned))
        }
        throw scanner.error("\(quoted(text(bytes))) is not a number; correct it, or put it in double quotes.")
    }
}
