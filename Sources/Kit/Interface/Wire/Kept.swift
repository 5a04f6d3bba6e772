/// A box that lets a cache store values of different types. The reader must know the type to downcast the box.
final class Kept<Value> {
    private var value: Value

    init(_ value: Value) {
        self.value = value
    }

    /// Returns the value. Never inlined, because this method gets the type metadata from `self`, whereas a caller would
    /// have to look it up.
    @inline(never)
    func get() -> Value { value }

    /// Whether the box holds the only reference to the value. Swift can check this only for objects, so the value must
    /// consist of a single object reference, as the keyed containers of `Codable` do.
    @inline(never)
    func isUnshared() -> Bool {
        guard MemoryLayout<Value>.size == MemoryLayout<AnyObject>.size else { return false }
        return withUnsafeMutablePointer(to: &value) {
            $0.withMemoryRebound(to: AnyObject.self, capacity: 1) { isKnownUniquelyReferenced(&$0.pointee) }
        }
    }
}

/// The slots of a direct-mapped cache. Entries that hash to the same slot evict each other.
enum CacheSlots {
    static let count = 1 << bits
    private static let bits = 11

    /// Hashes a number to a slot index.
    @inline(__always)
    static func place(of number: Int) -> Int {
        // The upper bits of this product depend on all bits of the number.
        Int(truncatingIfNeeded: (UInt64(truncatingIfNeeded: number) &* 0x9E37_79B9_7F4A_7C15) >> UInt64(64 - bits))
    }
}
