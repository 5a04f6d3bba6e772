import ProtocolTesting

@testable import Harness
@testable import HarnessCore

struct Store: RPC {
    struct Reply: Codable { let value: Int? }
    /// Nil only reads.
    let value: Int?
}

/// A register on one server.
actor Cell: LabActor {
    nonisolated let node: Node
    private let saves: Bool
    private(set) var value: Int?

    init(node: Node, saves: Bool = true) {
        (self.node, self.saves) = (node, saves)
        value = node.disk.load(Int.self)
    }

    func run() async throws { node.serve(Store.self) { await self.handle($0) } }

    private func handle(_ store: Store) -> Store.Reply {
        value = store.value ?? value
        if saves, let new = store.value { node.disk.save(new) }
        return Store.Reply(value: value)
    }
}

actor CellClient: NodeActor {
    nonisolated let node: Node
    private let peers: [Peer]

    init(node: Node, peers: [Peer]) { (self.node, self.peers) = (node, peers) }

    @discardableResult
    func store(_ value: Int?, at server: Int = 0) async -> Store.Reply? {
        await peers[server].call(Store(value: value), timeout: .milliseconds(200))
    }

    func use(_ body: @Sendable (NodeFiles) async throws -> Void) async rethrows { try await body(node.files) }
}

/// Runs a scenario with two cells and a client, for one seed.
func runCells(
    saves: Bool = true, seed: UInt64 = 1, judge: Judge = .strict,
    _ body: @escaping @Sendable (CustomCluster, ReplicaGroup<Cell>, CellClient) async throws -> Void
) -> RunResult {
    let scenario = Scenario(CustomCluster.self, (), timeLimit: .seconds(120), judge: judge) { cluster in
        let servers = cluster.addServers(["S0", "S1"]) { node, _, _ in Cell(node: node, saves: saves) }
        let client = cluster.addClient("C0", of: servers, make: CellClient.init)
        try await cluster.world.sleep(for: .milliseconds(1))
        try await body(cluster, servers, client)
    }
    return Series(retries: false) { _ in scenario }.run(seed: seed)
}
