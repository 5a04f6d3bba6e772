/// The interface of Lab 0's counter server.
public protocol CounterServer: LabActor {
    /// Creates a server, new or restarted. Its saved state is on `node.disk`.
    init(node: Node)

    /// Adds one to the count. The new count must be durable when this returns.
    func increment()

    /// Returns the current count.
    func count() -> Int
}
