import Lab3KVRaft
import LabKit
import ProgramHost

/// The clerk that the graders test for a program: a proxy for a clerk in that program.
public actor Clerk: ShardKVClerk {
    /// The client's node in the simulator.
    public nonisolated let node: Node
    private let client: ProgramClient

    /// Starts the clerk in the program.
    public init(node: Node, masters: [Peer], connect: @escaping Connect) {
        self.node = node
        client = ProgramClient("groupClerk", on: node, servers: masters)
    }

    /// Sends the event `operation`, and waits for the effect `return`.
    public func get(_ key: String) async throws -> String { try await client.get(key, with: shard(of: key)) }

    /// Like `get`.
    public func put(_ key: String, _ value: String) async throws {
        try await client.write("put", key, value, with: shard(of: key))
    }

    /// Like `get`.
    public func append(_ key: String, _ value: String) async throws {
        try await client.write("append", key, value, with: shard(of: key))
    }

    /// The program may have another rule, and must put the key where the tests expect it.
    private func shard(of key: String) -> [JSON.Field] { [("shard", .integer(ShardConfig().shard(of: key)))] }
}
