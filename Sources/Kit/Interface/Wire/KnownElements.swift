/// Elements of arrays and the bytes that they were encoded to, to be copied when they come again.
///
/// A Raft server sends each entry of its log to every peer, perhaps more than once, and saves it with each entry that
/// follows: to encode them all anew took a third of a long run. An element is known again by its owner, its type and
/// its own bits, pointers among them. As long as it is kept here, nobody else can have the memory that it points at, or
/// write there: whoever changes an array that is shared gets a copy. So this is for values that are `Sendable`, without
/// objects that change.
struct KnownElements {
    /// The bits of an element; zeros follow if it is smaller.
    typealias Bits = SIMD4<UInt64>

    private struct Element {
        var type = ObjectIdentifier(Never.self)
        var bits = Bits()
        var owner = 0
        /// Kept for what its bits point at.
        var value: Any?
        var bytes: [UInt8] = []
    }

    /// Each element has a place, by its bits; of those with the same place the last one is known.
    private var places: [Element] = []

    /// The bits of a value; nil if it is too large to be known.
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
    private static func place(of bits: Bits, _ owner: Int) -> Int {
        Places.place(of: Int(truncatingIfNeeded: bits.wrappedSum()) &+ owner)
    }

    /// The bytes of an owner's element of this type with these bits; nil if there is none.
    @inline(__always)
    func bytes(of bits: Bits, as type: ObjectIdentifier, _ owner: Int) -> [UInt8]? {
        guard !places.isEmpty else { return nil }
        let place = Self.place(of: bits, owner)
        guard places[place].bits == bits, places[place].type == type, places[place].owner == owner else {
            return nil
        }
        return places[place].bytes
    }

    /// Remembers an element, unless it takes many bytes.
    mutating func add(
        _ value: Any, _ bits: Bits, as type: ObjectIdentifier, _ owner: Int, bytes: Slice<UnsafeBufferPointer<UInt8>>
    ) {
        guard bytes.count <= 256 else { return }
        if places.isEmpty { places = Array(repeating: Element(), count: Places.count) }
        places[Self.place(of: bits, owner)] = Element(
            type: type, bits: bits, owner: owner, value: value, bytes: Array(bytes))
    }
}
