import Lab2Raft
import LabKit

/// The groups' server that the graders test for a program: a proxy for a server in that program.
public actor ShardKV: ShardKVServer {
    /// The server's node in the simulator.
    public nonisolated let node: Node
    /// The proxy for its Raft.
    public nonisolated let raft: Raft
    private let adapter: GroupAdapter

    /// Starts the server in the program.
    public init(
        node: Node, peers: [Peer], me: Int, maxRaftState: Int?, group: Int, masters: [Peer], connect: @escaping Connect
    ) {
        self.node = node
        adapter = GroupAdapter(on: node, maxRaftState: maxRaftState, group: group, masters: masters)
        raft = Raft(node: node, peers: peers, me: me, service: adapter)
    }

    /// Does nothing, because the server's timers and messages drive it.
    public func run() {}

    /// An estimate, by which the graders only time their faults.
    public func inspect() -> ShardKVState { adapter.estimate }
}
