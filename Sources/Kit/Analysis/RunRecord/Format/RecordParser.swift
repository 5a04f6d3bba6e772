/// A JSON parser that preserves the order of fields, because reports display them in that order.
package struct RecordParser {
    // Failure reports read records in debug builds, where a pointer is much faster than an array.
    private let bytes: UnsafePointer<UInt8>
    private let count: Int
    private var offset: Int = 0

    /// - Returns: the value; nil if the bytes are not valid JSON.
    package static func value(of bytes: ArraySlice<UInt8>) -> RecordValue? {
        bytes.withUnsafeBufferPointer { buffer in
            guard let start = buffer.baseAddress else { return nil }
            var parser = RecordParser(bytes: start, count: buffer.count)
            guard let value = parser.value(depth: 0) else { return nil }
            parser.skipSpace()
            return parser.offset == parser.count ? value : nil
        }
    }

    private init(bytes: UnsafePointer<UInt8>, count: Int) {
        self.bytes = bytes
        self.count = count
    }

    private var next: UInt8? { offset < count ? bytes[offset] : nil }

    private func text(from start: Int, to end: Int) -> String {
        String(decoding: UnsafeBufferPointer(start: bytes + start, count: end - start), as: UTF8.self)
    }

    private mutating func skipSpace() {
        while offset < count, case let byte = bytes[offset],
            byte == 0x20 || byte == 0x09 || byte == 0x0a || byte == 0x0d
        { offset += 1 }
    }

    private mutating func take(_ character: Unicode.Scalar) -> Bool {
        skipSpace()
        guard offset < count, bytes[offset] == UInt8(ascii: character) else { return false }
        offset += 1
        return true
    }

    private mutating func value(depth: Int) -> RecordValue? {
        skipSpace()
        guard depth < 100, let byte = next else { return nil }
        switch byte {
        case UInt8(ascii: "{"): return fields(depth: depth)
        case UInt8(ascii: "["): return list(depth: depth)
        case UInt8(ascii: "\""): return string().map(RecordValue.text)
        default: return word()
        }
    }

    private mutating func fields(depth: Int) -> RecordValue? {
        offset += 1
        var fields: [(String, RecordValue)] = []
        if take("}") { return .fields([]) }
        repeat {
            skipSpace()
            guard let name = string(), take(":"), let value = value(depth: depth + 1) else { return nil }
            fields.append((name, value))
        } while take(",")
        return take("}") ? .fields(fields) : nil
    }

    private mutating func list(depth: Int) -> RecordValue? {
        offset += 1
        var values: [RecordValue] = []
        if take("]") { return .list([]) }
        repeat {
            guard let value = value(depth: depth + 1) else { return nil }
            values.append(value)
        } while take(",")
        return take("]") ? .list(values) : nil
    }

    /// A number, or a word such as `true`.
    private mutating func word() -> RecordValue? {
        let start = offset
        // Most words are small numbers, which need no string.
        var number: Int = 0
        while offset < count, offset - start < 18, bytes[offset] >= 0x30, bytes[offset] <= 0x39 {
            number = number * 10 + Int(bytes[offset] - 0x30)
            offset += 1
        }
        if offset > start, offset < count, bytes[offset] == 0x2c || bytes[offset] == 0x7d { return .number(number) }
        // The token ends at a space, a comma or a closing bracket.
        while let byte = next, byte > 0x20, byte != 0x2c, byte != 0x5d, byte != 0x7d { offset += 1 }
        let text = text(from: start, to: offset)
        switch text {
        case "null": return RecordValue.none
        case "true": return .flag(true)
        case "false": return .flag(false)
        default:
            if let number = Int(text) { return .number(number) }
            // Floating-point numbers in a solution's messages are only displayed, so keep them as text.
            return Double(text) == nil ? nil : .text(text)
        }
    }

    private mutating func string() -> String? {
        guard take("\"") else { return nil }
        let start = offset
        let quote = UInt8(ascii: "\"")
        let backslash = UInt8(ascii: "\\")
        while offset < count, bytes[offset] != quote, bytes[offset] != backslash { offset += 1 }
        if take("\"") { return text(from: start, to: offset - 1) }
        var text = Array(UnsafeBufferPointer(start: bytes + start, count: offset - start))
        while let byte = next {
            offset += 1
            if byte == UInt8(ascii: "\"") { return String(decoding: text, as: UTF8.self) }
            guard byte == UInt8(ascii: "\\") else {
                text.append(byte)
                continue
            }
            guard let scalar = escaped() else { return nil }
            text += Array(String(scalar).utf8)
        }
        return nil
    }

    private mutating func escaped() -> Unicode.Scalar? {
        guard let byte = next else { return nil }
        offset += 1
        switch byte {
        case UInt8(ascii: "n"): return "\n"
        case UInt8(ascii: "t"): return "\t"
        case UInt8(ascii: "r"): return "\r"
        case UInt8(ascii: "b"): return "\u{8}"
        case UInt8(ascii: "f"): return "\u{c}"
        case UInt8(ascii: "u"):
            guard offset + 4 <= count else { return nil }
            defer { offset += 4 }
            let digits = text(from: offset, to: offset + 4)
            return UInt32(digits, radix: 16).flatMap(Unicode.Scalar.init)
        case UInt8(ascii: "\""), UInt8(ascii: "\\"), UInt8(ascii: "/"): return Unicode.Scalar(byte)
        default: return nil
        }
    }
}
