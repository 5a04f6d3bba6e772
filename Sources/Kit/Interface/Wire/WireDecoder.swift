/// Decodes a value from the bytes that a ``WireEncoder`` produced.
///
///     let bytes = try WireEncoder().encode(["a": 1, "b": 2])
///     let counts = try WireDecoder().decode([String: Int].self, from: bytes)
///
/// Malformed input produces an error. It cannot cause a trap, a stack overflow, or an allocation that is out of
/// proportion to its size.
public struct WireDecoder: Sendable {
    /// Makes a decoder. It has no state, so one decoder may serve any number of tasks.
    public init() {}

    /// Decodes a value.
    ///
    /// - Parameters:
    ///   - type: The type of the value.
    ///   - bytes: Exactly one encoded value.
    /// - Returns: The value.
    /// - Throws: `DecodingError` if the bytes are malformed, do not match the type, repeat a dictionary key or a set
    ///   element, nest more than 128 levels deep, or continue after the value. Its `debugDescription` locates the
    ///   problem, as in "expected 8 bytes for Double at log[3].term (byte 41), found 2". Errors from an `init(from:)`
    ///   are rethrown.
    public func decode<T: Decodable>(_ type: T.Type, from bytes: [UInt8]) throws -> T {
        let input = WireInput.take()
        defer { input.giveBack() }
        return try input.decode(type, from: bytes)
    }

    /// Decodes a value, using a cache if the receiver has decoded the same bytes before.
    /// - Parameter receiver: identifies the server incarnation. Each has its own cache entries, because `init(from:)`
    ///   may read that server's memory, which must not leak to another.
    package func decode<T: Decodable & Sendable>(_ type: T.Type, from bytes: [UInt8], for receiver: Int) throws -> T {
        let input = WireInput.take()
        defer { input.giveBack() }
        if let known = input.messages.value(type, of: bytes, for: receiver) { return known.get() }
        let value = try input.decode(type, from: bytes)
        if !input.hasObjects { input.messages.add(value, of: bytes, for: receiver) }
        return value
    }
}
