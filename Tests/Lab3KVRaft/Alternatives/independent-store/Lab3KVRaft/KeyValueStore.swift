/// The keys and their values.
public struct KeyValueStore: StateMachine {
    /// An operation on one key.
    public enum Command: Codable, Sendable {
        case get(key: String)
        case put(key: String, value: String)
        case append(key: String, value: String)
    }

    private var values: [String: String] = [:]

    /// Creates an empty store.
    public init() {}

    /// Executes a command.
    public mutating func apply(_ command: Command) -> String? {
        switch command {
        case .get(let key): return values[key] ?? ""
        case .put(let key, let value): values[key] = value
        case .append(let key, let value): values[key, default: ""] += value
        }
        return ""
    }

    /// Whether a command changes nothing.
    public static func isReadOnly(_ command: Command) -> Bool {
        if case .get = command { true } else { false }
    }
}
