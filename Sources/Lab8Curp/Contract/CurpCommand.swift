/// Identifies a command across retries, so that servers can detect duplicates, as in RIFL.
public struct CommandID: Codable, Hashable, Comparable, Sendable {
    /// The client's unique ID.
    public var client: UInt64
    /// The command's sequence number within that client, starting at 1.
    public var sequence: Int

    /// - Parameters:
    ///   - client: the client's unique ID.
    ///   - sequence: the command's sequence number within that client, starting at 1.
    public init(client: UInt64, sequence: Int) {
        self.client = client
        self.sequence = sequence
    }

    /// Orders by client, and then by sequence number.
    public static func < (left: CommandID, right: CommandID) -> Bool {
        (left.client, left.sequence) < (right.client, right.sequence)
    }
}

/// A client's operation on one key.
public struct CurpCommand: Codable, Hashable, Sendable {
    /// The kinds of operation. Each returns a string.
    public enum Operation: Codable, Hashable, Sendable {
        /// Returns the value, or the empty string if there is none.
        case get
        /// Replaces the value, and returns the empty string.
        case put(String)
        /// Appends to the value, and returns the empty string.
        case append(String)
        /// Deletes the key as if it had never been written, and returns the empty string.
        case delete
        /// Replaces the value if it equals `old`, and returns the previous value in either case.
        case compareAndSwap(old: String, new: String)
    }

    /// The command's ID.
    public var id: CommandID
    /// An acknowledgement: the client has the results of all its commands with a lower sequence number, so servers may
    /// discard them.
    public var firstIncomplete: Int
    /// The key.
    public var key: String
    /// The operation.
    public var operation: Operation

    /// - Parameters:
    ///   - id: the command's ID.
    ///   - firstIncomplete: the lowest sequence number whose result the client does not have.
    ///   - key: the key.
    ///   - operation: the operation.
    public init(id: CommandID, firstIncomplete: Int, key: String, operation: Operation) {
        self.id = id
        self.firstIncomplete = firstIncomplete
        self.key = key
        self.operation = operation
    }

    /// Whether the command may change the value.
    public var isWrite: Bool { operation != .get }

    /// Whether the order of two commands matters. Commands that do not conflict commute.
    public func conflicts(with other: CurpCommand) -> Bool {
        key == other.key && (isWrite || other.isWrite) && id != other.id
    }
}
