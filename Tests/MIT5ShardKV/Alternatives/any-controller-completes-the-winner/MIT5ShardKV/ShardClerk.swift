import MIT4KVRaft
import MITKit

/// The client side of the sharded store.
public actor ShardClerk: ShardedStoreClerk {
    private static let roundPause: Duration = .milliseconds(50)

    /// The client's machine.
    public nonisolated let node: Node
    /// Used only for queries.
    private let controller: ShardController
    private var directory: GroupDirectory
    /// The result of the last query; configuration 0 before the first.
    private var config: ShardMap = ShardMap()

    /// Creates a clerk.
    public init(node: Node, store: Peer, connect: @escaping ServerLookup) {
        self.node = node
        controller = ShardController(node: node, store: store, connect: connect)
        directory = GroupDirectory(node: node, connect: connect)
    }

    /// Returns a key's value and version, or nil if the key does not exist.
    public func get(_ key: String) async throws -> VersionedValue? {
        while true {
            if case .value(let value) = await tryOwner(of: key, with: .get(key: key)).response { return value }
            try await refreshConfig()
        }
    }

    /// Replaces a key's value, if the key has this version.
    public func put(_ key: String, _ value: String, version: Int) async throws -> PutResult {
        // An earlier attempt may have been executed, even if the shard has since moved to another group.
        var isInDoubt = false
        while true {
            let round = await tryOwner(of: key, with: .put(key: key, value: value, version: version))
            isInDoubt = isInDoubt || round.isInDoubt
            if case .put(let result) = round.response { return result == .wrongVersion && isInDoubt ? .maybe : result }
            try await refreshConfig()
        }
    }

    private func tryOwner(
        of key: String, with request: ShardStore.Request
    ) async -> (response: ShardStore.Response?, isInDoubt: Bool) {
        await directory.owner(of: ShardMap.shard(of: key), in: config).tryEachServer(GroupRequest(request: request))
    }

    /// Queries the configuration, and pauses if it has not changed.
    private func refreshConfig() async throws {
        let previous = config.number
        config = try await controller.query()
        if config.number == previous { try await node.clock.sleep(for: Self.roundPause) }
    }
}
