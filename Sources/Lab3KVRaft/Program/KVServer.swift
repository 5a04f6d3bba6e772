import Lab2Raft
import LabKit

/// The server that the graders test if `LAB_PROGRAM` is set: a proxy for a store in that program.
public actor KVServer: KeyValueServer {
    /// The server's node in the simulator.
    public nonisolated let node: Node
    /// The proxy for its Raft.
    public nonisolated let raft: Raft
    private let store: StoreAdapter

    /// Starts the server in the program.
    public init(node: Node, peers: [Peer], me: Int, maxRaftState: Int?) {
        self.node = node
        store = StoreAdapter(on: node, maxRaftState: maxRaftState)
        raft = Raft(node: node, peers: peers, me: me, service: store)
    }

    /// Does nothing, because the server's timers and messages drive it.
    public func run() {}

    /// The figures of the latest `done`.
    public func inspect() -> KeyValueServerState { store.state }
}
