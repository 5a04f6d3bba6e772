/// An assignment of shards to groups of servers. The shard master keeps a numbered sequence of these configurations.
///
/// ```swift
/// let config = ShardConfig(
///     number: 1, shards: Array(repeating: 100, count: 10), groups: [100: ["S100.0", "S100.1"]])
/// let owner = config.shards[config.shard(of: "x")]
/// ```
public struct ShardConfig: Codable, Sendable, Equatable {
    /// The default number of shards.
    public static let shardCount = 10

    /// The value in `shards` that means "no group". Real groups have larger numbers.
    public static let nobody = 0

    /// The configuration's index in the sequence. Configuration 0 has no groups.
    public var number: Int
    /// The group that owns each shard, or `ShardConfig.nobody`.
    public var shards: [Int]
    /// The names of each group's servers. `connect` turns a name into a peer.
    public var groups: [Int: [String]]

    /// Creates a configuration.
    /// - Parameters:
    ///   - number: the configuration's index in the sequence.
    ///   - shards: the group that owns each shard.
    ///   - groups: the names of each group's servers.
    public init(number: Int, shards: [Int], groups: [Int: [String]]) {
        self.number = number
        self.shards = shards
        self.groups = groups
    }

    /// Creates configuration 0, which has no groups.
    /// - Parameter shards: the number of shards.
    public init(shards: Int = shardCount) {
        self.init(number: 0, shards: Array(repeating: Self.nobody, count: shards), groups: [:])
    }

    /// Returns the shard of a key. For a key of one letter, this is the letter's code modulo the number of shards, as
    /// at MIT.
    public func shard(of key: String) -> Int {
        let hash = key.utf8.reduce(0 as UInt) { $0 &* 31 &+ UInt($1) }
        return Int(hash % UInt(shards.count))
    }
}
