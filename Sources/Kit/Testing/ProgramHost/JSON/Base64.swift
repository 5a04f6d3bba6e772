/// Base64 with padding. Foundation's would need a `Data` and a `String` for each command in each message.
enum Base64 {
    private static let digits: StaticString = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"
    private static let padding: UInt8 = UInt8(ascii: "=")
    /// The value of each byte as a digit, or a negative number.
    private static let values: [Int8] = (0...UInt8.max).map { byte in
        digits.withUTF8Buffer { Int8($0.firstIndex(of: byte) ?? -1) }
    }

    static func text(of bytes: [UInt8]) -> String {
        bytes.withUnsafeBufferPointer { bytes in
            String(unsafeUninitializedCapacity: bytes.count / 3 * 4 + 4) { encode(bytes, into: $0.baseAddress!) }
        }
    }

    /// Nil unless encoding the bytes gives the same text again, so that a program always gets back what it wrote.
    static func bytes(in text: String) -> [UInt8]? {
        var text: String = text
        return text.withUTF8 { text in
            guard let count = byteCount(of: text) else { return nil }
            var bytes: [UInt8] = Array(repeating: 0, count: count)
            return count == 0 || decode(text, into: &bytes) ? bytes : nil
        }
    }

    /// - Returns: the length of the text.
    static func encode(_ bytes: UnsafeBufferPointer<UInt8>, into start: UnsafeMutablePointer<UInt8>) -> Int {
        let digits: UnsafePointer<UInt8> = digits.utf8Start
        var (output, index): (UnsafeMutablePointer<UInt8>, Int) = (start, 0)
        @inline(__always) func put(_ first: UInt8, _ second: UInt8, _ third: UInt8) {
            let bits: Int = Int(first) << 16 | Int(second) << 8 | Int(third)
            (output[0], output[1]) = (digits[bits >> 18], digits[bits >> 12 & 63])
            (output[2], output[3]) = (digits[bits >> 6 & 63], digits[bits & 63])
            output += 4
        }
        while index &+ 3 <= bytes.count {
            put(bytes[index], bytes[index &+ 1], bytes[index &+ 2])
            index &+= 3
        }
        if case let rest = bytes.count - index, rest > 0 {
            put(bytes[index], rest == 2 ? bytes[index + 1] : 0, 0)
            (output - (3 - rest)).update(repeating: padding, count: 3 - rest)
        }
        return output - start
    }

    /// How many bytes the text holds if it is valid; nil if its length rules that out.
    static func byteCount(of text: UnsafeBufferPointer<UInt8>) -> Int? {
        guard text.count.isMultiple(of: 4) else { return nil }
        return text.count / 4 * 3 - (text.last != padding ? 0 : text[text.count - 2] == padding ? 2 : 1)
    }

    /// Writes `byteCount(of: text)` bytes.
    /// - Returns: whether they are valid, as for `bytes(in:)`.
    static func decode(_ text: UnsafeBufferPointer<UInt8>, into output: UnsafeMutablePointer<UInt8>) -> Bool {
        guard let count = byteCount(of: text) else { return false }
        return values.withUnsafeBufferPointer { values in
            @inline(__always) func digit(_ index: Int) -> Int { Int(values[Int(text[index])]) }
            var (read, written): (Int, Int) = (0, 0)
            while written &+ 3 <= count {
                let high: Int = digit(read) << 18 | digit(read &+ 1) << 12
                let bits: Int = high | digit(read &+ 2) << 6 | digit(read &+ 3)
                guard bits >= 0 else { return false }
                output[written] = UInt8(truncatingIfNeeded: bits >> 16)
                output[written &+ 1] = UInt8(truncatingIfNeeded: bits >> 8)
                output[written &+ 2] = UInt8(truncatingIfNeeded: bits)
                (read, written) = (read &+ 4, written &+ 3)
            }
            guard written < count else { return true }
            let hasTwo: Bool = written + 2 == count
            let bits: Int = digit(read) << 18 | digit(read + 1) << 12 | (hasTwo ? digit(read + 2) << 6 : 0)
            output[written] = UInt8(truncatingIfNeeded: bits >> 16)
            if hasTwo { output[written + 1] = UInt8(truncatingIfNeeded: bits >> 8) }
            return bits >= 0 && bits & (hasTwo ? 0xff : 0xffff) == 0
        }
    }
}
