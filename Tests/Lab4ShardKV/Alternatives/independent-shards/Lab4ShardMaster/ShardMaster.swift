import Lab2Raft
import Lab3KVRaft
import LabKit

/// A server of the shard master.
public actor ShardMaster: ShardMasterServer {
    /// The machine that this runs on.
    public nonisolated let node: Node
    /// This server's Raft.
    public nonisolated var raft: Raft { replica.raft }
    private let replica: Replica<ExactlyOnce<ConfigurationHistory>>

    /// Creates a server, or restarts one from its disk.
    public init(node: Node, peers: [Peer], me: Int, shards: Int) {
        self.node = node
        replica = Replica(
            ExactlyOnce(ConfigurationHistory(shards: shards)), node: node, peers: peers, me: me, maxRaftState: nil)
    }

    /// Runs until the server crashes.
    public func run() async throws {
        node.serve(ShardMasterRequest.self) { await self.replica.execute($0.request) }
        try await replica.run()
    }

    /// The state that the tests check.
    public func inspect() -> ShardMasterState {
        replica.assumeIsolated {
            ShardMasterState(
                configurations: $0.machine.machine.configurations,
                duplicateTableEntries: $0.machine.duplicateTableEntries, waitingRequests: $0.waitingRequests)
        }
    }

    /// Divides the shards evenly.
    public static func rebalanced(_ shards: [Int], among groups: [Int: [String]]) -> [Int] {
        shards.rebalanced(among: groups.keys.sorted())
    }
}
