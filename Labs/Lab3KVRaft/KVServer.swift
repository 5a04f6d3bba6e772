import Lab2Raft
import LabKit

/// A key/value server: a replica of `KeyValueStore` that clerks can call.
///
/// See Sources/Lab3KVRaft/HANDOUT.md#the-interface
public actor KVServer: KeyValueServer {
    /// The machine that this server runs on.
    public nonisolated let node: Node
    private let replica: Replica<ExactlyOnce<KeyValueStore>>

    /// Creates a server. After a restart, its saved state is on the node's disk.
    public init(node: Node, peers: [Peer], me: Int, maxRaftState: Int?) {
        self.node = node
        replica = Replica(
            ExactlyOnce(KeyValueStore()), node: node, peers: peers, me: me, maxRaftState: maxRaftState)
    }

    /// The server's Raft instance.
    public nonisolated var raft: Raft { replica.raft }

    /// Serves clerks until the machine crashes.
    public func run() async throws {
        node.serve(KeyValueRequest.self) { await self.replica.execute($0.request) }
        try await replica.run()
    }

    /// Reports the size of the server's bookkeeping to the graders.
    public func inspect() -> KeyValueServerState {
        // The replica runs on the same node, so none of its code can run during this call.
        replica.assumeIsolated {
            KeyValueServerState(
                duplicateTableEntries: $0.machine.duplicateTableEntries, waitingRequests: $0.waitingRequests)
        }
    }
}
