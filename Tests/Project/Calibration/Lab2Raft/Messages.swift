import LabKit

struct LogEntry: Codable, Sendable {
    let term: Int
    let command: [UInt8]
}

struct RequestVote: RPC {
    let term: Int
    let candidateID: Int
    let lastLogIndex: Int
    let lastLogTerm: Int

    struct Reply: Codable, Sendable {
        let term: Int
        let voteGranted: Bool
    }
}

struct AppendEntries: RPC {
    let term: Int
    let leaderID: Int
    let prevLogIndex: Int
    let prevLogTerm: Int
    let entries: [LogEntry]
    let leaderCommit: Int

    struct Reply: Codable, Sendable {
        let term: Int
        let success: Bool
        /// The term of the follower's entry at `prevLogIndex`; nil if its log is shorter.
        var conflictTerm: Int?
        /// Where that term begins, or the index after the follower's last; nil if the logs were not compared.
        var conflictIndex: Int?
    }
}

struct InstallSnapshot: RPC {
    let term: Int
    let leaderID: Int
    let lastIncludedIndex: Int
    let lastIncludedTerm: Int
    let data: [UInt8]

    struct Reply: Codable, Sendable {
        let term: Int
    }
}
