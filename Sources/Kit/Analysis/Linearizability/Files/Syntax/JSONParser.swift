/// Reads JSON (RFC 8259). Unlike Foundation's decoders, it keeps numbers exact and knows the line of every object.
struct JSONParser {
    var scanner: ByteScanner

    init(_ scanner: ByteScanner) { self.scanner = scanner }

    /// Reads objects that follow one another, or that are the elements of one array, one at a time.
    mutating func forEachRecord(_ body: (Record) throws(HistoryFileError) -> Void) throws(HistoryFileError) {
        guard take("[") else {
            while !isAtEnd() { try body(try record()) }
            return
        }
        if !take("]") {
            repeat { try body(try record()) } while take(",")
            guard take("]") else { throw scanner.unexpected("',' or ']'") }
        }
        guard isAtEnd() else { throw scanner.unexpected("nothing after the array") }
    }

    private mutating func record() throws(HistoryFileError) -> Record {
        scanner.skip(while: \.isSpace)
        scanner.beginOperation()
        let line = scanner.line
        let object: Datum
        do throws(HistoryFileError) {
            guard scanner.current == .ascii("{") else { throw scanner.unexpected("'{'") }
            object = try value(depth: 0)
        } catch {
            // A truncated line is detected only on the next line, so report the line on which the object began.
            let place = error.line == line || isAtEnd() ? "" : "on line \(error.line), "
            throw HistoryFileError(line: line, reason: "this is not a complete JSON object: \(place)\(error.reason)")
        }
        return try Record(object, line: line)
    }

    mutating func value(depth: Int) throws(HistoryFileError) -> Datum {
        try scanner.checkLimits(depth: depth)
        if take("{") { return try object(depth: depth) }
        if scanner.take("[") { return try array(depth: depth) }
        if scanner.current == .ascii("\"") { return .string(try scanner.string()) }
        let range = scanner.skip { $0.isDigit || $0.isLetter || $0 == .ascii("-") || $0 == .ascii("+") || $0 == 0x2e }
        if let value = scanner.smallInteger(range) { return .integer(value) }
        guard !range.isEmpty else { throw scanner.unexpected("a value") }
        try scanner.checkNumberLength(range)
        switch try scanner.text(range) {
        case "null": return .null
        case "true": return .bool(true)
        case "false": return .bool(false)
        case let text:
            if let value = Int(text) { return .integer(value) }
            guard let decimal = DecimalNumber(scanner.bytes[range]) else {
                throw scanner.error("\(quoted(text)) is not a JSON value; put text in double quotes.")
            }
            // JSON has one kind of number: 1.0 is 1.
            return decimal.scaled(by: 0).map(Datum.integer) ?? .number(decimal.text)
        }
    }

    private mutating func object(depth: Int) throws(HistoryFileError) -> Datum {
        var entries: [(key: Datum, value: Datum)] = []
        if take("}") { return .map(entries) }
        entries.reserveCapacity(8)
        repeat {
            scanner.skip(while: \.isSpace)
            guard scanner.current == .ascii("\"") else { throw scanner.unexpected("a name in double quotes") }
            let name = try scanner.string()
            guard take(":") else { throw scanner.unexpected("':'") }
            entries.append((.string(name), try value(depth: depth + 1)))
        } while take(",")
        guard take("}") else { throw scanner.unexpected("',' or '}'") }
        return .map(entries)
    }

    private mutating func array(depth: Int) throws(HistoryFileError) -> Datum {
        var items: [Datum] = []
        if take("]") { return .sequence(items) }
        repeat { items.append(try value(depth: depth + 1)) } while take(",")
        guard take("]") else { throw scanner.unexpected("',' or ']'") }
        return .sequence(items)
    }

    /// Skips whitespace, and then one character if it is next.
    private mutating func take(_ character: Unicode.Scalar) -> Bool {
        scanner.skip(while: \.isSpace)
        return scanner.take(character)
    }

    private mutating func isAtEnd() -> Bool {
        scanner.skip(while: \.isSpace)
        return scanner.isAtEnd
    }
}
