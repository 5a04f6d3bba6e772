/// Turns a server's name in a configuration into a peer.
public typealias Connect = @Sendable (_ name: String) -> Peer

/// The server side of Lab 4B: one server of one group of the sharded key/value service.
///
/// ```swift
/// public actor ShardKV: ShardKVServer {
///     public nonisolated let node: Node
///     public nonisolated let raft: Raft
///     public init(
///         node: Node, peers: [Peer], me: Int, maxRaftState: Int?, group: Int, masters: [Peer],
///         connect: @escaping Connect
///     ) { … }
///     public func run() async throws { … }
///     public func inspect() -> ShardKVState { … }
/// }
/// ```
public protocol ShardKVServer: RaftService {
    /// Creates a server. After a restart, its saved state is on `node.disk`.
    /// - Parameters:
    ///   - node: the machine that this server runs on.
    ///   - peers: all servers of the group, in the same order on every server; `peers[me]` is this server.
    ///   - me: this server's index in `peers`.
    ///   - maxRaftState: take a snapshot when Raft's saved state approaches this many bytes; nil disables snapshots.
    ///   - group: the group's number, which is at least 1.
    ///   - masters: the shard master's servers.
    ///   - connect: turns a server's name in a configuration into a peer.
    init(
        node: Node, peers: [Peer], me: Int, maxRaftState: Int?, group: Int, masters: [Peer],
        connect: @escaping Connect)

    /// Reports the server's state. The graders call this whenever the server has sent a message, so it must be cheap
    /// and accurate.
    func inspect() -> ShardKVState
}

/// The state of a group's server after the commands that it has executed.
public struct ShardKVState: Sendable, Equatable {
    /// The group's current configuration.
    public var configuration: ShardConfig
    /// The shards that the server serves: a command on one of their keys would succeed if it were executed now.
    public var serves: [Int]
    /// The total number of entries in the server's duplicate tables.
    public var duplicateTableEntries: Int
    /// The number of client requests that are waiting for a result.
    public var waitingRequests: Int

    /// - Parameters:
    ///   - configuration: the group's current configuration.
    ///   - serves: the shards that the server serves.
    ///   - duplicateTableEntries: the total number of entries in the server's duplicate tables.
    ///   - waitingRequests: the number of client requests that are waiting for a result.
    public init(configuration: ShardConfig, serves: [Int], duplicateTableEntries: Int, waitingRequests: Int) {
        self.configuration = configuration
        self.serves = serves
        self.duplicateTableEntries = duplicateTableEntries
        self.waitingRequests = waitingRequests
    }
}

/// The client side of Lab 4B. A clerk learns from the shard master which group owns a key's shard, calls that group,
/// and retries until it has a result.
///
/// ```swift
/// public actor Clerk: ShardKVClerk {
///     public nonisolated let node: Node
///     public init(node: Node, masters: [Peer], connect: @escaping Connect) { … }
///     public func get(_ key: String) async throws -> String { … }
///     public func put(_ key: String, _ value: String) async throws { … }
///     public func append(_ key: String, _ value: String) async throws { … }
/// }
/// ```
public protocol ShardKVClerk: KeyValueOperations {
    /// Creates a clerk.
    /// - Parameters:
    ///   - node: the client's machine.
    ///   - masters: the shard master's servers, in any order.
    ///   - connect: turns a server's name in a configuration into a peer.
    init(node: Node, masters: [Peer], connect: @escaping Connect)
}
