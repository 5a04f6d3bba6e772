/// Encodes any `Encodable` value as compact, deterministic bytes.
///
///     struct Vote: Codable {
///         var term: Int
///         var granted: Bool
///     }
///     let bytes = try WireEncoder().encode(Vote(term: 3, granted: true))
///     let vote = try WireDecoder().decode(Vote.self, from: bytes)
///
/// Equal values give equal bytes in every process, because dictionaries and sets are sorted by the bytes of their
/// elements. There are three exceptions. The numbers `-0.0` and `0.0` differ, and so do strings with different Unicode
/// normalization. A set, or a dictionary whose keys are not strings or integers, is not sorted if a custom
/// `encode(to:)` calls `set.encode(to: encoder)` instead of `singleValueContainer().encode(set)`. A NaN keeps its bit
/// pattern.
public struct WireEncoder: Sendable {
    /// Makes an encoder. It has no state, so one encoder may serve any number of tasks.
    public init() {}

    /// Encodes a value.
    ///
    /// - Parameter value: What to encode, a value of any `Encodable` type.
    /// - Returns: The encoded bytes, never empty. ``WireDecoder`` reads them.
    /// - Throws: `EncodingError.invalidValue` if values nest more than 128 levels deep, or if an `encode(to:)` requests
    ///   two containers of different kinds. Errors from an `encode(to:)` are rethrown.
    public func encode<T: Encodable>(_ value: T) throws -> [UInt8] {
        try encode(value, owner: nil)
    }

    /// Encodes an immutable value, reusing the cached bytes of array elements that were encoded before.
    /// - Parameters:
    ///   - value: what to encode. Neither it nor the objects that it holds may ever change.
    ///   - owner: identifies the server incarnation. Each has its own cache entries, because `encode(to:)` may read
    ///     that server's memory, which must not leak to another.
    package func encode<T: Encodable & Sendable>(constant value: T, of owner: Int) throws -> [UInt8] {
        try encode(value, owner: owner)
    }

    /// Like `encode(constant:of:)`, but optimised for a server's saved state, whose arrays mostly grow by appending.
    package func encode<T: Encodable & Sendable>(saved value: T, of owner: Int) throws -> [UInt8] {
        try encode(value, owner: owner, isSaved: true)
    }

    /// Like `encode(saved:of:)`, but without copying the bytes of long arrays. Use the result on this thread only.
    /// - Returns: nil if the value holds such an array in a place whose bytes are rearranged, such as a dictionary.
    package func share<T: Encodable & Sendable>(saved value: T, of owner: Int) throws -> SharedEncoding? {
        let output = WireOutput.take(owner: owner, isSaved: true)
        defer { output.giveBack() }
        output.gaps = []
        try output.encode(value)
        return output.gaps.map { SharedEncoding(outline: Array(output.bytes), gaps: $0) }
    }

    private func encode<T: Encodable>(_ value: T, owner: Int?, isSaved: Bool = false) throws -> [UInt8] {
        let output = WireOutput.take(owner: owner, isSaved: isSaved)
        defer { output.giveBack() }
        try output.encode(value)
        return Array(output.bytes)
    }
}
