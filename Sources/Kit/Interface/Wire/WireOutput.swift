import Synchronization

/// The bytes written so far, shared by the containers of one encoder.
///
/// A container appends to the end as soon as it is given a value. That works as long as values are encoded one after
/// the other. Nested containers and superclass encoders may be filled while their parent goes on, so each of them
/// gets an output of its own, which is inserted into its parent's once the value they are part of is complete.
///
/// Exclusivity checks are disabled, because they would take a quarter of the time. No property access spans a call to
/// outside code.
final class WireOutput: @unchecked Sendable {
    // @unchecked: it has a single user between `take` and `giveBack`.

    /// The pool of unused outputs. None is ever freed, because its cached containers retain it. The pool grows to the
    /// peak number in use.
    private static let idle = Mutex<[WireOutput]>([])
    /// The maximum capacity that an output keeps while it is in the pool, in bytes.
    private static let idleCapacity = 1 << 16

    @exclusivity(unchecked) private var storage: UnsafeMutablePointer<UInt8>
    @exclusivity(unchecked) private var capacity: Int
    @exclusivity(unchecked) private(set) var count = 0
    /// Outputs to insert, in the order of their offsets.
    @exclusivity(unchecked) private var inserts: [(offset: Int, output: WireOutput)] = []
    /// The start offset of the container whose end tag was written most recently.
    @exclusivity(unchecked) private var closed = -1
    /// The current nesting depth.
    @exclusivity(unchecked) private var depth = 0
    @exclusivity(unchecked) private var parent: WireOutput?
    @exclusivity(unchecked) private var offsetInParent = 0
    /// An error from a method that cannot throw. It is thrown when the value is completed.
    @exclusivity(unchecked) private var failure: (any Error)?
    @exclusivity(unchecked) var containers = FieldsEncoders()
    /// The server incarnation whose cached elements may be reused; nil if the value may be mutable.
    @exclusivity(unchecked) private var owner: Int?
    @exclusivity(unchecked) private var elements = KnownElements()
    /// Whether the value is persistent state, which its owner saves repeatedly.
    @exclusivity(unchecked) private var isSaved = false
    @exclusivity(unchecked) private var savedArrays = SavedArrays()
    /// The long arrays whose elements were left out. Nil if there may be none, or if their bytes have since been moved.
    @exclusivity(unchecked) var gaps: [SharedEncoding.Gap]?

    private init() {
        capacity = 256
        storage = .allocate(capacity: capacity)
    }

    /// Takes an empty output from the pool. The caller has exclusive use of it until `giveBack()`.
    /// - Parameters:
    ///   - owner: the server incarnation that owns the value; nil if the value may be mutable.
    ///   - isSaved: whether the value is the owner's persistent state.
    static func take(owner: Int? = nil, isSaved: Bool = false) -> WireOutput {
        var output = idle.withLock { $0.popLast() } ?? WireOutput()
        // An escaped encoder may have written to a pooled output. Discard it, so that it cannot corrupt this value.
        while !output.isEmpty { output = idle.withLock { $0.popLast() } ?? WireOutput() }
        output.owner = owner
        output.isSaved = isSaved
        return output
    }

    /// Returns this output and its nested outputs to the pool. Their encoders must not be used afterwards.
    func giveBack() {
        for (_, output) in inserts { output.giveBack() }
        inserts.removeAll(keepingCapacity: true)
        count = 0
        closed = -1
        depth = 0
        parent = nil
        offsetInParent = 0
        failure = nil
        gaps = nil
        if capacity > Self.idleCapacity { resize(to: Self.idleCapacity) }
        WireOutput.idle.withLock { $0.append(self) }
    }

    private var isEmpty: Bool { count == 0 && inserts.isEmpty && failure == nil }

    var bytes: UnsafeBufferPointer<UInt8> {
        UnsafeBufferPointer(start: storage, count: count)
    }

    /// The path to the value that comes next.
    var codingPath: [WireKey] {
        var path = scanner.path(to: count)
        var output = self
        while let parent = output.parent {
            path = parent.scanner.path(to: output.offsetInParent) + path
            output = parent
        }
        return path
    }

    private var scanner: WireScanner {
        WireScanner(bytes: bytes)
    }
}

// MARK: - Values

