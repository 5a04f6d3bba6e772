/// Delivers decided slots to the replicated store, one at a time, in the order that all replicas agree on.
///
/// The write is nil if the slot is empty or its write has already been applied. A restarted replica has a new, empty
/// store, and starts again from the first slot.
public typealias ApplySlot = @Sendable (Slot, Write?) -> Void

/// The replica of Lab 5B. Each of the three replicas takes writes, and needs only one other replica to decide them. The
/// tests create and crash replicas, and act as their clients and their stores.
///
/// ```swift
/// public actor Master: MasterPeer {
///     public nonisolated let node: Node
///     public init(node: Node, peers: [Peer], me: Int, apply: @escaping ApplySlot) { … }
///     public func run() async throws { … }
///     public func write(_ write: Write) async throws { … }
///     public func synchronize() async throws { … }
///     public func inspect(_ slot: Slot) -> SlotState { … }
/// }
/// ```
public protocol MasterPeer: LabActor {
    /// Creates a new or restarted replica. Its saved state is on `node.disk`.
    /// - Parameters:
    ///   - node: the machine that the replica runs on.
    ///   - peers: all three replicas, in the same order on each. `peers[me]` is this replica.
    ///   - me: this replica's index in `peers`, which is also its column.
    ///   - apply: the function that receives the decided slots.
    init(node: Node, peers: [Peer], me: Int, apply: @escaping ApplySlot)

    /// Performs a write, however long that takes.
    ///
    /// Returns as soon as the write is certain to be applied before every write that begins later, at any replica.
    /// Without faults, that takes one round trip.
    /// - Throws: `CancellationError` when the machine crashes or the caller gives up. The write may still take effect.
    func write(_ write: Write) async throws

    /// Returns when the store is safe to read: this replica has applied every write that had returned, and everything
    /// that any read had seen, before the call.
    /// - Throws: `CancellationError` when the machine crashes or the caller gives up.
    func synchronize() async throws

    /// Returns this replica's state for a slot. The tests use it to check invariants.
    func inspect(_ slot: Slot) -> SlotState
}
