import Lab2Raft
import MITKit

/// The server that the graders test for a program: a proxy for a store in that program.
public actor KVServer: ReplicatedStoreServer {
    /// The server's node in the simulator.
    public nonisolated let node: Node
    /// The proxy for its Raft.
    public nonisolated let raft: Raft

    /// Starts the server in the program.
    public init(node: Node, peers: [Peer], me: Int, maxRaftState: Int?) {
        self.node = node
        raft = Raft(
            node: node, peers: peers, me: me, service: PlainService("versionedStore", maxRaftState: maxRaftState))
    }

    /// Does nothing, because the server's timers and messages drive it.
    public func run() {}
}
