import LabKit

/// The client library.
public actor Clerk: KeyValueClerk {
    /// The machine that this runs on.
    public nonisolated let node: Node
    private let servers: ServerGroup
    private let id: UInt64
    private var sequence = 0

    /// Creates a clerk.
    public init(node: Node, servers: [Peer]) {
        self.node = node
        self.servers = ServerGroup(servers)
        id = UInt64.random(in: 0 ... .max, using: &node.random)
    }

    /// Returns a key's value.
    public func get(_ key: String) async throws -> String { try await execute(.get(key: key)) }
    /// Replaces a key's value.
    public func put(_ key: String, _ value: String) async throws { _ = try await execute(.put(key: key, value: value)) }
    /// Appends to a key's value.
    public func append(_ key: String, _ value: String) async throws {
        _ = try await execute(.append(key: key, value: value))
    }

    private func execute(_ command: KeyValueStore.Command) async throws -> String {
        sequence += 1
        let request = KeyValueRequest(request: ClientRequest(command: command, client: id, sequence: sequence))
        while true {
            if let response = await servers.ask(request) { return response }
            try await node.clock.sleep(for: .milliseconds(100))
        }
    }
}
