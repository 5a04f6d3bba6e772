/// A cache of decoded messages, keyed by receiver, type and bytes.
///
/// Most messages of a run are repeats, such as heartbeats and their replies. Cached values must be `Sendable` and
/// contain no objects, so that a receiver can change only its own copy.
struct KnownMessages {
    private struct Message {
        let type: ObjectIdentifier
        let receiver: Int
        let bytes: [UInt8]
        let value: AnyObject
    }

    /// The size of the largest message that is cached, in bytes.
    private static let longest = 1 << 14

    private var slots: [Message?] = Array(repeating: nil, count: CacheSlots.count)

    /// A receiver's messages of the same type and length share a slot, so a new message evicts the one that it
    /// supersedes.
    private static func slot(of type: ObjectIdentifier, _ receiver: Int, _ bytes: [UInt8]) -> Int {
        CacheSlots.place(of: Int(bitPattern: type) &+ receiver << 16 &+ bytes.count)
    }

    /// The value that this receiver decoded from these bytes earlier; nil on a cache miss.
    @inline(__always)
    func value<T>(_ type: T.Type, of bytes: [UInt8], for receiver: Int) -> Kept<T>? {
        let type = ObjectIdentifier(type)
        guard let known = slots[Self.slot(of: type, receiver, bytes)], known.type == type, known.receiver == receiver,
            known.bytes == bytes
        else { return nil }
        return unsafeDowncast(known.value, to: Kept<T>.self)
    }

    mutating func add<T>(_ value: T, of bytes: [UInt8], for receiver: Int) {
        guard bytes.count <= Self.longest else { return }
        let type = ObjectIdentifier(T.self)
        slots[Self.slot(of: type, receiver, bytes)] = Message(
            type: type, receiver: receiver, bytes: bytes, value: Kept(value))
    }
}
