import LiveSupport
import SimulatedFiles

@testable import LiveServer

/// A file layer in memory that loses data as the simulator's files do, and can fail at a chosen operation.
final class LossyFiles: FileLayer {
    let path: String = "memory"
    private var directory: CachedDirectory
    private var current: String = ""
    /// Where the zeros of each file end, by its number. Appends overwrite them in place.
    private var paddedSizes: [Int: Int] = [:]
    /// How many more operations succeed. An append that fails has written half of its bytes.
    var remainingOperations: Int = .max
    private(set) var syncs: Int = 0

    init(_ files: [String: [UInt8]] = [:]) { directory = CachedDirectory(files) }

    private init(_ directory: CachedDirectory) { self.directory = directory }

    func read(_ name: String) -> [UInt8]? { directory.read(name) }

    func create(_ name: String) throws {
        try countOperation()
        current = name
        directory.truncate(name, to: 0)
        paddedSizes[directory.numbers[name]!] = nil
    }

    func append(_ bytes: ArraySlice<UInt8>) throws {
        directory.append(Array(remainingOperations > 0 ? bytes : bytes.prefix(bytes.count / 2)), to: current)
        try countOperation()
    }

    func pad(with count: Int) throws {
        try countOperation()
        paddedSizes[directory.numbers[current]!] = directory.read(current)!.count + count
    }

    func sync() throws {
        let hasFailed = remainingOperations == 0
        directory.end(directory.beginSync(of: current)!, hasFailed: hasFailed)
        try countOperation()
        syncs += 1
    }

    func rename(_ name: String, to newName: String) throws {
        try countOperation()
        directory.rename(name, to: newName)
        if current == name { current = newName }
    }

    func syncDirectory() throws {
        try countOperation()
        directory.endSyncOfNames(upTo: directory.changeCount)
    }

    private func countOperation() throws {
        guard remainingOperations > 0 else { throw LiveError("the disk failed.") }
        remainingOperations -= 1
    }

    /// The disk after a power failure that loses everything unsynced.
    var synced: LossyFiles {
        var outcome = directory
        outcome.losePower(taking: .everything) { _ in 0 }
        return LossyFiles(outcome)
    }

    /// The disks that a power failure can leave now, with and without the journal's padding. Recovery reads only the
    /// names and the journal, so of the disks that agree in those, one is enough.
    var outcomesOfPowerFailure: [LossyFiles] {
        var seen: Set<[[UInt8]]> = []
        return directory.outcomesOfPowerLoss.flatMap { outcome -> [LossyFiles] in
            let journal = outcome.read("journal") ?? []
            guard seen.insert(outcome.names.map { Array($0.utf8) } + [journal]).inserted else { return [] }
            guard let size = outcome.numbers["journal"].flatMap({ paddedSizes[$0] }), size > journal.count else {
                return [LossyFiles(outcome)]
            }
            var padded = outcome
            padded.truncate("journal", to: size)
            return [LossyFiles(outcome), LossyFiles(padded)]
        }
    }
}
