import Lab3KVRaft
import Lab4ShardMaster
import LabKit

/// The client library.
public actor Clerk: ShardKVClerk {
    /// The machine that this runs on.
    public nonisolated let node: Node
    private let master: Lab4ShardMaster.Clerk
    private let connect: Connect
    private let id: UInt64
    private var sequence = 0
    private var config = ShardConfig()
    private var groups: [[String]: ServerGroup] = [:]

    /// Creates a clerk.
    public init(node: Node, masters: [Peer], connect: @escaping Connect) {
        self.node = node
        self.connect = connect
        master = Lab4ShardMaster.Clerk(node: node, servers: masters)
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
        let request = ShardKVRequest(request: ClientRequest(command: command, client: id, sequence: sequence))
        while true {
            let owner = config.shards[config.shard(of: command.key)]
            if let names = config.groups[owner] {
                let group = groups[names] ?? ServerGroup(names.map(connect))
                groups[names] = group
                if case .value(let value) = await group.ask(request) { return value }
            }
            let latest = try await master.query(-1)
            if latest.number == config.number { try await node.clock.sleep(for: .milliseconds(100)) }
            config = latest
        }
    }
}
