import Lab3KVRaft
import Lab4ShardMaster
import LabKit

/// The client side of the sharded key/value service. It caches the latest configuration that it has seen, and asks the
/// shard master for a newer one when a group refuses a key or does not reply.
public actor Clerk: ShardKVClerk {
    /// The pause before a retry if there is no newer configuration. The shard may be in transit, or the group may be
    /// electing a leader.
    private static let pause = Duration.milliseconds(50)

    /// The client's machine.
    public nonisolated let node: Node
    private let master: Lab4ShardMaster.Clerk
    private let connect: Connect
    private let id: UInt64
    private var sequence = 0
    private var config = ShardConfig()
    /// The groups that this clerk has called, each with its last known leader.
    private var groups: [Int: ServerGroup] = [:]

    /// Creates a clerk.
    public init(node: Node, masters: [Peer], connect: @escaping Connect) {
        self.node = node
        self.connect = connect
        master = Lab4ShardMaster.Clerk(node: node, servers: masters)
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
        // Every group gets the same sequence number, because a shard's duplicate table moves with the shard.
        let request = ShardKVRequest(request: ClientRequest(client: id, sequence: sequence, command: command))
        while true {
            if case .value(let value) = await servers(of: command.key)?.ask(request) { return value }
            let latest = try await master.query(-1)
            if latest.number == config.number { try await node.clock.sleep(for: Self.pause) }
            groups = groups.filter { latest.groups[$0.key] == config.groups[$0.key] }
            config = latest
        }
    }

    /// Returns the group that owns a key's shard, or nil if the shard has no owner.
    private func servers(of key: String) -> ServerGroup? {
        let group = config.shards[config.shard(of: key)]
        guard let names = config.groups[group] else { return nil }
        let servers = groups[group] ?? ServerGroup(names.map(connect))
        groups[group] = servers
        return servers
    }
}