extension WireOutput {
    /// Appends a value. Common types have fast paths; others use their `encode(to:)`.
    func encode<T: Encodable>(_ value: T) throws {
        if T.self == [UInt8].self {
            unsafeBitCast(value, to: [UInt8].self).withUnsafeBytes(append(block:))
        } else if T.self == Int.self {
            append(unsafeBitCast(value, to: Int.self))
        } else if T.self == String.self {
            append(unsafeBitCast(value, to: String.self))
        } else if T.self == UInt64.self {
            append(unsafeBitCast(value, to: UInt64.self))
        } else if T.self == [Int].self {
            try append(elements: unsafeBitCast(value, to: [Int].self)) { append($0) }
        } else if T.self == [String].self {
            try append(elements: unsafeBitCast(value, to: [String].self)) { append($0) }
        } else if T.self == [String: String].self {
            try append(fields: unsafeBitCast(value, to: [String: String].self)) {
                $0
            } value: {
                append($0)
            }
        } else if T.self == [Int: [String]].self {
            try append(fields: unsafeBitCast(value, to: [Int: [String]].self)) {
                "\($0)"
            } value: { names in
                try append(elements: names) { append($0) }
            }
        } else if !appendIfData(value) {
            // The size rules out most other types, and is much cheaper to test than the conformance.
            if isSaved, MemoryLayout<T>.size == MemoryLayout<[Int]>.size,
                let array = T.self as? any EncodableArray.Type,
                try array.appendIfLong(value, to: self)
            {
                return
            }
            try encodeNested(value)
        }
    }

    /// Appends an array as its own `encode(to:)` would, reusing the bytes of the prefix shared with the last save.
    /// - Returns: false, with nothing appended, if there is no owner, or the elements are objects, which may change.
    func append<Element: Encodable>(saved array: [Element]) throws -> Bool {
        guard let owner, depth < WireLimit.depth, !(Element.self is AnyClass) else { return false }
        let start: Int = count
        let saved: SavedArray<Element> = savedArrays.take(for: owner)
        let earlier: GrowingBytes = saved.buffer
        let known = saved.keepPrefix(sharedWith: array)
        append(Tag.elements)
        // An element's own arrays are part of its cached bytes, so they leave no gaps.
        let outerGaps: [SharedEncoding.Gap]? = gaps.take()
        if outerGaps == nil { saved.buffer.bytes.withUnsafeBytes(append(raw:)) }
        depth += 1
        defer { depth -= 1 }
        for element in array[known...] {
            let elementStart = count
            try encode(element: element)
            saved.append(element, bytes: bytes[elementStart...])
        }
        if let outerGaps {
            count = start + 1
            let gap = SharedEncoding.Gap(
                offset: count, buffer: saved.buffer, count: saved.buffer.bytes.count, isReused: saved.buffer === earlier
            )
            gaps = outerGaps + [gap]
        }
        append(Tag.end)
        closed = start
        savedArrays.keep(saved, for: owner)
        return true
    }

    /// Appends an element of an unkeyed container.
    func encode<T: Encodable>(element: T) throws {
        guard let owner, let bits = KnownElements.bits(of: element) else { return try encode(element) }
        let type = ObjectIdentifier(T.self)
        if let bytes = elements.bytes(of: bits, as: type, owner) { return bytes.withUnsafeBytes(append(raw:)) }
        let start = count
        let outerGaps: [SharedEncoding.Gap]? = gaps.take()
        try encode(element)
        gaps = outerGaps
        if !(T.self is AnyClass) { elements.add(element, bits, as: type, owner, bytes: bytes[start...]) }
    }

    /// A fast path for arrays of scalars, such as a configuration of a thousand shards. It writes the same bytes as
    /// `Array.encode(to:)`, ten times faster.
    private func append<Element>(elements: [Element], _ append: (Element) -> Void) throws {
        guard depth < WireLimit.depth else { throw tooDeep }
        let start = count
        self.append(Tag.elements)
        for element in elements { append(element) }
        self.append(Tag.end)
        closed = start
    }

    /// Appends a dictionary as its own `encode(to:)` would, and several times as fast; see `WireInput.dictionary`.
    private func append<Key, Value>(
        fields: [Key: Value], name: (Key) -> String, value append: (Value) throws -> Void
    ) throws {
        guard depth < WireLimit.depth else { throw tooDeep }
        let start = count
        self.append(Tag.map)
        depth += 1
        defer { depth -= 1 }
        for (key, value) in fields {
            self.append(name(key))
            try append(value)
        }
        self.append(Tag.end)
        sortElements(at: start, by: 2)
        closed = start
    }

