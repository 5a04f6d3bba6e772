import LabKit

/// The clerk that the graders test if `LAB_PROGRAM` is set: a proxy for a clerk in that program.
public actor Clerk: KeyValueClerk {
    /// The client's node in the simulator.
    public nonisolated let node: Node
    private let adapter: ClerkAdapter

    /// Starts the clerk in the program.
    public init(node: Node, servers: [Peer]) {
        self.node = node
        adapter = ClerkAdapter(on: node, servers: servers)
    }

    /// Sends the event `operation`, and waits for the effect `return`.
    public func get(_ key: String) async throws -> String { try await adapter.perform("get", key, nil) }

    /// Like `get`.
    public func put(_ key: String, _ value: String) async throws { _ = try await adapter.perform("put", key, value) }

    /// Like `get`.
    public func append(_ key: String, _ value: String) async throws {
        _ = try await adapter.perform("append", key, value)
    }
}
