/// The server of Lab 5A, which is both an acceptor and a proposer. The tests create servers, crash them, and ask them
/// to propose and read. Clerks reach them through messages that the solution defines.
///
/// ```swift
/// public actor PaxosServer: PaxosPeer {
///     public nonisolated let node: Node
///     public init(node: Node, peers: [Peer], me: Int) { … }
///     public func run() async throws { … }
///     public func propose(_ value: PaxosValue, at instance: Instance) async throws -> PaxosValue { … }
///     public func read(_ instance: Instance) async throws -> PaxosValue? { … }
///     public func inspect(_ instance: Instance) -> AcceptorState { … }
/// }
/// ```
public protocol PaxosPeer: LabActor {
    /// Creates a new or restarted server and loads its saved state from `node.disk`.
    ///
    /// `inspect` must report that state before `run()` starts.
    /// - Parameters:
    ///   - node: the machine that the server runs on.
    ///   - peers: all servers, in the same order on each. `peers[me]` is this server, and is called like the others.
    ///   - me: this server's index in `peers`.
    init(node: Node, peers: [Peer], me: Int)

    /// Proposes a value until some value is chosen, however long that takes.
    /// - Returns: the value chosen in this instance, which may come from another proposer.
    /// - Throws: `CancellationError` when the machine crashes or the caller gives up.
    func propose(_ value: PaxosValue, at instance: Instance) async throws -> PaxosValue

    /// Finds the chosen value, however long that takes.
    ///
    /// If an acceptor has accepted a value that may not be chosen yet, the read first completes that proposal.
    /// - Returns: the chosen value, or nil if no value had been chosen when the read began.
    /// - Throws: `CancellationError` when the machine crashes or the caller gives up.
    func read(_ instance: Instance) async throws -> PaxosValue?

    /// Returns the state of this server's acceptor for an instance. The tests use it to check invariants.
    func inspect(_ instance: Instance) -> AcceptorState
}

/// The client library of Lab 5A. Each write takes the next version of its key and takes effect exactly once.
///
/// ```swift
/// public actor Clerk: PaxosClerk {
///     public nonisolated let node: Node
///     public init(node: Node, servers: [Peer]) { … }
///     …
/// }
/// ```
public protocol PaxosClerk: KeyValueOperations {
    /// Creates a clerk.
    /// - Parameters:
    ///   - node: the client's machine.
    ///   - servers: the servers, in an order that differs from client to client.
    init(node: Node, servers: [Peer])

    /// Returns the value of one version of a key.
    /// - Returns: nil if that version had not been written when the call began.
    /// - Throws: `CancellationError` when the client's machine crashes.
    func get(_ key: String, version: Int) async throws -> String?
}
