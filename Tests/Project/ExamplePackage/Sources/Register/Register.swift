import LabKit

/// Stores a value. The ID lets the primary recognise a write that a client sends again.
struct Write: RPC {
    struct Reply: Codable {}
    let id: Int
    let value: Int
}

/// Copies the primary's value to the backup.
struct Replicate: RPC {
    struct Reply: Codable {}
    let version: Int
    let value: Int?
}

/// Returns the backup's value.
struct Read: RPC {
    struct Reply: Codable { let value: Int? }
}

/// One of two servers. Server 0, the primary, orders the writes. Server 1, the backup, answers the reads.
public actor Server: LabActor {
    /// The machine that it runs on.
    public nonisolated let node: Node
    private let backup: Peer
    private var latest: Replicate = Replicate(version: 0, value: nil)
    private var written: Set<Int> = []

    /// Creates a server that knows both servers.
    public init(node: Node, peers: [Peer]) {
        (self.node, backup) = (node, peers[1])
    }

    /// Registers the handlers.
    public func run() async throws {
        node.serve(Write.self) { await self.handle($0) }
        node.serve(Replicate.self) { await self.handle($0) }
        node.serve(Read.self) { _ in Read.Reply(value: await self.latest.value) }
    }

    private func handle(_ write: Write) async -> Write.Reply? {
        if written.insert(write.id).inserted { latest = Replicate(version: latest.version + 1, value: write.value) }
        // A write is complete only when the backup has it.
        guard await backup.call(latest) != nil else { return nil }
        return Write.Reply()
    }

    private func handle(_ copy: Replicate) -> Replicate.Reply {
        if copy.version > latest.version { latest = copy }
        return Replicate.Reply()
    }
}

/// A client. It repeats each request until it gets a reply.
public actor Client: NodeActor {
    /// The machine that it runs on.
    public nonisolated let node: Node
    private let peers: [Peer]

    /// Creates a client of both servers.
    public init(node: Node, peers: [Peer]) {
        (self.node, self.peers) = (node, peers)
    }

    /// Replaces the value.
    public func write(_ value: Int) async throws {
        _ = try await call(peers[0], Write(id: Int.random(in: 0..<Int.max, using: &node.random), value: value))
    }

    /// Returns the value, or nil before the first write.
    public func read() async throws -> Int? { try await call(peers[1], Read()).value }

    private func call<Request: RPC>(_ peer: Peer, _ request: Request) async throws -> Request.Reply {
        while true {
            if let reply = await peer.call(request, timeout: .milliseconds(200)) { return reply }
            try await node.clock.sleep(for: .milliseconds(10))
        }
    }
}
