/// Reads JSON (RFC 8259). Unlike Foundation's decoders, it keeps the order of fields and the digits of numbers, knows
/// the position of every value, and takes less time than the rest of a program's step.
@usableFromInline
package struct JSONParser<Syntax: Dialect> {
    @usableFromInline package var scanner: ByteScanner<Syntax>

    @inlinable
    package init(_ scanner: ByteScanner<Syntax>) { self.scanner = scanner }

    /// - Parameter name: the name of the field whose value this is, if any.
    @inlinable
    package mutating func value(depth: Int, named name: String = "") throws(Syntax.Failure) -> Syntax.Value {
        try scanner.checkLimits(depth: depth)
        if take("{") { return try object(depth: depth) }
        if scanner.take("[") { return try array(depth: depth) }
        if scanner.current == .ascii("\"") { return Syntax.string(try scanner.string(), named: name) }
        let range = scanner.skip { $0.isDigit || $0.isLetter || $0 == .ascii("-") || $0 == .ascii("+") || $0 == 0x2e }
        if let integer = scanner.smallInteger(range), let value = Syntax.integer(integer) { return value }
        guard !range.isEmpty else { throw scanner.unexpected("a value") }
        try scanner.checkNumberLength(range)
        switch try scanner.text(range) {
        case "null": return Syntax.null
        case "true": return Syntax.bool(true)
        case "false": return Syntax.bool(false)
        case let text:
            if let value = Int(text).map(Syntax.integer) ?? Syntax.number(text) { return value }
            throw Syntax.failure(Syntax.objection(toToken: text), line: scanner.line, offset: range.lowerBound)
        }
    }

    @inlinable
    mutating func object(depth: Int) throws(Syntax.Failure) -> Syntax.Value {
        var fields: [Syntax.Field] = []
        if take("}") { return Syntax.object(fields) }
        fields.reserveCapacity(8)
        repeat {
            scanner.skip { $0.isSpace }
            guard scanner.current == .ascii("\"") else { throw scanner.unexpected("a name in double quotes") }
            let name: String = try scanner.string()
            guard take(":") else { throw scanner.unexpected("':'") }
            fields.append(Syntax.field(name, try value(depth: depth + 1, named: name)))
        } while take(",")
        guard take("}") else { throw scanner.unexpected("',' or '}'") }
        return Syntax.object(fields)
    }

    @inlinable
    mutating func array(depth: Int) throws(Syntax.Failure) -> Syntax.Value {
        var elements: [Syntax.Value] = []
        if take("]") { return Syntax.array(elements) }
        repeat { elements.append(try value(depth: depth + 1)) } while take(",")
        guard take("]") else { throw scanner.unexpected("',' or ']'") }
        return Syntax.array(elements)
    }

    /// Skips whitespace, and then one character if it is next.
    @inlinable
    package mutating func take(_ character: Unicode.Scalar) -> Bool {
        scanner.skip { $0.isSpace }
        return scanner.take(character)
    }

    /// Skips whitespace, and returns whether nothing follows.
    @inlinable
    package mutating func isAtEnd() -> Bool {
        scanner.skip { $0.isSpace }
        return scanner.isAtEnd
    }
}
