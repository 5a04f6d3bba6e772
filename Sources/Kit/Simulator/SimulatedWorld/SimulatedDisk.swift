import LabKit

/// A disk that survives its machine's crashes.
package final class SimulatedDisk: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    package private(set) var storage: Storage
    /// Whether nothing has been saved yet.
    package private(set) var isNew = true
    package private(set) var saves = 0
    /// The total bytes saved. Set it to 0 to start counting. Counting is slow, because it encodes state that otherwise
    /// need not be encoded.
    package var savedBytes: Int?
    /// Called after every save. It may crash the machine.
    package var didSave: (() -> Void)?
    /// Called after every change to a file, and during every sync. It may crash the machine too.
    package var didUseFile: (() -> Void)?

    private var hasNewSnapshot = false
    private var savesAtLastSnapshot: Int = 0

    /// Whether copying the log for each append probably costs more than encoding each save.
    var mayHoldLongLog: Bool { saves - savesAtLastSnapshot > 100 }

    /// The snapshot on the disk, if it has been saved since the last call.
    package func takeNewSnapshot() -> [UInt8]? {
        defer { hasNewSnapshot = false }
        return hasNewSnapshot ? storage.snapshot.bytes { _ in } : nil
    }

    package func save(_ storage: Storage) {
        let old = self.storage
        self.storage = storage
        // A block that a save leaves unchanged keeps its identity.
        if storage.snapshot !== old.snapshot { (hasNewSnapshot, savesAtLastSnapshot) = (true, saves) }
        if savedBytes != nil { countBytes(since: old) }
        isNew = false
        saves += 1
        didSave?()
    }

    private func countBytes(since old: Storage) {
        for (new, old) in zip(storage.blocks, old.blocks) where new !== old { savedBytes? += size(of: new) }
    }

    /// Replaces the disk with an empty one.
    func replace() {
        storage = Storage()
        isNew = true
        hasNewSnapshot = false
    }

    /// The size of a block in bytes. It is zero if encoding fails; reading the block reports that error.
    package func size(of block: KeyPath<Storage, Block>) -> Int { size(of: storage[keyPath: block]) }

    private func size(of block: Block) -> Int { block.bytes { _ in }.count }

    package init(storage: Storage = Storage()) {
        self.storage = storage
    }
}
