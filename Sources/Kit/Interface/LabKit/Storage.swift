/// What is on a node's disk: blocks of bytes, replaced together.
package struct Storage: Sendable {
    /// Raft's state as last saved; empty on a new disk.
    package var raftState: Block
    /// The snapshot as last saved; empty on a new disk.
    package var snapshot: Block
    /// What the service above Raft has saved for itself; empty on a new disk.
    package var serviceState: Block

    /// All of them, in the same order each time.
    package var blocks: [Block] { [raftState, snapshot, serviceState] }

    /// A disk with these blocks; without any, a new one.
    package init(
        raftState: Block = Block(bytes: []), snapshot: Block = Block(bytes: []), serviceState: Block = Block(bytes: [])
    ) {
        self.raftState = raftState
        self.snapshot = snapshot
        self.serviceState = serviceState
    }
}
