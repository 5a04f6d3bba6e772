import Lab2Raft
import LabKit

/// A server of the shard master.
///
/// You can reuse your code from Lab 3: make the types that you need public there, and `import Lab3KVRaft`.
/// See Sources/Lab4ShardMaster/HANDOUT.md#the-interface
public actor ShardMaster: ShardMasterServer {
    /// The machine that this actor runs on.
    public nonisolated let node: Node
    /// The server's Raft instance.
    public nonisolated let raft: Raft
    private var history: ConfigurationHistory

    /// Creates a server, either new or after a restart.
    public init(node: Node, peers: [Peer], me: Int, shards: Int) {
        self.node = node
        history = ConfigurationHistory(shards: shards)
        // 4A: Execute the committed commands, as in Lab 3.
        // Sources/Lab4ShardMaster/HANDOUT.md#step-2-replicate-the-configurations
        raft = Raft(node: node, peers: peers, me: me, apply: { _ in })
    }

    /// Serves clerks until the machine crashes.
    public func run() async throws {
        node.serve(ShardMasterRequest.self) { await self.handle($0) }
        try await raft.run()
    }

    private func handle(_ request: ShardMasterRequest) async -> ShardMasterRequest.Reply {
        node.log("begin here (Lab 4A): handle() executes nothing yet")
        return ShardMasterRequest.Reply(config: nil)
    }

    /// Reports the server's state to the graders.
    public func inspect() -> ShardMasterState {
        // 4A: Also report the size of the duplicate table and the number of waiting requests (4A.11).
        ShardMasterState(configurations: history.configurations, duplicateTableEntries: 0, waitingRequests: 0)
    }

    /// Divides the shards among the groups.
    public static func rebalanced(_ shards: [Int], among groups: [Int: [String]]) -> [Int] {
        shards.rebalanced(among: groups.keys.sorted())
    }
}