    private func encodeNested<T: Encodable>(_ value: T) throws {
        guard depth < WireLimit.depth else { throw tooDeep }
        let start = count
        let firstInsert = inserts.count
        depth += 1
        defer { depth -= 1 }
        try value.encode(to: ValueEncoder(in: self))
        try close(at: start, firstInsert: firstInsert)
        let tag = storage[start]
        if tag == Tag.elements, count > start + 2 {
            if let type = T.self as? any Unordered.Type { sortElements(at: start, by: type.valuesPerElement) }
        } else if tag == Tag.null || tag == Tag.some {
            // `.some(nil)` must not be read back as nil.
            if let optional = value as? any OptionalValue, !optional.isNil { insert(Tag.some, at: start) }
        }
    }

    /// Appends a value for `encodeIfPresent`, and tags it if it would otherwise be decoded as absent.
    func encodePresent<T: Encodable>(_ value: T) throws {
        let start = count
        try encode(value)
        if storage[start] == Tag.null { insert(Tag.present, at: start) }
    }

    /// Call it before the bytes from `start` on are moved or compared.
    private func willRearrange(from start: Int) { if gaps?.last?.offset ?? -1 >= start { gaps = nil } }

    /// Opens a container for the value at `start`, or continues the one that is already open there.
    func open(_ tag: UInt8, at start: Int) {
        // An encoder that has outlived its `encode(to:)` can refer to an offset that no longer exists.
        guard start <= count else { return }
        if count == start {
            append(tag)
        } else if storage[start] != tag, !(Tag.isKeyed(storage[start]) && Tag.isKeyed(tag)) {
            fail("asked for \(Tag.name(of: tag)) after \(Tag.name(of: storage[start]))")
        }
    }

    /// Completes the value at `start`: every value takes at least one byte, and containers end with a tag.
    private func close(at start: Int, firstInsert: Int) throws {
        if let failure { throw failure }
        if count == start { append(Tag.fields) }
        guard closed != start, Tag.opensContainer(storage[start]) else { return }
        if inserts.count > firstInsert { try insertOutputs(from: firstInsert) }
        append(Tag.end)
        if storage[start] == Tag.map { sortElements(at: start, by: 2) }
        closed = start
    }
}

// MARK: - Nested outputs

extension WireOutput {
    /// An output whose bytes will be inserted where this one ends now.
    func nested() -> WireOutput {
        guard depth < WireLimit.depth else {
            // Encoding will fail, so it does not matter where further bytes go.
            if failure == nil { failure = tooDeep }
            return self
        }
        let output = WireOutput.take(owner: owner)
        output.parent = self
        output.offsetInParent = count
        output.depth = depth + 1
        inserts.append((count, output))
        return output
    }

    private func insertOutputs(from first: Int) throws {
        let start = inserts[first].offset
        willRearrange(from: start)
        let tail = Array(bytes[start...])
        var copied = 0
        count = start
        for (offset, output) in inserts[first...] {
            append(tail[copied..<offset - start])
            copied = offset - start
            try output.close(at: 0, firstInsert: 0)
            append(output.bytes[...])
        }
        append(tail[copied...])
        for (_, output) in inserts[first...] { output.giveBack() }
        inserts.removeSubrange(first...)
    }
}

// MARK: - Canonical order

extension WireOutput {
    /// Sorts the complete container at `start` by the bytes of its elements, of `stride` values each.
    private func sortElements(at start: Int, by stride: Int) {
        willRearrange(from: start)
        let bytes = bytes
        let scanner = scanner
        var elements: [(prefix: UInt128, range: Range<Int>)] = []
        elements.reserveCapacity(16)
        var offset = start + 1
        while let end = end(ofElementAt: offset, stride: stride, scanner), end < count {
            elements.append((prefix(of: offset..<end), offset..<end))
            offset = end
        }
        guard elements.count > 1 else { return }
        elements.sort {
            $0.prefix != $1.prefix ? $0.prefix < $1.prefix : bytes[$0.range].lexicographicallyPrecedes(bytes[$1.range])
        }
        let unsorted = Array(bytes[start...])
        count = start + 1
        for (_, range) in elements { append(unsorted[range.lowerBound - start..<range.upperBound - start]) }
        append(Tag.end)
    }

    /// The first 16 bytes as a number, padded with zeros. It decides most comparisons without reading the buffer, in
    /// which the elements of a large store are far apart.
    private func prefix(of range: Range<Int>) -> UInt128 {
        var prefix: UInt128 = 0
        withUnsafeMutableBytes(of: &prefix) {
            $0.copyMemory(from: UnsafeRawBufferPointer(start: storage + range.lowerBound, count: min(16, range.count)))
        }
        return UInt128(bigEndian: prefix)
    }

