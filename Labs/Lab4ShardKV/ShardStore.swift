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

    /// The result of a command.
    enum Response: Codable, Sendable {
        /// The key's value for a get, and an empty string for a put or an append.
        case value(String)
        /// The group does not serve the key's shard, or does not serve it yet.
        case wrongGroup
        // 4B: Add a result for the commands that you add.
    }

    private let group: Int
    private(set) var configuration = ShardConfig()

    /// - Parameter group: the group's number.
    init(group: Int) {
        self.group = group
    }

    /// Executes a command.
    /// - Returns: the result, or nil if no client is waiting for it any more, as in Lab 3's `StateMachine`.
    mutating func apply(_ command: Command) -> Response? {
        // 4B: Execute a client's command only if this group serves its shard (4B.1).
        .wrongGroup
    }
}
