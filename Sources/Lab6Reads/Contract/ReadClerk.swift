/// The client library of Lab 6. The caller chooses the mode of each get.
///
/// ```swift
/// public actor Clerk: ReadClerk {
///     public nonisolated let node: Node
///     public init(node: Node, servers: [Peer]) { … }
///     public func get(_ key: String, by mode: ReadMode) async throws -> String { … }
///     public func put(_ key: String, _ value: String) async throws { … }
///     public func append(_ key: String, _ value: String) async throws { … }
/// }
/// ```
public protocol ReadClerk: KeyValueOperations {
    /// Creates a clerk.
    /// - Parameters:
    ///   - node: the client's machine.
    ///   - servers: all servers, nearest first. Modes in which any server may answer use the nearest.
    init(node: Node, servers: [Peer])

    /// Returns the value of a key, or the empty string if the key was never written.
    /// - Throws: `CancellationError` when the client's machine crashes.
    func get(_ key: String, by mode: ReadMode) async throws -> String
}

extension ReadClerk {
    /// Returns the value of a key, read through the log.
    public func get(_ key: String) async throws -> String { try await get(key, by: .log) }
}
