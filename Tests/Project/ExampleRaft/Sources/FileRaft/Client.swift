import LabKit

actor Client: NodeActor {
    nonisolated let node: Node
    private let peers: [Peer]
    private var leader: Int = 0
    private var sequence: Int = 0

    init(node: Node, peers: [Peer]) {
        self.node = node
        self.peers = peers
    }

    func append(_ value: String, to key: String) async throws {
        sequence += 1
        let command: Append = Append(client: node.name, sequence: sequence, key: key, value: value)
        try await call(Write(command: command)) { $0.isDone ? () : nil }
    }

    func read(_ key: String) async throws -> String { try await call(Read(key: key), \.value) }

    /// Tries the servers in turn, until a reply has a result.
    private func call<Request: RPC, Value>(_ request: Request, _ result: (Request.Reply) -> Value?) async throws
        -> Value
    {
        while true {
            if let value = await peers[leader].call(request, timeout: .milliseconds(300)).flatMap(result) {
                return value
            }
            leader = (leader + 1) % peers.count
            if leader == 0 { try await node.clock.sleep(for: .milliseconds(50)) }
        }
    }
}
