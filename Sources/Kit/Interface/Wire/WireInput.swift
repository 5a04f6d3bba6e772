import Synchronization

/// The bytes to decode, shared by the containers of one decoder, and how far they have been read.
///
/// As in ``WireOutput``, exclusivity checks are disabled, because no property access spans a call to outside code.
final class WireInput: @unchecked Sendable {
    // @unchecked: it has a single user between `take` and `giveBack`.

    /// The pool of unused inputs. None is ever freed, because its cached containers retain it. The pool grows to the
    /// peak number in use.
    private static let idle = Mutex<[WireInput]>([])
    private static var noBytes: WireScanner { WireScanner(bytes: UnsafeBufferPointer(start: nil, count: 0)) }

    @exclusivity(unchecked) private(set) var scanner = noBytes
    /// The current nesting depth.
    @exclusivity(unchecked) private var depth = 0
    /// The tag offset of the most recently read container, and the offset of its next field or element.
    @exclusivity(unchecked) private var container = -1
    @exclusivity(unchecked) private var cursor = 0
    /// The start and end offsets of the most recently completed value.
    @exclusivity(unchecked) private var completed = -1
    @exclusivity(unchecked) private var completedEnd = 0

    /// The tag offset of the container that was most recently read as a dictionary with string-like keys.
    @exclusivity(unchecked) var dictionary = -1
    /// Whether the decoded value contains a class instance.
    @exclusivity(unchecked) private(set) var hasObjects = false
    @exclusivity(unchecked) var containers = FieldsDecoders()
    @exclusivity(unchecked) var messages = KnownMessages()

    private init() {}

    /// Takes an input from the pool. The caller has exclusive use of it until `giveBack()`.
    static func take() -> WireInput { idle.withLock { $0.popLast() } ?? WireInput() }

    /// Returns the input to the pool.
    func giveBack() { Self.idle.withLock { $0.append(self) } }

    /// Decodes bytes that hold exactly one value.
    func decode<T: Decodable>(_ type: T.Type, from bytes: [UInt8]) throws -> T {
        try bytes.withUnsafeBufferPointer { buffer in
            scanner = WireScanner(bytes: buffer)
            // A decoder that escapes this call must see empty input instead of a dangling pointer.
            defer { scanner = Self.noBytes }
            container = -1
            completed = -1
            dictionary = -1
            hasObjects = false
            var position = 0
            let value = try decode(type, at: &position)
            guard position == buffer.count else {
                throw corrupted("the end of the input", at: position, found: "\(buffer.count - position) more")
            }
            return value
        }
    }

    /// Notes that the container whose tag is at `start` has been read up to `position`.
    @inline(__always)
    func read(_ start: Int, upTo position: Int) {
        container = start
        cursor = position
    }
}

// MARK: - Values

extension WireInput {
    /// Decodes a value and advances `position` past it. Common types have fast paths; others use their `init(from:)`.
    func decode<T: Decodable>(_ type: T.Type, at position: inout Int) throws -> T {
        if T.self == Int.self {
            return unsafeBitCast(try integer(Int.self, at: &position), to: T.self)
        }
        if T.self == UInt64.self { return unsafeBitCast(try uint64(at: &position), to: T.self) }
        if T.self == String.self {
            return unsafeBitCast(try string(at: &position), to: T.self)
        }
        let tag = try tag(at: position)
        if tag == Tag.block {
            if T.self == [UInt8].self { return unsafeBitCast(Array(try block(at: &position)), to: T.self) }
            if isData(type) { return data(try block(at: &position), as: type) }
        }
        if tag == Tag.map {
            if T.self == [String: String].self,
                let values = try dictionary(at: &position, { $0 }, { try string(at: &$0) })
            {
                return unsafeBitCast(values, to: T.self)
            }
            if T.self == [Int: [String]].self,
                let values = try dictionary(at: &position, Int.init, { try elements(at: &$0) { try string(at: &$0) } })
            {
                return unsafeBitCast(values, to: T.self)
            }
        }
        if tag == Tag.elements {
            if T.self == [Int].self {
                return unsafeBitCast(try elements(at: &position) { try integer(Int.self, at: &$0) }, to: T.self)
            }
            if T.self == [String].self {
                return unsafeBitCast(try elements(at: &position) { try string(at: &$0) }, to: T.self)
            }
        }
        return try decodeNested(type, tag, at: &position)
    }

    /// Decodes an array of scalars, as its own `init(from:)` would, and many times as fast.
    private func elements<Element>(
        at position: inout Int, _ element: (inout Int) throws -> Element
    ) throws -> [Element] {
        try requireDepth(at: position)
        let first = try tag(at: position)
        guard first == Tag.elements else {
            throw mismatch([Element].self, Tag.name(of: Tag.elements), first, at: position)
        }
        var elements: [Element] = []
        elements.reserveCapacity(8)
        var next = position + 1
        while try tag(at: next) != Tag.end { elements.append(try element(&next)) }
        position = next + 1
        return elements
    }

