import Lab2Raft
import MITKit

/// The groups' server that the graders test for a program: a proxy for a server in that program.
public actor ShardServer: ShardGroupServer {
    /// The server's node in the simulator.
    public nonisolated let node: Node
    /// The proxy for its Raft.
    public nonisolated let raft: Raft

    /// Starts the server in the program.
    public init(node: Node, peers: [Peer], me: Int, maxRaftState: Int?, group: Int) {
        self.node = node
        let service = PlainService("shardServer", maxRaftState: maxRaftState, group: group)
        raft = Raft(node: node, peers: peers, me: me, service: service)
    }

    /// Does nothing, because the server's timers and messages drive it.
    public func run() {}

    /// Names no shard, because a program cannot show which ones it serves.
    public func inspect() -> ShardGroupState { ShardGroupState(executed: raft.commitIndex, serves: []) }
}
