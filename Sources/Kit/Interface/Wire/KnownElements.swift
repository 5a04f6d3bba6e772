/// A cache of the encoded bytes of array elements.
///
/// A Raft server sends each log entry to every peer, perhaps repeatedly, and saves it again with each later entry.
/// Without the cache, encoding entries takes a third of a long run.
///
/// The key is the element's owner, type and raw bits, including pointers. The cache retains the element, so the memory
/// that it points to cannot be reused, and copy-on-write prevents changes to it. Elements must therefore be `Sendable`,
/// and contain no mutable objects.
struct KnownElements {
    /// The raw bits of an element, padded with zeros.
    typealias Bits = SIMD4<UInt64>

    private struct Element {
        var type = ObjectIdentifier(Never.self)
        var bits = Bits()
        var owner = 0
        /// Keeps alive the memory that `bits` points to.
        var value: Any?
        var bytes: [UInt8] = []
    }

    /// Indexed by a hash of the bits and the owner. On a collision, the newer element replaces the older.
    private var slots: [Element] = []

    /// The raw bits of a value; nil if it is too large to cache.
    @inline(__always)
    static func bits<T>(of value: T) -> Bits? {
        guard MemoryLayout<T>.size <= MemoryLayout<Bits>.size else { return nil }
        var bits = Bits()
        withUnsafeBytes(of: value) { value in
            withUnsafeMutableBytes(of: &bits) { $0.copyMemory(from: value) }
        }
        return bits
    }

    @inline(__always)
    private static func slot(of bits: Bits, _ owner: Int) -> Int {
        CacheSlots.place(of: Int(truncatingIfNeeded: bits.wrappedSum()) &+ owner)
    }

    /// The cached encoding of an element; nil on a cache miss.
    @inline(__always)
    func bytes(of bits: Bits, as type: ObjectIdentifier, _ owner: Int) -> [UInt8]? {
        guard !slots.isEmpty else { return nil }
        let slot = Self.slot(of: bits, owner)
        guard slots[slot].bits == bits, slots[slot].type == type, slots[slot].owner == owner else {
            return nil
        }
        return slots[slot].bytes
    }

    /// Caches an element, unless its encoding is large.
    mutating func add(
        _ value: Any, _ bits: Bits, as type: ObjectIdentifier, _ owner: Int, bytes: Slice<UnsafeBufferPointer<UInt8>>
    ) {
        guard bytes.count <= 256 else { return }
        if slots.isEmpty { slots = Array(repeating: Element(), count: CacheSlots.count) }
        slots[Self.slot(of: bits, owner)] = Element(
            type: type, bits: bits, owner: owner, value: value, bytes: Array(bytes))
    }
}
