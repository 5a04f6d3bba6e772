import LabKit

/// A caller's view of the servers of one Raft group.
public final class ServerGroup {
    private let servers: [Peer]

    /// - Parameter servers: all servers of the group, in any order.
    public init(_ servers: [Peer]) {
        self.servers = servers
    }

    /// Sends a request to each server in turn, until one of them executes it.
    /// - Returns: the result, or nil if no server returned one. After nil, the request may or may not have been
    ///   executed.
    public func ask<Request: RPC, Response>(_ request: Request) async -> Response?
    where Request.Reply == ServerReply<Response> {
        // 3A: Call one server at a time (3A.1). Then add a timeout, and remember the leader.
        // Sources/Lab3KVRaft/HANDOUT.md#step-2-find-the-leader-quickly
        nil
    }
}
