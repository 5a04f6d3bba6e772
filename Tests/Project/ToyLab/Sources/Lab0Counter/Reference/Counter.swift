import LabKit

/// A counter that saves each increment to disk before it returns.
public actor Counter: CounterServer {
    /// The machine it runs on.
    public nonisolated let node: Node
    private var value: Int

    /// Creates a server, new or restarted.
    public init(node: Node) {
        self.node = node
        value = node.disk.load(Int.self) ?? 0
    }

    /// Does nothing, because the server has no background work.
    public func run() async throws {}

    /// Counts one more.
    public func increment() {
        value += 1
        node.disk.save(value)
    }

    /// How much was counted.
    public func count() -> Int { value }
}
