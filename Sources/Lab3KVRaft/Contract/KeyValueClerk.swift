/// The operations of a key/value store. A clerk performs one operation at a time.
public protocol KeyValueOperations: NodeActor {
    /// Returns the value of a key, or an empty string if the key was never written.
    /// - Throws: `CancellationError` if the client's machine crashes.
    func get(_ key: String) async throws -> String

    /// Replaces a key's value.
    /// - Throws: `CancellationError` if the client's machine crashes. The write may or may not have taken effect.
    func put(_ key: String, _ value: String) async throws

    /// Appends to a key's value. A key that was never written counts as empty.
    /// - Throws: `CancellationError` if the client's machine crashes. The write may or may not have taken effect.
    func append(_ key: String, _ value: String) async throws
}

/// The client side of Lab 3. A clerk finds the leader, remembers it, and retries each command until it has a result.
///
/// ```swift
/// public actor Clerk: KeyValueClerk {
///     public nonisolated let node: Node
///     public init(node: Node, servers: [Peer]) { … }
///     public func get(_ key: String) async throws -> String { … }
///     public func put(_ key: String, _ value: String) async throws { … }
///     public func append(_ key: String, _ value: String) async throws { … }
/// }
/// ```
public protocol KeyValueClerk: KeyValueOperations {
    /// Creates a clerk.
    /// - Parameters:
    ///   - node: the client's machine.
    ///   - servers: all servers, in an order that differs from client to client.
    init(node: Node, servers: [Peer])
}
