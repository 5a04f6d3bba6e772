// A minimal untagged encoding for the pipe: values are read in the order in which they were written. Using
// `WireEncoder` here would about double the cost of a step.

extension [UInt8] {
    package mutating func put(_ number: UInt64) {
        var rest = number
        while rest >= 0x80 {
            append(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        append(UInt8(rest))
    }

    package mutating func put(_ number: Int) {
        // Zigzag encoding keeps small negative numbers short.
        put(UInt64(bitPattern: Int64(number << 1 ^ number >> 63)))
    }

    package mutating func put(_ flag: Bool) { append(flag ? 1 : 0) }

    package mutating func put(_ bytes: [UInt8]) {
        put(UInt64(bytes.count))
        append(contentsOf: bytes)
    }

    package mutating func put(_ text: String) { put(Array(text.utf8)) }

    package mutating func put<Value>(_ value: Value?, _ put: (inout [UInt8], Value) -> Void) {
        self.put(value != nil)
        if let value { put(&self, value) }
    }
}

/// Reads what `put` wrote. The bytes may come from submitted code, so every length is checked, and bad input throws.
package struct ByteReader {
    package struct Malformed: Error {
        package init() {}
    }

    private let bytes: [UInt8]
    private var offset: Int

    package init(_ bytes: [UInt8], from offset: Int = 0) {
        self.bytes = bytes
        self.offset = offset
    }

    package mutating func number() throws -> UInt64 {
        var number = UInt64(0)
        var shift = UInt64(0)
        while offset < bytes.count, shift < 64 {
            let byte = bytes[offset]
            offset += 1
            number |= UInt64(byte & 0x7f) << shift
            if byte < 0x80 { return number }
            shift += 7
        }
        throw Malformed()
    }

    package mutating func integer() throws -> Int {
        let number = try number()
        return Int(bitPattern: UInt(number >> 1)) ^ -Int(number & 1)
    }

    package mutating func flag() throws -> Bool { try number() != 0 }

    package mutating func block() throws -> [UInt8] {
        let count = try number()
        guard count <= UInt64(bytes.count - offset) else { throw Malformed() }
        defer { offset += Int(count) }
        return Array(bytes[offset..<offset + Int(count)])
    }

    package mutating func text() throws -> String { String(decoding: try block(), as: UTF8.self) }

    package mutating func optional<Value>(
        _ read: (inout ByteReader) throws -> Value
    ) throws -> Value? {
        try flag() ? try read(&self) : nil
    }
}
