/// A configuration: an assignment of the shards to groups of servers. MIT calls this `ShardConfig`.
///
/// ```swift
/// let group = config.shards[ShardMap.shard(of: "k0")]
/// let peers = config.groups[group, default: []].map(connect)
/// ```
public struct ShardMap: Codable, Hashable, Sendable {
    /// The number of shards.
    public static let shardCount: Int = 12
    /// The group that owns every shard in configuration 1.
    public static let firstGroup: Int = 1

    /// The configuration's number. The first configuration has number 1, and each change increments it.
    public var number: Int = 0
    /// The group that owns each shard, or 0 if there are no groups.
    public var shards: [Int] = Array(repeating: 0, count: shardCount)
    /// The names of each group's servers. A name contains neither a comma nor a vertical bar.
    public var groups: [Int: [String]] = [:]

    /// Creates configuration 0, which has no groups.
    public init() {}

    /// Returns the shard of a key: its FNV-1a hash modulo the number of shards, as at MIT.
    public static func shard(of key: String) -> Int {
        let hash: UInt32 = key.utf8.reduce(2_166_136_261) { ($0 ^ UInt32($1)) &* 16_777_619 }
        return Int(hash % UInt32(shardCount))
    }

    /// Returns the next configuration, in which this group has its share of the shards.
    public func joining(_ group: Int, servers: [String]) -> ShardMap { next(setting: group, to: servers) }

    /// Returns the next configuration, in which the other groups have this group's shards.
    public func leaving(_ group: Int) -> ShardMap { next(setting: group, to: nil) }

    /// Moves as few shards as possible, until no two groups' shares differ by more than one.
    private func next(setting group: Int, to servers: [String]?) -> ShardMap {
        var next: ShardMap = self
        next.number += 1
        next.groups[group] = servers
        for shard in shards.indices where next.groups[shards[shard]] == nil {
            next.shards[shard] = next.loads.min { $0.count < $1.count }?.group ?? 0
        }
        while let fullest = next.loads.max(by: { $0.count < $1.count }),
            let emptiest = next.loads.min(by: { $0.count < $1.count }), fullest.count > emptiest.count + 1,
            let shard = next.shards.firstIndex(of: fullest.group)
        {
            next.shards[shard] = emptiest.group
        }
        return next
    }

    private var loads: [(group: Int, count: Int)] {
        groups.keys.sorted().map { group in (group, shards.count { $0 == group }) }
    }
}

extension ShardMap: LosslessStringConvertible {
    /// The configuration as a value for the store, such as `2|2,2,2,2,2,2,1,1,1,1,1,1|1,S1.0|2,S2.0`: its number, the
    /// shards' owners, and each group with its servers. Equal configurations have equal descriptions.
    public var description: String {
        let members: [[String]] = groups.sorted { $0.key < $1.key }.map { ["\($0.key)"] + $0.value }
        return ([["\(number)"], shards.map(String.init)] + members).map { $0.joined(separator: ",") }
            .joined(separator: "|")
    }

    /// Reads a `description`. Returns nil for any other text.
    public init?(_ description: String) {
        let fields: [[String]] = description.split(separator: "|").map { $0.split(separator: ",").map(String.init) }
        guard fields.count >= 2 else { return nil }
        number = fields[0].first.flatMap { Int($0) } ?? 0
        shards = fields[1].compactMap { Int($0) }
        for field in fields.dropFirst(2) { groups[field.first.flatMap { Int($0) } ?? 0] = Array(field.dropFirst()) }
        guard shards.count == Self.shardCount, self.description == description else { return nil }
    }
}
