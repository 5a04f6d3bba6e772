/// Turns the bytes of a ``WireEncoder`` back into a value.
///
///     let bytes = try WireEncoder().encode(["a": 1, "b": 2])
///     let counts = try WireDecoder().decode([String: Int].self, from: bytes)
///
/// No bytes, however broken, can trap, overflow the stack or make it allocate out of proportion to their number: they
/// give a value or an error.
public struct WireDecoder: Sendable {
    /// Makes a decoder. It has no state, so one decoder may serve any number of tasks.
    public init() {}

    /// The value that the bytes stand for.
    ///
    /// - Parameters:
    ///   - type: The type of the value.
    ///   - bytes: Exactly one encoded value.
    /// - Returns: The value.
    /// - Throws: `DecodingError` if the bytes are broken, do not fit the type, hold a key of a dictionary or an
    ///   element of a set twice, have more than 128 values inside one another or go on behind the value. Its
    ///   `debugDescription` says what was expected where, for instance "expected 8 bytes for Double at log[3].term
    ///   (byte 41), found 2". And whatever an `init(from:)` throws.
    public func decode<T: Decodable>(_ type: T.Type, from bytes: [UInt8]) throws -> T {
        let input = WireInput.take()
        defer { input.giveBack() }
        return try input.decode(type, from: bytes)
    }

    /// The same value, and much faster if the same message has come before.
    /// - Parameters:
    ///   - type: the type of the value.
    ///   - bytes: exactly one encoded value.
    ///   - receiver: the life of a server that it is for. What its `init(from:)` makes may come from that server's
    ///     memory, which no other may see.
    package func decode<T: Decodable & Sendable>(_ type: T.Type, from bytes: [UInt8], for receiver: Int) throws -> T {
        let input = WireInput.take()
        defer { input.giveBack() }
        if let known = input.messages.value(type, of: bytes, for: receiver) { return known.get() }
        let value = try input.decode(type, from: bytes)
        if !input.hasObjects { input.messages.add(value, of: bytes, for: receiver) }
        return value
    }
}
