import Foundation
import Wire

/// A value that stays in the encoding of `JSON.wire`. Most of what a program writes is only passed on, so its parts
/// are decoded when somebody asks for them.
package struct EncodedJSON: Sendable {
    /// Values share the bytes of the line that they came from.
    let storage: [UInt8]
    let range: Range<Int>

    var bytes: [UInt8] { range.count == storage.count ? storage : Array(storage[range]) }
    var isObject: Bool { storage[range.lowerBound] == Tag.fields }

    /// The value with its outermost level decoded.
    var unfolded: JSON {
        let isObject: Bool = isObject
        return read { reader in
            var (fields, values): ([JSON.Field], [JSON]) = ([], [])
            if isObject { fields.reserveCapacity(8) }
            reader.offset += 1
            while reader.tag != Tag.end {
                if isObject {
                    fields.append((String(decoding: reader.contents(), as: UTF8.self), reader.value(in: storage)))
                } else {
                    values.append(reader.value(in: storage))
                }
            }
            return isObject ? .object(fields) : .list(values)
        }
    }

    subscript(name: String) -> JSON? { read { $0.find(name) == nil ? nil : $0.value(in: storage) } }

    /// The bytes of an object without one of its fields.
    func bytes(without name: String) -> [UInt8] {
        read { reader in
            guard let start = reader.find(name) else { return bytes }
            reader.skip()
            var rest: [UInt8] = []
            rest.reserveCapacity(range.count)
            rest += UnsafeBufferPointer(rebasing: reader.bytes[range.lowerBound..<start])
            rest += UnsafeBufferPointer(rebasing: reader.bytes[reader.offset..<range.upperBound])
            return rest
        }
    }

    /// Converts the value to text in one pass.
    func write(to output: JSONText) {
        // The bytes that grow most are `false` with its comma, and an escaped character.
        withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 6 * range.count + 2) { buffer in
            var writer: TextWriter = TextWriter(end: buffer.baseAddress!)
            read { writer.add(valueOf: &$0) }
            output.append(json: buffer.baseAddress!, writer.end - buffer.baseAddress!)
        }
    }

    @inline(__always) fileprivate func read<Result>(_ body: (inout WireReader) -> Result) -> Result {
        storage.withUnsafeBufferPointer { bytes in
            var reader: WireReader = WireReader(bytes: bytes, offset: range.lowerBound)
            return body(&reader)
        }
    }
}

extension JSON {
    /// - Parameter wire: bytes that came from `wire`.
    package init(wire: [UInt8]) {
        let whole: EncodedJSON = EncodedJSON(storage: wire, range: wire.indices)
        self = whole.isObject || wire[0] == Tag.elements ? .encoded(whole) : whole.read { $0.scalar() }
    }

    /// An object with one more field at its start.
    /// - Parameter wire: the bytes of an object.
    init(_ first: Field, followedByFieldsOf wire: [UInt8]) {
        var bytes: [UInt8] = JSON.object([first]).wire
        if wire.first == Tag.fields { bytes.replaceSubrange((bytes.count - 1)..., with: wire.dropFirst()) }
        self.init(wire: bytes)
    }
}

/// Those of `Wire`, which JSONTests compares. Each use of a constant from another file would be a call.
private enum Tag {
    static let end: UInt8 = 0x00
    static let null: UInt8 = 0x01
    static let no: UInt8 = 0x02
    static let yes: UInt8 = 0x03
    static let double: UInt8 = 0x05
    static let fields: UInt8 = 0x06
    static let elements: UInt8 = 0x07
    static let block: UInt8 = 0x0b
    static let text: UInt8 = 0x0c
    static let positive: UInt8 = 0x10
    static let negative: UInt8 = 0x20
    static let shortText: UInt8 = 0x40
    static let small: UInt8 = 0x80
}

/// A position in bytes that `JSON.wire` has written.
private struct WireReader {
    let bytes: UnsafeBufferPointer<UInt8>
    var offset: Int

    @inline(__always) var tag: UInt8 {
        precondition(offset < bytes.count)
        return bytes[offset]
    }

    @inline(__always) var isAtInteger: Bool { tag >= Tag.small || tag >= Tag.positive && tag < Tag.shortText }
    @inline(__always) var isAtText: Bool { tag >= Tag.shortText && tag < Tag.small || tag == Tag.text }
    @inline(__always) var isAtContainer: Bool { tag == Tag.fields || tag == Tag.elements }

    @inline(__always) mutating func takeByte() -> UInt8 {
        defer { offset &+= 1 }
        return tag
    }

    /// Reads a string or a block.
    @inline(__always) mutating func contents() -> UnsafeBufferPointer<UInt8> {
        let tag: UInt8 = takeByte()
        var count: Int = tag >= Tag.shortText ? Int(tag &- Tag.shortText) : 0
        var (shift, hasMore): (Int, Bool) = (0, tag < Tag.shortText)
        while hasMore {
            let byte: UInt8 = takeByte()
            count |= Int(byte & 0x7f) &<< shift
            (shift, hasMore) = (shift &+ 7, byte >= 0x80)
        }
        precondition(count >= 0 && count <= bytes.count &- offset)
        defer { offset &+= count }
        return UnsafeBufferPointer(start: bytes.baseAddress.unsafelyUnwrapped + offset, count: count)
    }

