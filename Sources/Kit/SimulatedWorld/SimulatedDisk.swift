import LabKit

/// A disk that outlives the machines it is plugged into.
package final class SimulatedDisk: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    package private(set) var storage: Storage
    /// Whether nothing was ever saved on it.
    package private(set) var isNew = true
    /// How often something was saved on it.
    package private(set) var saves = 0
    /// How many bytes were saved on it, if somebody counts: then it is 0 at first. Counting takes time, because most of
    /// what is saved need never be encoded.
    package var savedBytes: Int?
    /// Told of every save; may crash the machine that saves.
    package var didSave: (() -> Void)?

    /// Whether a snapshot was saved since somebody took it.
    private var hasNewSnapshot = false

    /// The snapshot on the disk, if it was saved since the last time.
    package func takeNewSnapshot() -> [UInt8]? {
        defer { hasNewSnapshot = false }
        return hasNewSnapshot ? storage.snapshot.bytes { _ in } : nil
    }

    package func save(_ storage: Storage) {
        let old = self.storage
        self.storage = storage
        // What is kept is the very same block.
        if storage.snapshot !== old.snapshot { hasNewSnapshot = true }
        if savedBytes != nil { countBytes(since: old) }
        isNew = false
        saves += 1
        didSave?()
    }

    private func countBytes(since old: Storage) {
        for (new, old) in zip(storage.blocks, old.blocks) where new !== old { savedBytes? += size(of: new) }
    }

    /// Puts a new disk in its place.
    func replace() { (storage, isNew, hasNewSnapshot) = (Storage(), true, false) }

    /// How many bytes one of the blocks takes. What can't be encoded takes none; whoever reads it is told.
    package func size(of block: KeyPath<Storage, Block>) -> Int { size(of: storage[keyPath: block]) }

    private func size(of block: Block) -> Int { block.bytes { _ in }.count }

    package init(storage: Storage = Storage()) {
        self.storage = storage
    }
}
