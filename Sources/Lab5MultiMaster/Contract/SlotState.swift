/// A client's request to replace a key's value or append to it.
public struct Write: Codable, Hashable, Sendable {
    /// Identifies the write. A client that retries uses the same ID, even at another replica.
    public var id: RequestID
    /// The key to write.
    public var key: String
    /// The text to write.
    public var value: String
    /// Whether the text is appended to the key's value instead of replacing it.
    public var isAppend: Bool

    /// - Parameters:
    ///   - id: identifies the write.
    ///   - key: the key to write.
    ///   - value: the text to write.
    ///   - isAppend: whether the text is appended to the key's value.
    public init(id: RequestID, key: String, value: String, isAppend: Bool) {
        self.id = id
        self.key = key
        self.value = value
        self.isAppend = isAppend
    }
}

/// The value of a slot: a write and its dependencies.
public struct SlotValue: Codable, Hashable, Sendable {
    /// The write, or nil for an empty slot.
    public var write: Write?
    /// The slots that were known when this one was proposed, including itself. It may have to be applied after them.
    public var dependencies: Frontier

    /// - Parameters:
    ///   - write: the write, or nil for an empty slot.
    ///   - dependencies: the slots that were known when this one was proposed, including itself.
    public init(write: Write?, dependencies: Frontier) {
        self.write = write
        self.dependencies = dependencies
    }
}

/// A replica's state for one slot.
public struct SlotState: Codable, Hashable, Sendable {
    /// The largest ballot that the replica has promised. It refuses all smaller ballots.
    public var promised = Ballot.zero
    /// The replica's value for the slot, or nil if it has none.
    public var value: SlotValue?
    /// The ballot in which the replica accepted that value, or zero if it has only recorded it.
    public var voted = Ballot.zero
    /// Whether the replica knows that the value is decided.
    public var isCommitted = false

    /// Creates the state of an unknown slot.
    public init() {}
}
