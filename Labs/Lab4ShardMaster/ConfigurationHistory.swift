import LabKit

/// The state machine of the shard master: the list of all configurations so far.
struct ConfigurationHistory: Codable, Sendable {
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

    /// Executes a command.
    /// - Returns: the requested configuration for a query, and the latest configuration for any other command. It is
    ///   never nil, but Lab 3's `StateMachine` requires an optional.
    mutating func apply(_ command: Command) -> ShardConfig? {
        // 4A: Answer a query, or append the configuration that the command produces (4A.2, 4A.4).
        // Sources/Lab4ShardMaster/HANDOUT.md#step-2-replicate-the-configurations
        configurations[0]
    }
}
