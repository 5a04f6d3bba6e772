import MIT2KVServer
import MITKit
import ProgramHost

/// The clerk that the graders test for a program: a proxy for a clerk in that program.
public actor Clerk: ReplicatedStoreClerk {
    /// The client's node in the simulator.
    public nonisolated let node: Node
    private let client: ProgramClient

    /// Starts the clerk in the program.
    public init(node: Node, servers: [Peer]) {
        self.node = node
        client = ProgramClient("versionedClerk", on: node, servers: servers)
    }

    /// Sends the event `operation`, and waits for the effect `return`.
    public func get(_ key: String) async throws -> VersionedValue? { try await client.getVersioned(key) }

    /// Like `get`.
    public func put(_ key: String, _ value: String, version: Int) async throws -> PutResult {
        try await client.put(key, value, version: version)
    }
}
