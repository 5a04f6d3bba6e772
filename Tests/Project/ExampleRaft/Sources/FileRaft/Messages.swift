import LabKit

struct Append: Codable {
    let client: String
    let sequence: Int
    let key: String
    let value: String
}

struct Entry: Codable {
    let term: Int
    /// Nil in the entry with which a leader begins its term.
    let command: Append?
}

/// The state machine: strings by key, and each client's last sequence number.
struct Store: Codable {
    var values: [String: String] = [:]
    var sequences: [String: Int] = [:]

    mutating func apply(_ command: Append) {
        guard command.sequence > sequences[command.client, default: 0] else { return }
        sequences[command.client] = command.sequence
        values[command.key, default: ""] += command.value
    }
}

struct Snapshot: Codable {
    var index: Int = 0
    var term: Int = 0
    var store: Store = Store()
}

struct RequestVote: RPC {
    struct Reply: Codable {
        let term: Int
        let isGranted: Bool
    }
    let term: Int
    let candidate: Int
    let lastIndex: Int
    let lastTerm: Int
}

/// A follower's reply to entries or to a snapshot.
struct Acknowledgement: Codable {
    let term: Int
    let isAccepted: Bool
    /// The last index that is known to match. In a refusal, the last one that may.
    let index: Int
}

struct AppendEntries: RPC {
    typealias Reply = Acknowledgement
    let term: Int
    let previousIndex: Int
    let previousTerm: Int
    let entries: [Entry]
    let commitIndex: Int
}

struct InstallSnapshot: RPC {
    typealias Reply = Acknowledgement
    let term: Int
    let snapshot: Snapshot
}

struct Write: RPC {
    struct Reply: Codable { let isDone: Bool }
    let command: Append
}

struct Read: RPC {
    /// The value is nil if the server does not lead.
    struct Reply: Codable { let value: String? }
    let key: String
}
