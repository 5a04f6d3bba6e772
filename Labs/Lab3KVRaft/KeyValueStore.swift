/// The state machine of Lab 3: a map from keys to values.
public struct KeyValueStore: StateMachine {
    /// An operation on the store.
    public enum Command: Codable, Sendable {
        /// Reads a key's value.
        case get(key: String)
        /// Replaces a key's value.
        case put(key: String, value: String)
        /// Appends to a key's value.
        case append(key: String, value: String)
    }

    /// Creates an empty store.
    public init() {}

    /// Executes a command.
    /// - Returns: the key's value for a get, and an empty string for a put or an append.
    public mutating func apply(_ command: Command) -> String? {
        // 3A: Store the keys and values, and execute the command on them.
        // Sources/Lab3KVRaft/HANDOUT.md#step-1-execute-commands-through-the-log
        nil
    }
}
