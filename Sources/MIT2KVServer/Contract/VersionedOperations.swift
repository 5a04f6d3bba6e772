/// A key's value, with the number of puts that have succeeded on that key.
public struct VersionedValue: Codable, Hashable, Sendable {
    /// The value of the last put that succeeded.
    public var value: String
    /// The key's version. It is 1 after the put that creates the key, and each later put increments it.
    public var version: Int

    /// Creates a value with its version.
    public init(value: String, version: Int) {
        self.value = value
        self.version = version
    }
}

/// The outcome of a put.
public enum PutResult: Codable, Hashable, Sendable {
    /// The put took effect, once. MIT calls this `OK`.
    case ok
    /// The key does not exist, and the version is not 0. The put had no effect, but if it was sent more than once,
    /// another copy can still succeed after the key has been created. MIT's `ErrNoKey`.
    case noKey
    /// The put had no effect, because the key has another version. MIT's `ErrVersion`.
    case wrongVersion
    /// The put took effect at most once, and the clerk cannot tell whether it did. MIT's `ErrMaybe`.
    case maybe
}

/// The operations of a store whose keys have versions. A clerk performs one operation at a time.
public protocol VersionedOperations: NodeActor {
    /// Returns a key's value and version, or nil if the key does not exist.
    /// - Throws: `CancellationError` if the client's machine crashes.
    func get(_ key: String) async throws -> VersionedValue?

    /// Replaces a key's value and raises its version, if `version` is the key's current one. Version 0 creates a key.
    /// - Throws: `CancellationError` if the client's machine crashes. The put may or may not have taken effect.
    func put(_ key: String, _ value: String, version: Int) async throws -> PutResult
}