    @inline(__always) mutating func integer() -> Int {
        let tag: UInt8 = takeByte()
        if tag >= Tag.small { return Int(tag &- Tag.small) }
        let bits: Int = Int(truncatingIfNeeded: bits(count: Int(tag & 15) + 1))
        return tag >= Tag.negative ? ~bits : bits
    }

    @inline(__always) private mutating func bits(count: Int) -> UInt64 {
        var bits: UInt64 = 0
        for index in 0..<count { bits |= UInt64(takeByte()) &<< UInt64(truncatingIfNeeded: 8 &* index) }
        return bits
    }

    mutating func scalar() -> JSON {
        if isAtInteger { return .integer(integer()) }
        if isAtText { return .text(String(decoding: contents(), as: UTF8.self)) }
        if tag == Tag.block { return .bytes(Array(contents())) }
        switch takeByte() {
        case Tag.double: return .fraction(Double(bitPattern: bits(count: 8)))
        case Tag.yes: return .flag(true)
        case Tag.no: return .flag(false)
        default: return .null
        }
    }

    /// - Parameter storage: the array that holds `bytes`.
    mutating func value(in storage: [UInt8]) -> JSON {
        guard isAtContainer else { return scalar() }
        let start: Int = offset
        skip()
        return .encoded(EncodedJSON(storage: storage, range: start..<offset))
    }

    mutating func skip() {
        var (reader, depth): (WireReader, Int) = (self, 0)
        repeat {
            if reader.isAtText || reader.tag == Tag.block {
                _ = reader.contents()
            } else if reader.isAtInteger {
                _ = reader.integer()
            } else {
                depth &+= reader.isAtContainer ? 1 : reader.tag == Tag.end ? -1 : 0
                reader.offset &+= reader.tag == Tag.double ? 9 : 1
            }
        } while depth > 0
        self = reader
    }

    /// Moves from the start of an object to the value of a field.
    /// - Returns: the offset of its key; nil if there is no such field.
    mutating func find(_ name: String) -> Int? {
        guard takeByte() == Tag.fields else { return nil }
        var name: String = name
        return name.withUTF8 { name in
            while tag != Tag.end {
                let start: Int = offset
                if case let key = contents(), key.count == name.count, key.elementsEqual(name) { return start }
                skip()
            }
            return nil
        }
    }
}

/// Writes JSON to memory that is known to be large enough. It leaves escapes and fractions to `JSON`.
private struct TextWriter {
    var end: UnsafeMutablePointer<UInt8>

    mutating func add(valueOf reader: inout WireReader) {
        if reader.isAtText { return add(text: reader.contents()) }
        if reader.isAtInteger { return add(integer: reader.integer()) }
        switch reader.tag {
        case Tag.block:
            add("\"")
            end += Base64.encode(reader.contents(), into: end)
            add("\"")
        case Tag.fields, Tag.elements:
            let isObject: Bool = reader.takeByte() == Tag.fields
            if isObject { add("{") } else { add("[") }
            while reader.tag != Tag.end {
                if isObject {
                    add(text: reader.contents())
                    add(":")
                }
                add(valueOf: &reader)
                if reader.tag != Tag.end { add(",") }
            }
            reader.offset += 1
            if isObject { add("}") } else { add("]") }
        case Tag.double: add(unusual: reader.scalar())
        default:
            let tag: UInt8 = reader.takeByte()
            if tag == Tag.yes { add("true") } else if tag == Tag.no { add("false") } else { add("null") }
        }
    }

    @inline(__always) private mutating func add(_ text: StaticString) {
        end.update(from: text.utf8Start, count: text.utf8CodeUnitCount)
        end += text.utf8CodeUnitCount
    }

    @inline(__always) private mutating func add(integer: Int) {
        if integer < 0 { add("-") }
        var (rest, digit): (UInt, UnsafeMutablePointer<UInt8>) = (integer.magnitude, end)
        repeat { (rest, digit) = (rest / 10, digit + 1) } while rest > 0
        (rest, end) = (integer.magnitude, digit)
        repeat {
            digit -= 1
            digit.pointee = UInt8(ascii: "0") | UInt8(truncatingIfNeeded: rest % 10)
            rest /= 10
        } while rest > 0
    }

    @inline(__always) private mutating func add(text: UnsafeBufferPointer<UInt8>) {
        var next: UnsafeMutablePointer<UInt8> = end + 1
        for byte in text {
            guard byte >= 0x20, byte != UInt8(ascii: "\""), byte != UInt8(ascii: "\\"), byte != UInt8(ascii: "<") else {
                return add(unusual: .text(String(decoding: text, as: UTF8.self)))
            }
            next.pointee = byte
            next += 1
        }
        add("\"")
        end = next
        add("\"")
    }

    private mutating func add(unusual value: JSON) {
        let text: JSONText = JSONText()
        value.write(to: text)
        end.update(from: text.bytes, count: text.count)
        end += text.count
    }
}
