/// The server side of Lab 3: one server of a replicated key/value store, built on Raft.
///
/// The graders create and crash servers, and clerks call them. The solution defines the messages between the two.
///
/// ```swift
/// public actor KVServer: KeyValueServer {
///     public nonisolated let node: Node
///     public nonisolated let raft: Raft
///     public init(node: Node, peers: [Peer], me: Int, maxRaftState: Int?) { … }
///     public func run() async throws { … }
///     public func inspect() -> KeyValueServerState { … }
/// }
/// ```
public protocol KeyValueServer: RaftService {
    /// Creates a server. After a restart, its saved state is on `node.disk`.
    /// - Parameters:
    ///   - node: the machine that this server runs on.
    ///   - peers: all servers of the cluster, in the same order on every server; `peers[me]` is this server.
    ///   - me: this server's index in `peers`.
    ///   - maxRaftState: in Lab 3B, take a snapshot when Raft's saved state approaches this many bytes; nil disables
    ///     snapshots.
    init(node: Node, peers: [Peer], me: Int, maxRaftState: Int?)

    /// Reports the size of the server's bookkeeping, so that the graders can check that it stays bounded.
    func inspect() -> KeyValueServerState
}

/// The size of a key/value server's bookkeeping, apart from the keys and values.
public struct KeyValueServerState: Sendable, Equatable {
    /// The number of entries in the duplicate table: one for each client that has written, not one for each request.
    public var duplicateTableEntries: Int
    /// The number of requests that are waiting for a result.
    public var waitingRequests: Int

    /// - Parameters:
    ///   - duplicateTableEntries: the number of entries in the duplicate table.
    ///   - waitingRequests: the number of requests that are waiting for a result.
    public init(duplicateTableEntries: Int, waitingRequests: Int) {
        self.duplicateTableEntries = duplicateTableEntries
        self.waitingRequests = waitingRequests
    }
}
