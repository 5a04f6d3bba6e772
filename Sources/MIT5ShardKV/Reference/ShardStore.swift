import MIT2KVServer
import MITKit

/// The replicated state of one group: the shards that it serves, and those that it is giving away.
///
/// A freeze, an installation and a deletion carry the number of the configuration that moves the shard. Each shard
/// remembers the newest such number, so a request that is late or repeated changes nothing.
struct ShardStore: ReplicatedService, Codable {
    enum Request: Codable {
        case get(key: String)
        case put(key: String, value: String, version: Int)
        case freeze(shard: Int, number: Int)
        case install(shard: Int, number: Int, data: VersionedStore)
        case delete(shard: Int, number: Int)
    }

    enum Response: Codable {
        case value(VersionedValue?)
        case put(PutResult)
        /// The group does not serve the key's shard, and the request had no effect.
        case wrongGroup
        case frozen(VersionedStore)
        /// This step of the move has been taken, now or earlier.
        case done
    }

    private struct Shard: Codable {
        enum Status: Codable { case absent, serving, frozen }

        var status: Status
        /// The newest configuration that has moved the shard to or from this group.
        var number: Int
        var data: VersionedStore = VersionedStore()
    }

    private var shards: [Shard]
    private var executed: Int = 0

    init(group: Int) {
        let shard: Shard = Shard(status: group == ShardMap.firstGroup ? .serving : .absent, number: 1)
        shards = Array(repeating: shard, count: ShardMap.shardCount)
    }

    var state: ShardGroupState { ShardGroupState(executed: executed, serves: Set(shards.indices.filter(serves))) }

    mutating func execute(_ request: Request) -> Response {
        executed += 1
        switch request {
        case .get(let key): return get(key)
        case .put(let key, let value, let version): return put(key, value, version: version)
        case .freeze(let shard, let number): return freeze(shard, for: number)
        case .install(let shard, let number, let data): return install(shard, for: number, data)
        case .delete(let shard, let number): return delete(shard, for: number)
        }
    }

    func snapshot() throws -> [UInt8] { try WireEncoder().encode(self) }

    mutating func restore(from snapshot: [UInt8]) throws { self = try WireDecoder().decode(Self.self, from: snapshot) }

    // MARK: - Clerks' requests

    private func serves(_ shard: Int) -> Bool { shards[shard].status == .serving }

    private func get(_ key: String) -> Response {
        let shard: Int = ShardMap.shard(of: key)
        return serves(shard) ? .value(shards[shard].data.get(key)) : .wrongGroup
    }

    private mutating func put(_ key: String, _ value: String, version: Int) -> Response {
        let shard: Int = ShardMap.shard(of: key)
        return serves(shard) ? .put(shards[shard].data.put(key, value, version: version)) : .wrongGroup
    }

    // MARK: - Controllers' requests

    /// Returns the data each time until it is deleted, because an earlier reply or its controller may have been lost.
    private mutating func freeze(_ shard: Int, for number: Int) -> Response {
        if number > shards[shard].number {
            shards[shard].status = .frozen
            shards[shard].number = number
        }
        return isFrozen(shard, for: number) ? .frozen(shards[shard].data) : .done
    }

    /// Ignores a duplicate request, which would erase the puts since the first installation.
    private mutating func install(_ shard: Int, for number: Int, _ data: VersionedStore) -> Response {
        if number > shards[shard].number { shards[shard] = Shard(status: .serving, number: number, data: data) }
        return .done
    }

    /// Keeps the configuration number, so that a late install request cannot bring the shard back.
    private mutating func delete(_ shard: Int, for number: Int) -> Response {
        if isFrozen(shard, for: number) { shards[shard] = Shard(status: .absent, number: number) }
        return .done
    }

    private func isFrozen(_ shard: Int, for number: Int) -> Bool {
        shards[shard].status == .frozen && shards[shard].number == number
    }
}
