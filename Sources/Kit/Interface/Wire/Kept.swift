/// A value of any type as an object, to be kept among others and taken again by who knows its type.
final class Kept<Value> {
    private var value: Value

    init(_ value: Value) {
        self.value = value
    }

    /// Never inlined: here the value's type is known from the object, elsewhere it would be looked up.
    @inline(never)
    func get() -> Value { value }

    /// Whether nobody else has a copy any more. Swift can tell that of objects only, so the value must hold one and
    /// nothing else, as the keyed containers of `Codable` do.
    @inline(never)
    func isUnshared() -> Bool {
        guard MemoryLayout<Value>.size == MemoryLayout<AnyObject>.size else { return false }
        return withUnsafeMutablePointer(to: &value) {
            $0.withMemoryRebound(to: AnyObject.self, capacity: 1) { isKnownUniquelyReferenced(&$0.pointee) }
        }
    }
}

/// The places of a table in which things are kept. Those with the same place take turns.
enum Places {
    static let count = 1 << bits
    private static let bits = 11

    /// The place for a number.
    @inline(__always)
    static func place(of number: Int) -> Int {
        // The upper bits of this product depend on all bits of the number.
        Int(truncatingIfNeeded: (UInt64(truncatingIfNeeded: number) &* 0x9E37_79B9_7F4A_7C15) >> UInt64(64 - bits))
    }
}
