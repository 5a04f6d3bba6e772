import LabKit

/// An empty reply, which only acknowledges that a message arrived.
struct Received: Codable, Sendable {}

/// A one-way message. Any response is sent as a separate message.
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
    /// In a rejection, the position that the leader should probe next.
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
    /// The leader's commit index, capped at this follower's match index.
    var commit: Int
}

struct HeartbeatResponse: Letter {
    typealias Reply = Received
    var term: Int
    var from: Int
}
