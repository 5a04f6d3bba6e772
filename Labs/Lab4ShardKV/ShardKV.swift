import Lab2Raft
import Lab4ShardMaster
import LabKit

/// A server of one group of the sharded key/value service.
///
/// See Sources/Lab4ShardKV/HANDOUT.md#the-interface
public actor ShardKV: ShardKVServer {
    /// The machine that this server runs on.
    public nonisolated let node: Node
    /// The server's Raft instance.
    public nonisolated let raft: Raft
    private var store: ShardStore
    private let master: Lab4ShardMaster.Clerk
    private let connect: Connect

    /// Creates a server, either new or after a restart.
    public init(
        node: Node, peers: [Peer], me: Int, maxRaftState: Int?, group: Int, masters: [Peer],
        connect: @escaping Connect
    ) {
        self.node = node
        self.connect = connect
        store = ShardStore(group: group)
        master = Lab4ShardMaster.Clerk(node: node, servers: masters)
        // 4B: Execute the committed commands, as in Lab 3.
        raft = Raft(node: node, peers: peers, me: me, apply: { _ in })
    }

    /// Serves clerks, follows the configurations and moves shards until the machine crashes.
    public func run() async throws {
        node.serve(ShardKVRequest.self) { await self.handle($0) }
        node.log("begin here (Lab 4B): nobody asks the shard master for configurations yet")
        // 4B: While this server is the leader, poll for the next configuration (4B.3) and move shards.
        // Sources/Lab4ShardKV/HANDOUT.md#step-2-move-shards
        try await raft.run()
    }

    private func handle(_ request: ShardKVRequest) async -> ShardKVRequest.Reply {
        // 4B: Submit the command to Raft, and wait for its result.
        // Sources/Lab4ShardKV/HANDOUT.md#step-1-serve-clients-in-one-group
        .notLeader
    }

    /// Reports the server's state to the graders.
    public func inspect() -> ShardKVState {
        // 4B: Also report the served shards (4B.24), the size of the duplicate tables, and the waiting requests.
        ShardKVState(configuration: store.configuration, serves: [], duplicateTableEntries: 0, waitingRequests: 0)
    }
}
