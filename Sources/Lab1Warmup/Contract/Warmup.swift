/// The server of Lab 1: a key/value store on a single machine.
public protocol WarmupServer: LabActor {
    /// Creates a server, new or restarted. A restarted server loads its state from `node.disk` here.
    init(node: Node)

    /// The current value of a key, or an empty string if it has none. The graders call this after every step.
    func value(of key: String) -> String
}

/// The clerk of Lab 1: the library that a client uses to call the server.
///
/// Several tasks can use one clerk at the same time. A clerk's machine never crashes.
public protocol WarmupClerk: NodeActor {
    /// Creates a clerk on a client's machine.
    init(node: Node, server: Peer)

    /// Returns the value of a key, or an empty string if it has none.
    func get(_ key: String) async throws -> String

    /// Adds text to the end of a key's value, exactly once.
    func append(_ key: String, _ text: String) async throws
}
