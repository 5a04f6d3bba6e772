/// The three roles of Figure 4 in the Raft paper, for example `.candidate`.
public enum Role: String, Sendable, Codable {
    /// Responds to leaders and candidates, and sends no requests.
    case follower
    /// Requests votes, because its election timeout elapsed.
    case candidate
    /// Accepts commands and replicates them.
    case leader
}

/// The variables of a Raft server, as Figure 2 names them.
///
/// ```swift
/// return RaftState(
///     role: .leader, term: 3, votedFor: me, lastIndex: log.lastIndex, lastTerm: log.lastTerm, commitIndex: 2)
/// ```
public struct RaftState: Sendable, Equatable {
    /// The server's current role.
    public var role: Role
    /// `currentTerm`.
    public var term: Int
    /// `votedFor`: the ID of the candidate that received this server's vote in this term, or nil.
    public var votedFor: Int?
    /// The index of the last entry in the log; 0 if there is none.
    public var lastIndex: Int
    /// The term of the last entry in the log; 0 if there is none.
    public var lastTerm: Int
    /// `commitIndex`.
    public var commitIndex: Int
    /// The index of the last entry that a snapshot has replaced; 0 if there is no snapshot (Lab 3B).
    public var snapshotIndex: Int

    /// - Parameters:
    ///   - role: the server's current role.
    ///   - term: `currentTerm`.
    ///   - votedFor: the ID of the candidate that received its vote in this term, or nil.
    ///   - lastIndex: the index of the last entry in the log; 0 if there is none.
    ///   - lastTerm: the term of the last entry in the log; 0 if there is none.
    ///   - commitIndex: `commitIndex`.
    ///   - snapshotIndex: the index of the last entry that a snapshot has replaced; 0 if there is none (Lab 3B).
    public init(
        role: Role, term: Int, votedFor: Int?, lastIndex: Int, lastTerm: Int, commitIndex: Int, snapshotIndex: Int = 0
    ) {
        self.role = role
        self.term = term
        self.votedFor = votedFor
        self.lastIndex = lastIndex
        self.lastTerm = lastTerm
        self.commitIndex = commitIndex
        self.snapshotIndex = snapshotIndex
    }
}
