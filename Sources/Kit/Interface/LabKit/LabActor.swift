/// An actor that runs on a node's executor. The actors of one node never run in parallel, but they can interleave at
/// every `await`.
public protocol NodeActor: Actor {
    /// The node that the actor runs on.
    nonisolated var node: Node { get }
}

extension NodeActor {
    /// The node's executor.
    public nonisolated var unownedExecutor: UnownedSerialExecutor { node.unownedExecutor }
}

/// An actor that implements a server. Each instance lasts from one start of the server until its next crash.
///
/// The test creates the actor and calls `run()` immediately. A crash of the node cancels `run()`.
///
/// ```swift
/// actor Metronome: LabActor {
///     nonisolated let node: Node
///     init(node: Node) { self.node = node }
///
///     func run() async throws {
///         while true {
///             try await node.clock.sleep(for: .seconds(1))
///             node.log("tick")
///         }
///     }
/// }
/// ```
public protocol LabActor: NodeActor {
    /// The server's main function: register the RPC handlers, then run the server's loop. When the node crashes, the
    /// task is cancelled and every sleep in it throws `CancellationError`.
    /// - Throws: `CancellationError` is expected; any other error fails the test.
    func run() async throws
}
