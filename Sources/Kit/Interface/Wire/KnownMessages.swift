/// Messages and the values that they were decoded to, to be given again when the same bytes come again.
///
/// Most messages of a run say nothing new: the next heartbeat, and the answer to it. A message is known again by its
/// receiver, its type and its bytes. This is for values that are `Sendable` and without objects: whoever changes one
/// gets a copy.
struct KnownMessages {
    private struct Message {
        let type: ObjectIdentifier
        let receiver: Int
        let bytes: [UInt8]
        let value: AnyObject
    }

    /// A longer one is not kept.
    private static let longest = 1 << 14

    private var places: [Message?] = Array(repeating: nil, count: Places.count)

    /// Messages of one type and length take turns, so what is new takes the place of what it has outdated.
    private static func place(of type: ObjectIdentifier, _ receiver: Int, _ bytes: [UInt8]) -> Int {
        Places.place(of: Int(bitPattern: type) &+ receiver << 16 &+ bytes.count)
    }

    /// What these bytes were to a receiver; nil if that isn't known.
    @inline(__always)
    func value<T>(_ type: T.Type, of bytes: [UInt8], for receiver: Int) -> Kept<T>? {
        let type = ObjectIdentifier(type)
        guard let known = places[Self.place(of: type, receiver, bytes)], known.type == type, known.receiver == receiver,
            known.bytes == bytes
        else { return nil }
        return unsafeDowncast(known.value, to: Kept<T>.self)
    }

    /// Remembers a message.
    mutating func add<T>(_ value: T, of bytes: [UInt8], for receiver: Int) {
        guard bytes.count <= Self.longest else { return }
        let type = ObjectIdentifier(T.self)
        places[Self.place(of: type, receiver, bytes)] = Message(
            type: type, receiver: receiver, bytes: bytes, value: Kept(value))
    }
}
