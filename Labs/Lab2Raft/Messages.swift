import LabKit

/// The RequestVote RPC of Figure 2.
public struct RequestVote: RPC {
    // Step 2 (2A): `term`, and the candidate's ID.
    // Step 9 (2B): the index and term of the candidate's last entry.

    /// The voter's reply.
    public struct Reply: Codable, Sendable {
        var term: Int
        var voteGranted: Bool
    }
}

/// The AppendEntries RPC of Figure 2. A request without entries is a heartbeat.
public struct AppendEntries: RPC {
    // Step 3 (2A): `term`.
    // Step 8 (2B): the other arguments of Figure 2.

    /// The follower's reply.
    public struct Reply: Codable, Sendable {
        var term: Int
        var success: Bool
        // Step 12 (2B): the details of a conflict, so that the leader can skip a whole term (2B.21).
    }
}
