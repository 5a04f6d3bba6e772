import LabKit

struct Entry: Codable, Sendable {
    var term: Int
    /// Nil for a leader's no-op.
    var command: [UInt8]?
}

/// Everything on the disk except the snapshot's bytes.
struct Stable: Codable, Sendable {
    var term = 0
    var voteTerm = 0
    var vote = 0
    var snapshotIndex = 0
    var snapshotTerm = 0
    var entries: [Entry] = []

    var last: Int { snapshotIndex + entries.count }
    var lastTerm: Int { entries.last?.term ?? snapshotTerm }
    var votedFor: Int? { voteTerm == term && term > 0 ? vote : nil }

    func term(at index: Int) -> Int? {
        if index == snapshotIndex { return snapshotTerm }
        return index > snapshotIndex && index <= last ? entries[index - snapshotIndex - 1].term : nil
    }

    mutating func compact(upTo index: Int, term: Int) {
        entries = self.term(at: index) == term ? Array(entries[(index - snapshotIndex)...]) : []
        (snapshotIndex, snapshotTerm) = (index, term)
    }
}

struct Answer: Codable, Sendable {
    var term: Int
    var isSuccess = false
    var lastIndex = 0
}

struct RequestVote: RPC {
    typealias Reply = Answer
    var term: Int
    var candidate: Int
    var lastIndex: Int
    var lastTerm: Int
    var isPreVote: Bool
}

/// A heartbeat sets only the term and the leader.
struct AppendEntries: RPC {
    typealias Reply = Answer
    var term: Int
    var leader: Int
    var prevIndex = 0
    var prevTerm = 0
    var entries: [Entry] = []
    var commit = 0
}

struct InstallSnapshot: RPC {
    typealias Reply = Answer
    var term: Int
    var leader: Int
    var lastIndex: Int
    var lastTerm: Int
    var data: [UInt8]
}
