/// The server side of Lab 4A: one server of the shard master, a replicated service that keeps the configurations.
///
/// ```swift
/// public actor ShardMaster: ShardMasterServer {
///     public nonisolated let node: Node
///     public nonisolated let raft: Raft
///     public init(node: Node, peers: [Peer], me: Int, shards: Int) { … }
///     public func run() async throws { … }
///     public func inspect() -> ShardMasterState { … }
///     public static func rebalanced(_ shards: [Int], among groups: [Int: [String]]) -> [Int] { … }
/// }
/// ```
public protocol ShardMasterServer: RaftService {
    /// Creates a server. After a restart, its saved state is on `node.disk`.
    /// - Parameters:
    ///   - node: the machine that this server runs on.
    ///   - peers: all servers of the shard master, in the same order on every server; `peers[me]` is this server.
    ///   - me: this server's index in `peers`.
    ///   - shards: the number of shards.
    init(node: Node, peers: [Peer], me: Int, shards: Int)

    /// Reports the server's state to the graders.
    func inspect() -> ShardMasterState

    /// Divides the shards among the groups as evenly as possible, and moves as few shards as possible.
    ///
    /// Every replica must compute the same result, so it must not depend on the order of a dictionary's keys.
    /// - Parameters:
    ///   - shards: the current owner of each shard: a present group, a group that has left, or `ShardConfig.nobody`.
    ///   - groups: the present groups, with the names of their servers.
    /// - Returns: the new owner of each shard. If there are no groups, every owner is `ShardConfig.nobody`.
    static func rebalanced(_ shards: [Int], among groups: [Int: [String]]) -> [Int]
}

/// The state of a shard master's server after the commands that it has executed.
public struct ShardMasterState: Sendable, Equatable {
    /// All configurations, starting with number 0.
    public var configurations: [ShardConfig]
    /// The number of entries in the duplicate table.
    public var duplicateTableEntries: Int
    /// The number of requests that are waiting for a result.
    public var waitingRequests: Int

    /// - Parameters:
    ///   - configurations: all configurations, starting with number 0.
    ///   - duplicateTableEntries: the number of entries in the duplicate table.
    ///   - waitingRequests: the number of requests that are waiting for a result.
    public init(configurations: [ShardConfig], duplicateTableEntries: Int, waitingRequests: Int) {
        self.configurations = configurations
        self.duplicateTableEntries = duplicateTableEntries
        self.waitingRequests = waitingRequests
    }
}

/// The client side of Lab 4A, which administrators use.
///
/// A clerk performs one call at a time and retries it until it has an answer. Each call takes effect exactly once,
/// before it returns.
///
/// ```swift
/// public actor Clerk: ShardMasterClerk {
///     public nonisolated let node: Node
///     public init(node: Node, servers: [Peer]) { … }
///     public func join(_ groups: [Int: [String]]) async throws { … }
///     public func leave(_ groups: [Int]) async throws { … }
///     public func move(shard: Int, to group: Int) async throws { … }
///     public func query(_ number: Int) async throws -> ShardConfig { … }
/// }
/// ```
public protocol ShardMasterClerk: NodeActor {
    /// Creates a clerk.
    /// - Parameters:
    ///   - node: the machine that the clerk runs on.
    ///   - servers: the shard master's servers, in any order.
    init(node: Node, servers: [Peer])

    /// Adds groups, and rebalances the shards.
    /// - Parameter groups: the new groups, with the names of their servers.
    /// - Throws: `CancellationError` if the machine crashes. The join may or may not have taken effect.
    func join(_ groups: [Int: [String]]) async throws

    /// Removes groups, and rebalances the shards among the others.
    /// - Parameter groups: the groups that leave.
    /// - Throws: `CancellationError` if the machine crashes. The leave may or may not have taken effect.
    func leave(_ groups: [Int]) async throws

    /// Assigns one shard to a group without rebalancing. The next join or leave rebalances.
    /// - Parameters:
    ///   - shard: the shard.
    ///   - group: its new owner.
    /// - Throws: `CancellationError` if the machine crashes. The move may or may not have taken effect.
    func move(shard: Int, to group: Int) async throws

    /// Returns a configuration.
    /// - Parameter number: the configuration's number. For -1 or a number that is too large, the result is the latest.
    /// - Throws: `CancellationError` if the machine crashes.
    func query(_ number: Int) async throws -> ShardConfig
}
