import LabKit
import ProgramHost

/// The clerk that the graders test if `LAB_PROGRAM` is set: a proxy for a clerk in that program.
public actor Clerk: KeyValueClerk {
    /// The client's node in the simulator.
    public nonisolated let node: Node
    private let client: ProgramClient

    /// Starts the clerk in the program.
    public init(node: Node, servers: [Peer]) {
        self.node = node
        client = ProgramClient("clerk", on: node, servers: servers)
    }

    /// Sends the event `operation`, and waits for the effect `return`.
    public func get(_ key: String) async throws -> String { try await client.get(key) }

    /// Like `get`.
    public func put(_ key: String, _ value: String) async throws { try await client.write("put", key, value) }

    /// Like `get`.
    public func append(_ key: String, _ value: String) async throws { try await client.write("append", key, value) }
}

extension ProgramClient {
    package func get(_ key: String, with more: [JSON.Field] = []) async throws -> String {
        try await perform("get", [("key", .text(key))] + more) { effect throws(ProgramFault) in
            try effect.text("value")
        }
    }

    package func write(_ name: String, _ key: String, _ value: String, with more: [JSON.Field] = []) async throws {
        try await perform(name, [("key", .text(key)), ("value", .text(value))] + more)
    }
}