    /// A fast path for dictionaries such as a key/value store or a configuration's groups. `Dictionary.init(from:)` is
    /// several times slower, because it lists all keys and then searches for each value.
    /// - Returns: nil, without advancing, if a key is invalid or duplicated. The general path then reports the error.
    private func dictionary<Key, Value>(
        at position: inout Int, _ key: (String) -> Key?, _ value: (inout Int) throws -> Value
    ) throws -> [Key: Value]? {
        try requireDepth(at: position)
        depth += 1
        defer { depth -= 1 }
        var dictionary: [Key: Value] = [:]
        var next = position + 1
        while try tag(at: next) != Tag.end {
            guard let key = key(try string(at: &next)) else { return nil }
            guard dictionary.updateValue(try value(&next), forKey: key) == nil else { return nil }
        }
        position = next + 1
        return dictionary
    }

    /// Throws if a container at this position would exceed the nesting limit.
    @inline(__always)
    private func requireDepth(at position: Int) throws {
        guard depth < WireLimit.depth else {
            throw corrupted("at most \(WireLimit.depth) levels of nesting", at: position, found: "more")
        }
    }

    private func decodeNested<T: Decodable>(_ type: T.Type, _ tag: UInt8, at position: inout Int) throws -> T {
        let start = position
        try requireDepth(at: start)
        depth += 1
        defer { depth -= 1 }
        if type is AnyClass { hasObjects = true }
        let isSome = tag == Tag.some && type is any OptionalValue.Type
        let value = try T(from: ValueDecoder(input: self, position: isSome ? start + 1 : start, isSome: isSome))
        position = try end(ofValueAt: start)
        if tag == Tag.elements || dictionary == start, type is any Unordered.Type {
            try requireDistinct(value, at: start)
        }
        return value
    }

    /// Throws if a set or dictionary has fewer elements than were encoded, because the standard library silently merges
    /// duplicates.
    private func requireDistinct<T>(_ value: T, at start: Int) throws {
        guard let value = value as? any Unordered else { return }
        let expected = try count(ofContainerAt: start) / type(of: value).valuesPerElement
        guard value.count == expected else {
            throw corrupted("\(expected) different elements for \(T.self)", at: start, found: "\(value.count)")
        }
    }

    /// The end offset of the decoded value at `start`. The scan resumes from the cursor if possible.
    private func end(ofValueAt start: Int) throws -> Int {
        if completed == start { return completedEnd }
        let isOpen = container == start
        do {
            completedEnd = try isOpen ? scanner.end(ofContainerFrom: cursor) : scanner.end(ofValueAt: start)
        } catch {
            throw corrupted(error)
        }
        completed = start
        return completedEnd
    }

    /// The end offset of the undecoded value at `start`. The result is cached, because an enum case is skipped twice:
    /// to check that no other case follows, and to decode its payload.
    func skip(_ start: Int) throws -> Int {
        if completed == start { return completedEnd }
        do { completedEnd = try scanner.end(ofValueAt: start) } catch { throw corrupted(error) }
        completed = start
        return completedEnd
    }

    func count(ofContainerAt start: Int) throws -> Int {
        do { return try scanner.count(ofContainerAt: start) } catch { throw corrupted(error) }
    }

    @inline(__always)
    func tag(at position: Int) throws -> UInt8 {
        do { return try scanner.byte(at: position) } catch { throw corrupted(error) }
    }

    @inline(__always)
    func contents(of tag: UInt8, at position: Int) throws -> Range<Int>? {
        do { return try scanner.contents(of: tag, at: position) } catch { throw corrupted(error) }
    }
}

// MARK: - Scalars

extension WireInput {
    // Other files cannot specialise the generic function, so the common types have their own.
    func int(at position: inout Int) throws -> Int { try integer(Int.self, at: &position) }
    func uint64(at position: inout Int) throws -> UInt64 { try integer(UInt64.self, at: &position) }

    @inline(__always)
    func integer<I: FixedWidthInteger>(_ type: I.Type, at position: inout Int) throws -> I {
        let tag = try tag(at: position)
        if tag >= Tag.small {
            position += 1
            return I(truncatingIfNeeded: tag & 0x7F)
        }
        return try wideInteger(type, tag, at: &position)
    }

    @inline(__always)
    private func wideInteger<I: FixedWidthInteger>(_ type: I.Type, _ tag: UInt8, at position: inout Int) throws -> I {
        guard tag >= Tag.positive, tag < Tag.negative + 16 else { throw mismatch(type, tag, at: position) }
        let isNegative = tag >= Tag.negative
        let width = Int(tag & 0x0F) + 1
        try require(width, of: type, at: position)
        let positive =
            width <= 8
            ? I(exactly: magnitude(UInt64.self, of: width, at: position + 1))
            : I(exactly: magnitude(UInt128.self, of: width, at: position + 1))
        guard let positive, !isNegative || I.isSigned else { throw doesNotFit(type, isNegative, width, at: position) }
        position += 1 + width
        return isNegative ? ~positive : positive
    }

