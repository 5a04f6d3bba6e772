import LabKit

/// Your counter server.
public actor Counter: CounterServer {
    /// The machine it runs on.
    public nonisolated let node: Node

    /// Creates a server, new or restarted.
    public init(node: Node) {
        self.node = node
        node.log("begin here (Lab 0A): count, and remember it on node.disk")
    }

    /// Runs the server.
    public func run() async throws {}

    /// Adds one to the count.
    public func increment() {}

    /// Returns the current count.
    public func count() -> Int { 0 }
}
