import LabKit

/// The state machine of one group.
///
/// 4B: Store the shards here, and everything that a migration needs, so that a snapshot contains all of it.
/// Sources/Lab4ShardKV/HANDOUT.md#step-3-survive-crashes
struct ShardStore: Codable, Sendable {
    /// The type of the commands in the log.
    enum Command: Codable, Sendable {
        case get(key: String)
        case put(key: String, value: String)
        case append(key: String, value: String)
        // 4B: Add commands for a new configuration and for the steps of a migration, which also change the state.
    }

    private let group: Int
    private(set) var configuration = ShardConfig()

    /// - Parameter group: the group's number.
    init(group: Int) {
        self.group = group
    }

    /// Executes a command.
    /// - Returns: the key's value for a get, or nil if this group does not serve the key's shard.
    mutating func apply(_ command: Command) -> String? {
        // 4B: Execute a client's command only if this group serves its shard (4B.1).
        nil
    }
}
