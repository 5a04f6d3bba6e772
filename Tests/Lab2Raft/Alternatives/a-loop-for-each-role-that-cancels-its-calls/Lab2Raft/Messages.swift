import LabKit

struct Position: Codable, Sendable, Comparable {
    var term = 0
    var index = 0

    static func < (left: Position, right: Position) -> Bool { (left.term, left.index) < (right.term, right.index) }
}

struct LogEntry: Codable, Sendable {
    var position: Position
    var command: [UInt8]
}

struct VoteRequest: RPC {
    var sender: Int
    var term: Int
    var last: Position

    struct Reply: Codable, Sendable {
        var granted: Bool
        var term: Int
    }
}

struct AppendRequest: RPC {
    var sender: Int
    var term: Int
    var previous: Position
    var commit: Int
    var entries: [LogEntry]

    enum Outcome: Codable, Sendable {
        case stale
        case stored(upTo: Int)
        case tooShort(length: Int)
        case conflict(term: Int, since: Int)
    }

    struct Reply: Codable, Sendable {
        var outcome: Outcome
        var term: Int
    }
}
