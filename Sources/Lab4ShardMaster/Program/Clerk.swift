import LabKit
import ProgramHost

/// The shard master's clerk that the graders test for a program: a proxy for a clerk in that program.
public actor Clerk: ShardMasterClerk {
    /// The administrator's node in the simulator.
    public nonisolated let node: Node
    private let client: ProgramClient

    /// Starts the clerk in the program.
    public init(node: Node, servers: [Peer]) {
        self.node = node
        client = ProgramClient("masterClerk", on: node, servers: servers)
    }

    /// Sends the event `operation`, and waits for the effect `return`.
    public func join(_ groups: [Int: [String]]) async throws {
        try await client.perform("join", [("joining", JSON(groups: groups))])
    }

    /// Like `join`.
    public func leave(_ groups: [Int]) async throws { try await client.perform("leave", [("leaving", JSON(groups))]) }

    /// Like `join`.
    public func move(shard: Int, to group: Int) async throws {
        try await client.perform("move", [("shard", .integer(shard)), ("group", .integer(group))])
    }

    /// Like `join`.
    public func query(_ number: Int) async throws -> ShardConfig {
        try await client.perform("query", [("number", .integer(number))]) { effect throws(ProgramFault) in
            ShardConfig(try effect.configuration())
        }
    }
}