    private func end(ofElementAt start: Int, stride: Int, _ scanner: WireScanner) -> Int? {
        var offset = start
        for _ in 0..<stride {
            guard let end = try? scanner.end(ofValueAt: offset) else { return nil }
            offset = end
        }
        return offset
    }
}

// MARK: - Errors

extension WireOutput {
    private var tooDeep: EncodingError {
        error("more than \(WireLimit.depth) levels of nesting", value: "…")
    }

    func fail(_ problem: String) {
        if failure == nil { failure = error(problem, value: "…") }
    }

    func error(_ problem: String, value: Any) -> EncodingError {
        let path = codingPath
        return .invalidValue(
            value, .init(codingPath: path, debugDescription: "\(problem) at \(path.text) (byte \(count))"))
    }
}

// MARK: - Bytes

extension WireOutput {
    /// Makes room for `extra` more bytes.
    @inline(__always)
    private func reserve(_ extra: Int) {
        if capacity - count < extra { resize(to: max(capacity * 2, count + extra)) }
    }

    @inline(never)
    private func resize(to newCapacity: Int) {
        let new = UnsafeMutablePointer<UInt8>.allocate(capacity: newCapacity)
        new.update(from: storage, count: count)
        storage.deallocate()
        storage = new
        capacity = newCapacity
    }

    @inline(__always)
    func append(_ byte: UInt8) {
        reserve(1)
        storage[count] = byte
        count += 1
    }

    private func append(_ slice: ArraySlice<UInt8>) {
        slice.withUnsafeBytes(append(raw:))
    }

    private func append(_ slice: Slice<UnsafeBufferPointer<UInt8>>) {
        append(
            raw: UnsafeRawBufferPointer(rebasing: UnsafeRawBufferPointer(slice.base)[slice.startIndex..<slice.endIndex])
        )
    }

    @inline(__always)
    private func append(raw bytes: UnsafeRawBufferPointer) {
        guard let source = bytes.baseAddress else { return }
        reserve(bytes.count)
        UnsafeMutableRawPointer(storage + count).copyMemory(from: source, byteCount: bytes.count)
        count += bytes.count
    }

    private func insert(_ byte: UInt8, at offset: Int) {
        append(byte)
        (storage + offset + 1).update(from: storage + offset, count: count - offset - 1)
        storage[offset] = byte
    }

    // Other files cannot specialise the generic function, so the common types have their own.
    func append(int value: Int) { append(value) }
    func append(uint64 value: UInt64) { append(value) }

    /// Appends an integer of any width in the shortest way.
    @inline(__always)
    func append<I: FixedWidthInteger>(_ value: I) {
        if value >= 0, value < 0x80 {
            append(Tag.small | UInt8(truncatingIfNeeded: value))
        } else if value < 0 {
            append(magnitude: ~value, tag: Tag.negative)
        } else {
            append(magnitude: value, tag: Tag.positive)
        }
    }

    @inline(__always)
    private func append<I: FixedWidthInteger>(magnitude: I, tag: UInt8) {
        let width = max(1, (I.bitWidth - magnitude.leadingZeroBitCount + 7) / 8)
        reserve(17)
        storage[count] = tag + UInt8(width - 1)
        UnsafeMutableRawPointer(storage + count + 1).storeBytes(of: magnitude.littleEndian, as: I.self)
        count += 1 + width
    }

    func append(_ value: Bool) {
        append(value ? Tag.yes : Tag.no)
    }

    func append(_ value: Float) {
        append(Tag.float)
        withUnsafeBytes(of: value.bitPattern.littleEndian, append(raw:))
    }

    func append(_ value: Double) {
        append(Tag.double)
        withUnsafeBytes(of: value.bitPattern.littleEndian, append(raw:))
    }

    @inline(__always)
    func append(_ value: consuming String) {
        value.withUTF8 { utf8 in
            if utf8.count <= WireLimit.shortText {
                append(Tag.shortText + UInt8(utf8.count))
            } else {
                append(Tag.text)
                append(length: utf8.count)
            }
            append(raw: UnsafeRawBufferPointer(utf8))
        }
    }

    func append(block: UnsafeRawBufferPointer) {
        append(Tag.block)
        append(length: block.count)
        append(raw: block)
    }

    private func append(length: Int) {
        var rest = length
        while rest >= 0x80 {
            append(UInt8(rest & 0x7F) | 0x80)
            rest >>= 7
        }
        append(UInt8(rest))
    }
}
