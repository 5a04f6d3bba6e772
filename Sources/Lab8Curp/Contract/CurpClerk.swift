/// The client interface of Lab 8. A command that conflicts with no other completes in one round trip.
///
/// ```swift
/// public actor Clerk: CurpClerk {
///     public nonisolated let node: Node
///     public init(node: Node, servers: [Peer]) { … }
///     …
/// }
/// ```
public protocol CurpClerk: KeyValueOperations {
    /// Creates a clerk.
    /// - Parameters:
    ///   - node: the client's machine.
    ///   - servers: all servers, in the same order as the servers' `peers`.
    init(node: Node, servers: [Peer])

    /// Deletes a key, as if it had never been written.
    /// - Throws: `CancellationError` if the client's machine crashes. The operation may or may not have taken effect.
    func delete(_ key: String) async throws

    /// Replaces a key's value if it equals the expected value.
    /// - Parameters:
    ///   - key: the key.
    ///   - old: the expected value. A missing key has the empty value.
    ///   - new: the new value.
    /// - Returns: whether the key had the expected value.
    /// - Throws: `CancellationError` if the client's machine crashes. The operation may or may not have taken effect.
    func compareAndSwap(_ key: String, old: String, new: String) async throws -> Bool
}
