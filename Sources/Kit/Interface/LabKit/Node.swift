/// The machine that a server runs on. It provides the clock, random numbers, the disk and the network.
///
/// Lab code must use only its node to reach the outside world. A crash is permanent for a node: its sleeps throw
/// `CancellationError`, its calls return nil, and nothing else that it does has an effect. A restarted server is a new
/// actor on a new node with the same disk.
///
/// ```swift
/// public actor Raft: RaftPeer {
///     public nonisolated let node: Node
///
///     public func run() async throws {
///         node.serve(RequestVote.self) { await self.handle($0) }
///         while true {
///             try await node.clock.sleep(for: node.random.duration(in: .milliseconds(300) ... .milliseconds(600)))
///             node.log("the election timer expired")
///         }
///     }
/// }
/// ```
public final class Node: Sendable {
    package let platform: any Platform

    /// The executor that this node's actors run on. `NodeActor` passes it to Swift for you.
    public let unownedExecutor: UnownedSerialExecutor

    /// Creates a node that runs on this platform.
    package init(platform: any Platform) {
        self.platform = platform
        unownedExecutor = platform.unownedExecutor
    }

    /// The name that reports use, such as `S2`.
    public var name: String { platform.name }

    /// The node's clock. The clocks of two nodes can show different times and run at slightly different rates.
    public var clock: NodeClock { NodeClock(platform: platform) }

    /// The node's random number generator. Each node has its own sequence, which the run's seed determines.
    ///
    /// ```swift
    /// let winner = Int.random(in: 0..<5, using: &node.random)
    /// ```
    public var random: NodeRandom {
        get { NodeRandom(platform: platform) }
        // `NodeRandom` has no state to store. The setter exists so that callers can pass `&node.random`.
        set {}
    }

    /// The node's disk. In the labs, nothing else survives a crash.
    public var disk: Disk { Disk(platform: platform) }

    /// Files that can lose data, for a protocol of your own. The labs do not allow them.
    public var files: NodeFiles { NodeFiles(platform: platform) }

    /// Adds a line to the events that a failure report and the timeline show.
    ///
    /// Logging takes no virtual time and does not change what the servers do. The text is part of the run's digest, so
    /// it must not contain anything that differs between runs, such as a UUID or a memory address.
    public func log(_ line: String) {
        platform.log(line)
    }

    /// Stops the server's process, as a real server does when it cannot sync its log. It is for protocols of your own.
    ///
    /// The call returns, but the node has crashed: nothing that it does afterwards has an effect. The test fails
    /// unless a sync has failed since the server started.
    /// - Parameter reason: what reports show.
    public func stop(_ reason: String) {
        platform.stop(because: reason)
    }
}
