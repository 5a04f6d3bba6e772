import Lab3KVRaft
import LabKit

struct ShardStore: StateMachine {
    enum Command: Codable, Sendable {
        case client(ClientRequest<KeyValueStore.Command>)
        case configure(ShardConfig)
        case install(Move, Shard)
        case noop
        case delete(Move)
        case acknowledged(Move)
    }

    private let group: Int
    private(set) var configuration = ShardConfig()
    private(set) var serving: [Int: Shard] = [:]
    private(set) var setAside: [Move: Shard] = [:]
    /// The shards to pull, and from which servers.
    private(set) var missing: [Move: [String]] = [:]
    /// The old owners that must still hear "received".
    private(set) var owed: [Move: [String]] = [:]
    /// For a shard without an owner: who had it last, and in which configuration it was set aside.
    private struct Orphan: Codable, Sendable { var number: Int; var servers: [String] }
    private var orphans: [Int: Orphan] = [:]

    init(group: Int) { self.group = group }

    mutating func apply(_ command: Command) -> Outcome? {
        switch command {
        case .client(let request):
            let shard = configuration.shard(of: request.command.key)
            guard serving[shard] != nil else { return .wrongGroup }
            return serving[shard]!.apply(request).map(Outcome.value)
        case .configure(let next):
            if next.number == configuration.number + 1, missing.isEmpty { adopt(next) }
        case .install(let move, let shard):
            guard let source = missing.removeValue(forKey: move) else { break }
            owed[move] = source
            serving[move.shard] = shard
        case .noop: break
        case .delete(let move): setAside[move] = nil
        case .acknowledged(let move): owed[move] = nil
        }
        return .ok
    }

    private mutating func adopt(_ next: ShardConfig) {
        for shard in next.shards.indices {
            let (old, new) = (configuration.shards[shard], next.shards[shard])
            guard old != new else { continue }
            let move = Move(shard: shard, number: next.number)
            if old == group { setAside[move] = serving.removeValue(forKey: shard) }
            let orphan = orphans.removeValue(forKey: shard)
            if new == ShardConfig.nobody {
                orphans[shard] = Orphan(number: next.number, servers: configuration.groups[old] ?? [])
            }
            guard new == group else { continue }
            if old != ShardConfig.nobody {
                missing[move] = configuration.groups[old]
            } else if let orphan {
                missing[Move(shard: shard, number: orphan.number)] = orphan.servers
            } else {
                serving[shard] = Shard(KeyValueStore())
            }
        }
        configuration = next
    }
}
