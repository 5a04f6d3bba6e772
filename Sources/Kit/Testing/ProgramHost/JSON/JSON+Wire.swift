import Wire

// The network and the disk hold the kit's own encoding, so that limits on bytes mean the same in every language, and
// reports can read the fields.
extension JSON {
    package var wire: [UInt8] {
        var output: [UInt8] = []
        output.reserveCapacity(128)
        encode(into: &output)
        return output
    }

    /// - Parameter wire: bytes that came from `wire`.
    package init(wire: [UInt8]) {
        var offset: Int = 0
        self = Self.decode(wire, at: &offset)
    }

    private func encode(into output: inout [UInt8]) {
        switch self {
        case .null: output.append(Tag.null)
        case .flag(let flag): output.append(flag ? Tag.yes : Tag.no)
        case .integer(let number) where (0..<128).contains(number): output.append(Tag.small + UInt8(number))
        case .integer(let number):
            let bits: UInt64 = UInt64(number < 0 ? ~number : number)
            let count: Int = max(1, 8 - bits.leadingZeroBitCount / 8)
            output.append((number < 0 ? Tag.negative : Tag.positive) + UInt8(count - 1))
            Self.encode(bits, count: count, into: &output)
        case .fraction(let number):
            output.append(Tag.double)
            Self.encode(number.bitPattern, count: 8, into: &output)
        case .text(let text) where text.utf8.count <= WireLimit.shortText:
            output.append(Tag.shortText + UInt8(text.utf8.count))
            output += text.utf8
        case .text(let text): Self.encode(Array(text.utf8), as: Tag.text, into: &output)
        case .bytes(let bytes): Self.encode(bytes, as: Tag.block, into: &output)
        case .list(let values):
            output.append(Tag.elements)
            for value in values { value.encode(into: &output) }
            output.append(Tag.end)
        case .object(let fields):
            output.append(Tag.fields)
            for (name, value) in fields {
                JSON.text(name).encode(into: &output)
                value.encode(into: &output)
            }
            output.append(Tag.end)
        }
    }

    private static func encode(_ bits: UInt64, count: Int, into output: inout [UInt8]) {
        for index in 0..<count { output.append(UInt8(truncatingIfNeeded: bits >> (8 * index))) }
    }

    private static func encode(_ bytes: [UInt8], as tag: UInt8, into output: inout [UInt8]) {
        output.append(tag)
        var length: Int = bytes.count
        while length >= 0x80 {
            output.append(UInt8(truncatingIfNeeded: length) | 0x80)
            length >>= 7
        }
        output.append(UInt8(length))
        output += bytes
    }

    private static func decode(_ input: [UInt8], at offset: inout Int) -> JSON {
        func take(_ count: Int) -> ArraySlice<UInt8> {
            offset += count
            return input[offset - count..<offset]
        }
        func bits(_ count: Int) -> UInt64 { take(count).reversed().reduce(0) { $0 << 8 | UInt64($1) } }
        func block() -> ArraySlice<UInt8> {
            let count: Int = input[offset...].prefix { $0 >= 0x80 }.count + 1
            return take(take(count).reversed().reduce(0) { $0 << 7 | Int($1 & 0x7f) })
        }
        let tag: UInt8 = input[offset]
        offset += 1
        switch tag {
        case Tag.small...: return .integer(Int(tag - Tag.small))
        case Tag.shortText...: return .text(String(decoding: take(Int(tag - Tag.shortText)), as: UTF8.self))
        case Tag.negative...: return .integer(~Int(bits(Int(tag - Tag.negative) + 1)))
        case Tag.positive...: return .integer(Int(bits(Int(tag - Tag.positive) + 1)))
        case Tag.fields:
            var fields: [Field] = []
            while input[offset] != Tag.end {
                fields.append((decode(input, at: &offset).text ?? "", decode(input, at: &offset)))
            }
            offset += 1
            return .object(fields)
        case Tag.elements:
            var values: [JSON] = []
            while input[offset] != Tag.end { values.append(decode(input, at: &offset)) }
            offset += 1
            return .list(values)
        case Tag.block: return .bytes(Array(block()))
        case Tag.text: return .text(String(decoding: block(), as: UTF8.self))
        case Tag.double: return .fraction(Double(bitPattern: bits(8)))
        case Tag.yes, Tag.no: return .flag(tag == Tag.yes)
        default: return .null
        }
    }
}
