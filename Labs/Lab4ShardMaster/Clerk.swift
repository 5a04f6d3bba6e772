import LabKit

/// The client side of the shard master. It finds the leader, and retries each request until it has an answer.
public actor Clerk: ShardMasterClerk {
    /// The machine that this actor runs on.
    public nonisolated let node: Node
    private let servers: [Peer]

    /// Creates a clerk.
    public init(node: Node, servers: [Peer]) {
        self.node = node
        self.servers = servers
    }

    /// Adds groups.
    public func join(_ groups: [Int: [String]]) async throws {
        _ = try await execute(.join(groups: groups))
    }

    /// Removes groups.
    public func leave(_ groups: [Int]) async throws {
        _ = try await execute(.leave(groups: groups))
    }

    /// Assigns one shard to a group.
    public func move(shard: Int, to group: Int) async throws {
        _ = try await execute(.move(shard: shard, group: group))
    }

    /// Returns the configuration with this number, or the latest one if the number is -1 or too large.
    public func query(_ number: Int) async throws -> ShardConfig {
        try await execute(.query(number: number))
    }

    private func execute(_ command: ConfigurationHistory.Command) async throws -> ShardConfig {
        // 4A: As in Lab 3, try one server after another until one of them executes the command (4A.10).
        // Sources/Lab4ShardMaster/HANDOUT.md#step-2-replicate-the-configurations
        let reply = await servers[0].call(ShardMasterRequest(command: command))
        if let config = reply?.config { return config }
        try await node.clock.sleep(for: .milliseconds(100))
        return ShardConfig()
    }
}
