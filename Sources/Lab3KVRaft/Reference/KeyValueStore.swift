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

        /// The key that the command reads or writes.
        public var key: String {
            switch self {
            case .get(let key), .put(let key, _), .append(let key, _): key
            }
        }
    }

    private var values: [String: String] = [:]

    /// Creates an empty store.
    public init() {}

    /// Executes a command.
    /// - Returns: the key's value for a get, and an empty string for a put or an append.
    public mutating func apply(_ command: Command) -> String? {
        switch command {
        case .get(let key): return values[key] ?? ""
        case .put(let key, let value): values[key] = value
        case .append(let key, let value): values[key, default: ""] += value
        }
        return ""
    }

    /// Only a get is read-only.
    public static func isReadOnly(_ command: Command) -> Bool {
        if case .get = command { true } else { false }
    }
}
