import MIT2KVServer
import MITKit

/// Changes the configuration, and moves the shards.
///
/// The store has two keys: the current configuration, and the next one. They differ while a change is under way. Each
/// key is written once for each configuration, so its version equals that configuration's number. Of all the puts for
/// one number, only one can succeed.
///
/// A controller keeps nothing else. Any number of controllers can therefore work on the same change.
public actor ShardController: NodeActor {
    private enum Key: String { case current, next }

    /// The controller's machine.
    public nonisolated let node: Node
    private let store: MIT2KVServer.Clerk
    private let groups: GroupCaller

    /// Creates a controller.
    public init(node: Node, store: Peer, connect: @escaping ServerLookup) {
        self.node = node
        self.store = MIT2KVServer.Clerk(node: node, server: store)
        groups = GroupCaller(connect: connect)
    }

    /// Stores the first configuration.
    public func initConfig(_ config: ShardMap) async throws {
        try await write(config, to: .next)
        try await write(config, to: .current)
    }

    /// Completes the change that an earlier controller has begun, if there is one.
    public func initController() async throws {
        try await completeChange()
    }

    /// Proposes a configuration, and completes the change to whichever proposal was stored first for that number.
    public func changeConfig(to next: ShardMap) async throws {
        try await write(next, to: .next)
        try await completeChange()
    }

    /// Returns the current configuration.
    public func query() async throws -> ShardMap {
        try await read(.current)
    }

    // MARK: - Moves

    private func completeChange() async throws {
        let next: ShardMap = try await read(.next)
        let current: ShardMap = try await read(.current)
        guard next.number > current.number else { return }
        for shard in next.shards.indices where next.shards[shard] != current.shards[shard] {
            guard try await move(shard, from: current, to: next) else { return }
        }
        try await write(next, to: .current)
    }

    /// - Returns: false if another controller has completed the change in the meantime.
    private func move(_ shard: Int, from current: ShardMap, to next: ShardMap) async throws -> Bool {
        let number: Int = next.number
        // A group may have left and been shut down since, but only after the change was completed.
        func send(_ request: ShardStore.Request, toOwnerIn config: ShardMap) async throws -> ShardStore.Response? {
            repeat {
                if let response = await groups.ask(request, ownerOf: shard, in: config) { return response }
                try await node.clock.sleep(for: GroupCaller.pause)
            } while try await query().number < number
            return nil
        }
        guard let response = try await send(.freeze(shard: shard, number: number), toOwnerIn: current) else {
            return false
        }
        // If the old owner has deleted the shard, the new owner has installed it.
        guard case .frozen(let data) = response else { return true }
        guard try await send(.install(shard: shard, number: number, data: data), toOwnerIn: next) != nil else {
            return false
        }
        return try await send(.delete(shard: shard, number: number), toOwnerIn: current) != nil
    }

    // MARK: - The store

    private func read(_ key: Key) async throws -> ShardMap {
        guard let stored = try await store.get(key.rawValue) else { return ShardMap() }
        guard let config = ShardMap(stored.value) else {
            preconditionFailure("The key \(key.rawValue) holds \(stored.value.debugDescription), not a configuration.")
        }
        return config
    }

    /// Whatever the result, the key then holds a configuration with this number or a later one.
    private func write(_ config: ShardMap, to key: Key) async throws {
        _ = try await store.put(key.rawValue, config.description, version: config.number - 1)
    }
}

// Keep this conformance in an extension. Otherwise Swift 6.3 wrongly rejects the initialiser, which the clerk calls.
extension ShardController: ShardMapController {}
