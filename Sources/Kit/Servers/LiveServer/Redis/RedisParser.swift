import LiveSupport

/// Reads commands in the Redis protocol (RESP): arrays of bulk strings, or lines of words.
struct RedisParser {
    private var rest: ArraySlice<UInt8>

    /// Removes the first command from the input.
    /// - Parameter limit: how many bytes the command may take.
    /// - Returns: its words, which are none for an empty line; nil if it has not arrived in full.
    static func take(from input: inout ByteQueue, limit: Int) throws(ProtocolError) -> [[UInt8]]? {
        guard let (words, size) = try parse(input.bytes.prefix(limit)) else {
            guard input.count < limit else { throw ProtocolError("a command exceeds \(limit) bytes") }
            return nil
        }
        input.removeFirst(size)
        return words
    }

    private static func parse(_ bytes: ArraySlice<UInt8>) throws(ProtocolError) -> ([[UInt8]], Int)? {
        var parser = RedisParser(rest: bytes)
        let words = bytes.first == UInt8(ascii: "*") ? try parser.array() : try parser.inline()
        return words.map { ($0, bytes.count - parser.rest.count) }
    }

    private mutating func array() throws(ProtocolError) -> [[UInt8]]? {
        // Redis skips a null array, as it does an empty one.
        if rest.starts(with: "*-1\r\n".utf8) { return rest.take(5).map { _ in [] } }
        guard let count = try number(after: "*", limit: Limits.argumentCount, of: "words") else { return nil }
        var words: [[UInt8]] = []
        for _ in 0..<count {
            guard let length = try number(after: "$", limit: Limits.argumentSize, of: "bytes"),
                let word = rest.take(length), let end = rest.take(2)
            else { return nil }
            guard end.elementsEqual("\r\n".utf8) else { throw ProtocolError("a string is longer than announced") }
            words.append(Array(word))
        }
        return words
    }

    /// Reads a line such as `$5`.
    private mutating func number(after mark: Unicode.Scalar, limit: Int, of unit: String) throws(ProtocolError) -> Int?
    {
        guard let line = try line(limit: 24) else { return nil }
        let digits = line.dropFirst().dropLast()
        guard line.first == UInt8(ascii: mark), line.last == UInt8(ascii: "\r"), (1...18).contains(digits.count),
            digits.allSatisfy({ (0x30...0x39).contains($0) })
        else { throw ProtocolError("expected '\(mark)' and a length") }
        let number = digits.reduce(0) { 10 * $0 + Int($1 - 0x30) }
        guard number <= limit else { throw ProtocolError("\(number) \(unit) exceed the limit of \(limit)") }
        return number
    }

    private mutating func inline() throws(ProtocolError) -> [[UInt8]]? {
        guard let line = try line(limit: Limits.unauthenticatedSize) else { return nil }
        let words = try InlineCommand.words(in: line)
        guard words.count <= Limits.argumentCount else {
            throw ProtocolError("\(words.count) words exceed the limit of \(Limits.argumentCount)")
        }
        return words
    }

    /// Reads up to a line feed, which is dropped.
    private mutating func line(limit: Int) throws(ProtocolError) -> ArraySlice<UInt8>? {
        guard let end = rest.prefix(limit).firstIndex(of: UInt8(ascii: "\n")) else {
            guard rest.count < limit else { throw ProtocolError("a line exceeds \(limit) bytes") }
            return nil
        }
        defer { rest = rest[(end + 1)...] }
        return rest[..<end]
    }
}
