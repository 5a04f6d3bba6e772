import LabKit

/// What comes back at once from whoever got a letter: that it did, and nothing else.
struct Received: Codable, Sendable {}

/// A message that is answered, if at all, by another one.
protocol Letter: RPC where Reply == Received {
    var term: Int { get }
}

struct VoteRequest: Letter {
    typealias Reply = Received
    var term: Int
    var from: Int
    var lastIndex: Int
    var lastTerm: Int
}

struct VoteResponse: Letter {
    typealias Reply = Received
    var term: Int
    var from: Int
    var isGranted: Bool
}

struct Append: Letter {
    typealias Reply = Received
    var term: Int
    var from: Int
    var previousIndex: Int
    var previousTerm: Int
    var entries: [Entry]
    var commit: Int
}

struct AppendResponse: Letter {
    typealias Reply = Received
    var term: Int
    var from: Int
    /// How far the logs agree, or the index that was refused.
    var index: Int
    /// Where the leader may look next, if this is a refusal.
    var hint: Hint?

    struct Hint: Codable, Sendable {
        var index: Int
        var term: Int
    }
}

struct Heartbeat: Letter {
    typealias Reply = Received
    var term: Int
    var from: Int
    /// No more than this follower is known to have.
    var commit: Int
}

struct HeartbeatResponse: Letter {
    typealias Reply = Received
    var term: Int
    var from: Int
}
