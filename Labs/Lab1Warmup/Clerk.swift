import LabKit

/// The client side of the store. It turns each operation into a request to the server.
public actor Clerk: WarmupClerk {
    /// The client's machine.
    public nonisolated let node: Node
    private let server: Peer

    /// Creates a clerk.
    public init(node: Node, server: Peer) {
        self.node = node
        self.server = server
    }

    /// Returns the value of a key, or an empty string if it has none.
    public func get(_ key: String) async throws -> String {
        try await send(Get(key: key)).value
    }

    /// Adds text to the end of a key's value.
    public func append(_ key: String, _ text: String) async throws {
        _ = try await send(Append(key: key, text: text))
    }

    /// Sends a request again and again until a reply arrives.
    private func send<Request: RPC>(_ request: Request) async throws -> Request.Reply {
        while true {
            if let reply = await server.call(request) { return reply }
            try await node.clock.sleep(for: .milliseconds(20))
        }
    }
}
