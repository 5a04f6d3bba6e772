import LabKit

/// The client side of the key/value store.
///
/// The clerk retries a command until a server answers. Every retry carries the same sequence number, and the servers
/// execute each number once. The clerk takes the next number only after the previous command has completed.
public actor Clerk: KeyValueClerk {
    /// The pause after a round that found no leader. An election takes longer than another round would.
    private static let pause = Duration.milliseconds(30)

    /// The client's machine.
    public nonisolated let node: Node
    private let servers: ServerGroup
    /// A random 64-bit number, so a collision between two clerks is negligible.
    private let id: UInt64
    private var sequence = 0

    /// Creates a clerk.
    public init(node: Node, servers: [Peer]) {
        self.node = node
        self.servers = ServerGroup(servers)
        id = node.random.next()
    }

    /// Returns the value of a key, or an empty string if the key was never written.
    public func get(_ key: String) async throws -> String {
        try await execute(.get(key: key))
    }

    /// Replaces a key's value.
    public func put(_ key: String, _ value: String) async throws {
        _ = try await execute(.put(key: key, value: value))
    }

    /// Appends to a key's value.
    public func append(_ key: String, _ value: String) async throws {
        _ = try await execute(.append(key: key, value: value))
    }

    private func execute(_ command: KeyValueStore.Command) async throws -> String {
        sequence += 1
        let request = KeyValueRequest(request: ClientRequest(client: id, sequence: sequence, command: command))
        while true {
            if let response = await servers.ask(request) { return response }
            try await node.clock.sleep(for: Self.pause)
        }
    }
}
