import Lab2Raft
import Lab3KVRaft
import Lab4ShardMaster
import LabKit

/// A server of one group.
public actor ShardKV: ShardKVServer {
    /// The machine that this runs on.
    public nonisolated let node: Node
    /// This server's Raft.
    public nonisolated var raft: Raft { replica.raft }
    private let replica: Replica<ShardStore>
    private let master: Lab4ShardMaster.Clerk
    private let connect: Connect
    private var store: ShardStore { replica.assumeIsolated { $0.machine } }
    private var busy: Set<Move> = []

    /// Creates a server, or restarts one from its disk.
    public init(
        node: Node, peers: [Peer], me: Int, maxRaftState: Int?, group: Int, masters: [Peer],
        connect: @escaping Connect
    ) {
        self.node = node
        self.connect = connect
        master = Lab4ShardMaster.Clerk(node: node, servers: masters)
        replica = Replica(ShardStore(group: group), node: node, peers: peers, me: me, maxRaftState: maxRaftState)
    }

    /// Runs until the server crashes.
    public func run() async throws {
        node.serve(ShardKVRequest.self) { await self.replica.execute(.client($0.request)) }
        node.serve(Pull.self) { await self.handle($0) }
        node.serve(Received.self) { await self.replica.execute(.delete($0.move)) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.replica.run() }
            group.addTask { try await self.poll() }
            group.addTask { try await self.migrate() }
            for try await _ in group {}
        }
    }

    private func poll() async throws {
        var noopTerm = 0
        while true {
            try await node.clock.sleep(for: .milliseconds(80))
            let status = await raft.status()
            guard status.isLeader else { continue }
            if noopTerm != status.term {
                noopTerm = status.term
                _ = await replica.execute(.noop)
            }
            guard store.missing.isEmpty else { continue }
            let next = try await master.query(store.configuration.number + 1)
            if next.number == store.configuration.number + 1 { _ = await replica.execute(.configure(next)) }
        }
    }

    private func migrate() async throws {
        while true {
            try await node.clock.sleep(for: .milliseconds(80))
            guard await raft.status().isLeader else { continue }
            for (move, servers) in store.missing where busy.insert(move).inserted {
                Task {
                    await pull(move, from: servers); busy.remove(move)
                }
            }
            for (move, servers) in store.owed where busy.insert(move).inserted {
                Task {
                    await acknowledge(move, to: servers); busy.remove(move)
                }
            }
        }
    }

    private func pull(_ move: Move, from servers: [String]) async {
        guard let shard = await ServerGroup(servers.map(connect)).ask(Pull(move: move)) else { return }
        _ = await replica.execute(.install(move, shard))
    }

    private func handle(_ pull: Pull) -> Pull.Reply {
        store.setAside[pull.move].map { .done($0) } ?? .notLeader
    }

    private func acknowledge(_ move: Move, to servers: [String]) async {
        guard await ServerGroup(servers.map(connect)).ask(Received(move: move)) != nil else { return }
        _ = await replica.execute(.acknowledged(move))
    }

    /// The state that the tests check.
    public func inspect() -> ShardKVState {
        replica.assumeIsolated {
            ShardKVState(
                configuration: $0.machine.configuration, serves: $0.machine.serving.keys.sorted(),
                duplicateTableEntries: $0.machine.serving.values.reduce(0) { $0 + $1.duplicateTableEntries },
                waitingRequests: $0.waitingRequests)
        }
    }
}
