import Lab3KVRaft
import LabKit

/// The state machine of the shard master: the list of all configurations so far. Commands only append to the list.
struct ConfigurationHistory: StateMachine {
    /// An administrator's request.
    enum Command: Codable, Sendable {
        case join(groups: [Int: [String]])
        case leave(groups: [Int])
        case move(shard: Int, group: Int)
        /// Reads the configuration with this number, or the latest one if there is none.
        case query(number: Int)
    }

    private(set) var configurations: [ShardConfig]

    /// - Parameter shards: the number of shards.
    init(shards: Int) {
        configurations = [ShardConfig(shards: shards)]
    }

    private var latest: ShardConfig { configurations[configurations.count - 1] }

    /// Executes a command.
    /// - Returns: the requested configuration for a query, and the latest configuration for any other command.
    mutating func apply(_ command: Command) -> ShardConfig? {
        switch command {
        case .join(let groups):
            add(groups: latest.groups.merging(groups) { $1 })
        case .leave(let groups):
            add(groups: latest.groups.filter { !groups.contains($0.key) })
        case .move(let shard, let group):
            guard latest.shards.indices.contains(shard), latest.groups[group] != nil else { break }
            var shards = latest.shards
            shards[shard] = group
            add(shards: shards, groups: latest.groups)
        case .query(let number):
            return configurations.indices.contains(number) ? configurations[number] : latest
        }
        return latest
    }

    /// Appends a configuration with these groups, and rebalances the shards among them.
    private mutating func add(groups: [Int: [String]]) {
        add(shards: latest.shards.rebalanced(among: groups.keys.sorted()), groups: groups)
    }

    private mutating func add(shards: [Int], groups: [Int: [String]]) {
        configurations.append(ShardConfig(number: latest.number + 1, shards: shards, groups: groups))
    }

    static func isReadOnly(_ command: Command) -> Bool {
        if case .query = command { true } else { false }
    }
}