    /// Reads a little-endian number of `width` bytes. The caller has checked the bounds.
    @inline(__always)
    private func magnitude<M: FixedWidthInteger>(_ type: M.Type, of width: Int, at position: Int) -> M {
        var magnitude: M = 0
        for index in (0..<width).reversed() {
            magnitude = magnitude << 8 | M(truncatingIfNeeded: scanner.bytes[position + index])
        }
        return magnitude
    }

    @_optimize(none)
    private func doesNotFit(_ type: Any.Type, _ isNegative: Bool, _ width: Int, at position: Int) -> DecodingError {
        let magnitude = magnitude(UInt128.self, of: width, at: position + 1)
        return corrupted(
            "a number that fits \(type)", at: position, found: isNegative ? "-\(magnitude) - 1" : "\(magnitude)")
    }

    func bool(at position: inout Int) throws -> Bool {
        let tag = try tag(at: position)
        guard tag == Tag.yes || tag == Tag.no else { throw mismatch(Bool.self, tag, at: position) }
        position += 1
        return tag == Tag.yes
    }

    func double(at position: inout Int) throws -> Double {
        Double(bitPattern: try pattern(UInt64.self, Tag.double, of: Double.self, at: &position))
    }

    func float(at position: inout Int) throws -> Float {
        Float(bitPattern: try pattern(UInt32.self, Tag.float, of: Float.self, at: &position))
    }

    private func pattern<Bits: FixedWidthInteger, T>(
        _ bits: Bits.Type, _ expected: UInt8, of type: T.Type, at position: inout Int
    ) throws -> Bits {
        let tag = try tag(at: position)
        guard tag == expected else { throw mismatch(type, tag, at: position) }
        let size = MemoryLayout<Bits>.size
        try require(size, of: type, at: position)
        let raw = UnsafeRawBufferPointer(scanner.bytes)
        defer { position += 1 + size }
        return Bits(littleEndian: raw.loadUnaligned(fromByteOffset: position + 1, as: bits))
    }

    func string(at position: inout Int) throws -> String {
        let tag = try tag(at: position)
        guard tag != Tag.block, let range = try contents(of: tag, at: position) else {
            throw mismatch(String.self, tag, at: position)
        }
        guard let string = scanner.text(in: range) else {
            throw corrupted("UTF-8 for String", at: position, found: "other bytes")
        }
        position = range.upperBound
        return string
    }

    private func block(at position: inout Int) throws -> UnsafeBufferPointer<UInt8> {
        guard let range = try contents(of: Tag.block, at: position) else { return scanner.bytes }
        position = range.upperBound
        return UnsafeBufferPointer(rebasing: scanner.bytes[range])
    }

    @inline(__always)
    private func require<T>(_ size: Int, of type: T.Type, at position: Int) throws {
        do {
            try scanner.require(UInt64(size), at: position + 1, for: "\(type)", from: position)
        } catch {
            throw corrupted(error)
        }
    }
}

// MARK: - Fields

extension WireInput {
    /// The offset of the value of a field, in the keyed container whose tag is at `start`; nil if there is none.
    ///
    /// The search starts at the cursor, because fields are usually read in the order in which they were encoded.
    func find(_ name: consuming String, in start: Int) throws -> Int? {
        let resume = container == start ? cursor : start + 1
        return try name.withUTF8 { name in
            if let value = try find(name, from: resume, to: nil) { return value }
            return try find(name, from: start + 1, to: resume)
        }
    }

    /// Searches the fields from offset `first` up to `last`, or to the end of the container if `last` is nil.
    @inline(__always)
    private func find(_ name: UnsafeBufferPointer<UInt8>, from first: Int, to last: Int?) throws -> Int? {
        var offset = first
        while offset != last {
            let tag = try tag(at: offset)
            if tag == Tag.end { return nil }
            guard tag != Tag.block, let key = try contents(of: tag, at: offset) else {
                throw corrupted("a key", at: offset, found: Tag.name(of: tag))
            }
            if isEqual(name, key) { return key.upperBound }
            offset = try skip(key.upperBound)
        }
        return nil
    }

    @inline(__always)
    private func isEqual(_ name: UnsafeBufferPointer<UInt8>, _ range: Range<Int>) -> Bool {
        guard name.count == range.count else { return false }
        for index in 0..<name.count where name[index] != scanner.bytes[range.lowerBound + index] { return false }
        return true
    }

    /// Visits the names of all fields. It stops at a malformed value, and decoding that field then reports the error.
    func forEachName(in start: Int, _ visit: (String) -> Void) {
        var offset = start + 1
        while let (name, value) = scanner.string(at: offset) {
            visit(name)
            guard let end = try? skip(value) else { break }
            offset = end
        }
    }
}
