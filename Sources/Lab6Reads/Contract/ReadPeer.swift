/// The server of Lab 6: a key/value server on Raft that answers gets in every `ReadMode`. The tests create and crash
/// servers. Clerks reach them through messages that the solution defines.
///
/// ```swift
/// public actor ReadServer: ReadPeer {
///     public nonisolated let node: Node
///     public nonisolated let raft: Raft
///     public init(node: Node, peers: [Peer], me: Int, clockError: Double) { … }
///     public func run() async throws { … }
///     public var lastApplied: Int { … }
///     public func transferLeadership(to server: Int) { … }
/// }
/// ```
public protocol ReadPeer: RaftService {
    /// Creates a new or restarted server. Its saved state is on `node.disk`.
    /// - Parameters:
    ///   - node: the machine that the server runs on.
    ///   - peers: all servers, in the same order on each. `peers[me]` is this server.
    ///   - me: this server's index in `peers`.
    ///   - clockError: how much too fast or too slow any server's clock may run; 0.05 means 5%. Leases must be safe as
    ///     long as no clock is worse (Lab 6B).
    init(node: Node, peers: [Peer], me: Int, clockError: Double)

    /// The index of the last log entry that this server has executed, or 0. Failure reports show it.
    var lastApplied: Int { get }

    /// Starts to transfer leadership, if this server is the leader, and returns at once. Only Lab 6B needs it.
    /// - Parameter server: the successor's index in `peers`.
    func transferLeadership(to server: Int)
}

extension ReadPeer {
    /// Does nothing, so that Lab 6A compiles without a transfer. A failure report says that this default ran.
    public func transferLeadership(to server: Int) {
        node.reportMissingMethod("func transferLeadership(to server: Int)")
    }
}
