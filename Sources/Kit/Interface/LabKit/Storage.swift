/// The contents of a node's disk: blocks of bytes that are replaced together.
package struct Storage: Sendable {
    /// Raft's state as last saved; empty on a new disk.
    package var raftState: Block
    /// The snapshot as last saved; empty on a new disk.
    package var snapshot: Block
    /// The service's own state as last saved; empty on a new disk.
    package var serviceState: Block

    /// All blocks, in a fixed order.
    package var blocks: [Block] { [raftState, snapshot, serviceState] }

    /// Creates a disk's contents. By default, all blocks are empty.
    package init(
        raftState: Block = Block(bytes: []), snapshot: Block = Block(bytes: []), serviceState: Block = Block(bytes: [])
    ) {
        self.raftState = raftState
        self.snapshot = snapshot
        self.serviceState = serviceState
    }
}
