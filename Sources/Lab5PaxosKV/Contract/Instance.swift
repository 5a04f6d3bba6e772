/// One instance of Paxos, which decides the value of one version of a key. Instances are independent.
public struct Instance: Codable, Hashable, Comparable, Sendable {
    /// The key.
    public var key: String
    /// The version, counted from 1.
    public var version: Int

    /// - Parameters:
    ///   - key: the key.
    ///   - version: the version, counted from 1.
    public init(key: String, version: Int) {
        self.key = key
        self.version = version
    }

    /// Orders instances by key, then by version.
    public static func < (left: Instance, right: Instance) -> Bool {
        (left.key, left.version) < (right.key, right.version)
    }
}

/// Identifies a write. Two writes never have the same ID, even if they write the same text.
public struct RequestID: Codable, Hashable, Sendable {
    /// The clerk's ID, which is unique among clerks.
    public var client: UInt64
    /// The number of the write, which is unique among that clerk's writes.
    public var sequence: Int

    /// - Parameters:
    ///   - client: the clerk's ID.
    ///   - sequence: the number of the write, which is unique among that clerk's writes.
    public init(client: UInt64, sequence: Int) {
        self.client = client
        self.sequence = sequence
    }
}

/// A proposed value: a text and the ID of the write that produced it.
public struct PaxosValue: Codable, Hashable, Sendable {
    /// The ID of the write.
    public var id: RequestID
    /// The key's value in this version.
    public var content: String

    /// - Parameters:
    ///   - id: the ID of the write.
    ///   - content: the key's value in this version.
    public init(id: RequestID, content: String) {
        self.id = id
        self.content = content
    }
}

/// A proposal that an acceptor has accepted.
public struct Vote: Codable, Hashable, Sendable {
    /// The ballot of the proposal.
    public var ballot: Ballot
    /// The accepted value.
    public var value: PaxosValue

    /// - Parameters:
    ///   - ballot: the ballot of the proposal.
    ///   - value: the accepted value.
    public init(ballot: Ballot, value: PaxosValue) {
        self.ballot = ballot
        self.value = value
    }
}

/// An acceptor's state for one instance.
public struct AcceptorState: Codable, Hashable, Sendable {
    /// The largest ballot that the acceptor has promised. It refuses all smaller ballots.
    public var promised: Ballot
    /// The proposal that the acceptor accepted last.
    public var vote: Vote?

    /// Creates a state. By default, the acceptor has promised and accepted nothing.
    /// - Parameters:
    ///   - promised: the largest ballot that the acceptor has promised.
    ///   - vote: the proposal that the acceptor accepted last.
    public init(promised: Ballot = .zero, vote: Vote? = nil) {
        self.promised = promised
        self.vote = vote
    }
}
