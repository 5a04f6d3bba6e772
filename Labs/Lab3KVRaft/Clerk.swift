import LabKit

/// The client side of the key/value store. It sends each command to the servers until one of them executes it.
public actor Clerk: KeyValueClerk {
    /// The client's machine.
    public nonisolated let node: Node
    private let servers: ServerGroup

    /// Creates a clerk.
    public init(node: Node, servers: [Peer]) {
        self.node = node
        self.servers = ServerGroup(servers)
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
        node.log("begin here (Lab 3A): no server is asked yet")
        // 3A: Retry, with a pause, until a server answers.
        // Sources/Lab3KVRaft/HANDOUT.md#step-1-execute-commands-through-the-log
        // 3A: Give each command an identity that stays the same in every retry (3A.8, 3A.9).
        let request = KeyValueRequest(request: ClientRequest(command: command))
        if let response = await servers.ask(request) { return response }
        try await node.clock.sleep(for: .milliseconds(100))
        return ""
    }
}
