import LabKit

actor Client: NodeActor {
    nonisolated let node: Node
    private let peers: [Peer]
    private var sequence: Int = 0

    init(node: Node, peers: [Peer]) {
        self.node = node
        self.peers = peers
    }

    func write(_ value: Int) async throws {
        sequence += 1
        _ = try await call(peers[0], Write(client: node.name, sequence: sequence, value: value))
    }

    func read() async throws -> Int? { try await call(peers[1], Read()).value }

    private func call<Request: RPC>(_ peer: Peer, _ request: Request) async throws -> Request.Reply {
        while true {
            if let reply = await peer.call(request, timeout: .milliseconds(200)) { return reply }
            try await node.clock.sleep(for: .milliseconds(10))
        }
    }
}
