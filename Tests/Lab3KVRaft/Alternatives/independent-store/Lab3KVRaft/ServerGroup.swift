import LabKit

/// Finds the leader among some servers.
public final class ServerGroup {
    private let servers: [Peer]
    private var leader = 0

    /// Starts with the first server.
    public init(_ servers: [Peer]) { self.servers = servers }

    /// Tries each server once, starting with the last leader.
    public func ask<Request: RPC, Response>(_ request: Request) async -> Response?
    where Request.Reply == ServerReply<Response> {
        let first = leader
        for offset in servers.indices {
            let i = (first + offset) % servers.count
            if case .done(let response) = await servers[i].call(request, timeout: .milliseconds(500)) {
                leader = i
                return response
            }
        }
        return nil
    }
}
