import LiveSupport

@testable import LiveServer

/// A file layer in memory that knows which bytes and names are synced, and can fail at a chosen operation.
final class LossyFiles: FileLayer {
    private final class File {
        var bytes: [UInt8] = []
        var syncedCount: Int = 0
        var paddedCount: Int = 0
    }

    let path: String = "memory"
    private var names: [String: File] = [:]
    /// The directory as it was at its last sync and after each later change. A power failure leaves any of these.
    private var unsyncedNames: [[String: File]] = [[:]]
    private var current: File = File()
    /// How many more operations succeed. An append that fails has written half of its bytes.
    var remainingOperations: Int = .max
    private(set) var syncs: Int = 0

    init(_ files: [String: [UInt8]] = [:]) {
        for (name, bytes) in files {
            names[name] = File()
            names[name]!.bytes = bytes
            names[name]!.syncedCount = bytes.count
        }
        unsyncedNames = [names]
    }

    func read(_ name: String) -> [UInt8]? { names[name]?.bytes }

    func create(_ name: String) throws {
        try countOperation()
        current = File()
        names[name] = current
        unsyncedNames.append(names)
    }

    func append(_ bytes: ArraySlice<UInt8>) throws {
        current.bytes += remainingOperations > 0 ? bytes : bytes.prefix(bytes.count / 2)
        try countOperation()
    }

    func pad(with count: Int) throws {
        try countOperation()
        current.paddedCount = current.bytes.count + count
    }

    func sync() throws {
        try countOperation()
        current.syncedCount = current.bytes.count
        syncs += 1
    }

    func rename(_ name: String, to newName: String) throws {
        try countOperation()
        names[newName] = names.removeValue(forKey: name)
        unsyncedNames.append(names)
    }

    func syncDirectory() throws {
        try countOperation()
        unsyncedNames = [names]
    }

    private func countOperation() throws {
        guard remainingOperations > 0 else { throw LiveError("the disk failed.") }
        remainingOperations -= 1
    }

    /// The disk after a power failure that loses everything unsynced.
    var synced: LossyFiles { LossyFiles(unsyncedNames[0].mapValues { Array($0.bytes.prefix($0.syncedCount)) }) }

    /// All possible disk states after a power failure now: the journal's unsynced end is cut at any byte, or any set of
    /// its sectors is unwritten, with or without the padding.
    var outcomesOfPowerFailure: [LossyFiles] {
        unsyncedNames.flatMap { names -> [LossyFiles] in
            let others = names.mapValues { Array($0.bytes.prefix($0.syncedCount)) }
            guard let journal = names["journal"] else { return [LossyFiles(others)] }
            let bytes = journal.bytes
            let synced = journal.syncedCount
            let cut = (synced...bytes.count).map { Array(bytes.prefix($0)) }
            let holed = (0..<1 << (bytes.count / 512 - synced / 512 + 1)).map { mask in
                bytes.indices.map { $0 >= synced && mask >> ($0 / 512 - synced / 512) & 1 == 1 ? 0 : bytes[$0] }
            }
            let padded = (cut + holed).map { $0 + repeatElement(0, count: max(0, journal.paddedCount - $0.count)) }
            return (cut + holed + padded).map { LossyFiles(others.merging(["journal": $0]) { $1 }) }
        }
    }
}
