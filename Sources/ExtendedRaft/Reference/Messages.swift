import LabKit

/// A request that the core wants to send. A leader numbers its requests to each follower, so that `PeerProgress` can
/// recognize the end of the latest one. The number is not part of the message.
enum Request {
    case vote(RequestVote)
    case entries(AppendEntries, number: Int)
    case snapshot(InstallSnapshot, number: Int)
}

/// Figure 2, RequestVote RPC. Candidates send it to gather votes.
public struct RequestVote: RPC {
    /// The candidate's term.
    var term: Int
    /// The candidate that requests the vote.
    var candidateID: Int
    /// The index of the candidate's last log entry.
    var lastLogIndex: Int
    /// The term of the candidate's last log entry.
    var lastLogTerm: Int

    /// The voter's reply.
    public struct Reply: Codable, Sendable, Equatable {
        /// The voter's current term, so that the candidate can update its own.
        var term: Int
        /// Whether the candidate received the vote.
        var voteGranted: Bool
    }
}

/// Figure 2, AppendEntries RPC. The leader sends it to replicate entries, and as a heartbeat.
public struct AppendEntries: RPC {
    /// The leader's term.
    var term: Int
    /// The leader's server ID.
    var leaderID: Int
    /// The index of the entry just before the new ones.
    var prevLogIndex: Int
    /// The term of the entry at `prevLogIndex`.
    var prevLogTerm: Int
    /// The entries to store. There may be none.
    var entries: [LogEntry]
    /// The leader's `commitIndex`.
    var leaderCommit: Int
    /// The memberships that the entries carry, or nil if they carry none (Lab 7).
    var memberships: [MembershipEntry]?

    /// The index of the last new entry, or `prevLogIndex` if there are none. If a follower accepts this request, its
    /// log matches the leader's up to this index.
    var lastIndex: Int { prevLogIndex + entries.count }

    /// This request without the entries that are covered by a snapshot with the given last index and term.
    func dropping(upTo index: Int, term: Int) -> AppendEntries {
        guard prevLogIndex < index else { return self }
        var rest = self
        rest.entries.removeFirst(min(index - prevLogIndex, entries.count))
        (rest.prevLogIndex, rest.prevLogTerm) = (index, term)
        return rest
    }

    /// The follower's reply.
    public struct Reply: Codable, Sendable, Equatable {
        /// The follower's current term, so that the leader can update its own.
        var term: Int
        /// Whether the follower had an entry that matches `prevLogIndex` and `prevLogTerm`, and stored the new ones.
        var success: Bool
        /// Why the consistency check failed, if it did.
        var conflict: Conflict?
    }

    /// Describes the follower's log where the consistency check failed. With it, the leader can skip a whole term of
    /// conflicting entries in one round trip (end of section 5.3).
    struct Conflict: Codable, Sendable, Equatable {
        /// The term of the follower's entry at `prevLogIndex`, or nil if its log is too short.
        var term: Int?
        /// The first index of that term in the follower's log. If the log is too short, the index after its last entry.
        var index: Int
    }
}

/// Figure 13, InstallSnapshot RPC. The leader sends it when it has discarded entries that a follower needs. Unlike in
/// the paper, the whole snapshot is sent in one message.
public struct InstallSnapshot: RPC {
    /// The leader's term.
    var term: Int
    /// The leader's server ID.
    var leaderID: Int
    /// The index of the last entry that the snapshot covers.
    var lastIncludedIndex: Int
    /// The term of the entry at `lastIncludedIndex`.
    var lastIncludedTerm: Int
    /// The service's state after it applied that entry.
    var data: [UInt8]
    /// The membership in effect at `lastIncludedIndex`, or nil if it is still the initial one (Lab 7).
    var membership: MembershipEntry?

    /// The follower's reply.
    public struct Reply: Codable, Sendable, Equatable {
        /// The follower's current term, so that the leader can update its own.
        var term: Int
    }
}
