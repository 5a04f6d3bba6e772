/// A server of a replicated service that is built on Raft.
public protocol RaftService: LabActor {
    /// The solution's Raft type.
    associatedtype Raft: RaftPeer

    /// The server's Raft instance, which `init` creates on the same node and this server's `run()` runs. The graders
    /// use it to find the leader and to check Raft's invariants.
    nonisolated var raft: Raft { get }
}
