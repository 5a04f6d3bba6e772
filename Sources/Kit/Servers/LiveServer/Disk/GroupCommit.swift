import LabKit
import LiveSupport

/// A node's real disk. Saves change only memory, and whatever the node sends afterwards is held back until one sync
/// has made them all durable.
///
/// Nobody outside can tell this from a sync at every save: a crash looks like an earlier crash, at the last sync, plus
/// some lost messages.
final class GroupCommit {
    private let journal: Journal
    private var isDirty: Bool = false
    private var held: [() -> Void] = []

    var storage: Storage {
        didSet { isDirty = true }
    }

    init(_ journal: Journal) {
        self.journal = journal
        let blocks = journal.blocks.map(Block.init(bytes:))
        storage = Storage(raftState: blocks[0], snapshot: blocks[1], serviceState: blocks[2])
    }

    /// The bytes of Raft's state, the snapshot and the service's state at the last sync.
    var savedSizes: [Int] { journal.blocks.map(\.count) }

    /// Whether any output is waiting for a sync. Until then, saves can stay in memory.
    var needsCommit: Bool { !held.isEmpty }

    /// Runs an action that reveals the node's state, as soon as every save so far is durable.
    func whenDurable(_ action: @escaping () -> Void) {
        if isDirty { held.append(action) } else { action() }
    }

    /// - Throws: if the saves may not be durable. The held messages are then never sent.
    func commit() throws {
        var failure: (any Error)?
        let blocks = storage.blocks.map { $0.bytes { failure = $0 } }
        if let failure { throw LiveError("cannot encode what the solution saved: \(failure)") }
        try journal.commit(blocks)
        isDirty = false
        let actions = held
        held = []
        for action in actions { action() }
    }
}
