import LabKit

/// Everything that a transaction has done. Its start timestamp identifies it.
struct Transaction: Codable, Sendable {
    var start: Int
    var writes: [String: String]
    /// The keys that it locks: those that it writes, and those whose reads must be validated.
    var keys: [String]
}

enum Decision: Codable, Sendable, Equatable {
    case committed(at: Int)
    case aborted
}

/// What a server knows about a transaction.
enum Vote: Codable, Sendable {
    case yes(at: Int)
    case decided(Decision)
}

struct ReadKey: RPC {
    var key: String
    var start: Int

    enum Reply: Codable, Sendable {
        case value(String)
        case locked
    }
}

/// Asks a server to coordinate a commit.
struct Commit: RPC {
    var transaction: Transaction

    typealias Reply = Decision
}

struct Prepare: RPC {
    var transaction: Transaction

    typealias Reply = Vote
}

/// Asks for a vote that a server has already given.
struct AskVote: RPC {
    var start: Int

    typealias Reply = Vote
}

struct Decide: RPC {
    var start: Int
    var decision: Decision

    struct Reply: Codable, Sendable {}
}

extension Peer {
    /// Repeats a request until it has a reply.
    func insist<Request: RPC>(_ request: Request, from node: Node) async throws -> Request.Reply {
        while true {
            if let reply = await call(request, timeout: .milliseconds(150)) { return reply }
            try await node.clock.sleep(for: .milliseconds(20))
        }
    }
}
