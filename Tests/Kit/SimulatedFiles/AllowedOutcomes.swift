/// The rules of the files' page, applied byte by byte and by brute force. It shares no code with the model.
struct AllowedOutcomes {
    typealias Outcome = [String: [UInt8]]

    private enum Status { case unsynced, failed, synced }

    /// The contents of a file at one moment, as indexes into `bytes`.
    private typealias Contents = [Int]

    private let sectorSize: Int
    private var bytes: [(value: UInt8, status: Status)] = []
    /// For each file, its contents before each truncation that is not synced, and then its present contents.
    private var files: [[Contents?]] = []
    /// Every change of a name, with whether it is synced.
    private var changes: [(file: Int, old: String?, new: String?, isSynced: Bool)] = []

    init(sectorSize: Int) { self.sectorSize = sectorSize }

    var visible: Outcome {
        names(after: Array(changes.indices)).mapValues { files[$0].last!!.map { bytes[$0].value } }
    }

    private func names(after kept: [Int]) -> [String: Int] {
        var names: [String: Int] = [:]
        for change in kept.map({ changes[$0] }) {
            if let old = change.old { names[old] = nil }
            if let new = change.new { names[new] = change.file }
        }
        return names
    }

    private mutating func open(_ name: String) -> Int {
        if let file = names(after: Array(changes.indices))[name] { return file }
        files.append([[]])
        changes.append((files.count - 1, nil, name, false))
        return files.count - 1
    }

    mutating func append(_ values: [UInt8], to name: String) {
        let file = open(name)
        files[file][files[file].count - 1]! += bytes.count..<bytes.count + values.count
        bytes += values.map { ($0, .unsynced) }
    }

    mutating func truncate(_ name: String, to size: Int) {
        let file = open(name)
        let contents = files[file].last!!
        guard size < contents.count else { return append(Array(repeating: 0, count: size - contents.count), to: name) }
        files[file].append(Array(contents.prefix(size)))
    }

    /// - Parameter new: nil removes the file.
    mutating func rename(_ name: String, to new: String?) {
        let file = open(name)
        if name != new { changes.append((file, name, new, false)) }
    }

    /// - Returns: the end of the sync.
    mutating func beginSync(of name: String) -> (inout Self, _ hasFailed: Bool) -> Void {
        let file = open(name)
        let (covered, truncations) = (files[file].last!!, files[file].count - 1)
        return { disk, hasFailed in
            for byte in covered where disk.bytes[byte].status == .unsynced {
                // A later sync has made the truncation of this byte durable, or else the byte is still there.
                if disk.files[file][truncations] != nil { disk.bytes[byte].status = hasFailed ? .failed : .synced }
            }
            for earlier in 0..<truncations where !hasFailed { disk.files[file][earlier] = nil }
        }
    }

    func beginSyncOfNames() -> (inout Self, _ hasFailed: Bool) -> Void {
        { [count = changes.count] disk, _ in
            for index in 0..<count { disk.changes[index].isSynced = true }
        }
    }

    var afterPowerLoss: Set<Outcome> {
        var outcomes: Set<Outcome> = []
        let synced = changes.indices.filter { changes[$0].isSynced }
        for some in subsets(of: changes.indices.filter { !changes[$0].isSynced }) {
            let kept = synced + some
            guard some.allSatisfy({ causes(of: $0).allSatisfy(kept.contains) }) else { continue }
            var partial: [Outcome] = [[:]]
            for (name, file) in names(after: kept) {
                let options = Set(files[file].compactMap(\.self).flatMap(remains))
                partial = partial.flatMap { outcome in options.map { outcome.merging([name: $0]) { $1 } } }
            }
            outcomes.formUnion(partial)
        }
        return outcomes
    }

    private func causes(of change: Int) -> [Int] {
        func names(_ index: Int) -> Set<String> { Set([changes[index].old, changes[index].new].compactMap(\.self)) }
        return (0..<change).filter { !names($0).isDisjoint(with: names(change)) }
    }

    private func remains(of contents: Contents) -> [[UInt8]] {
        let least = contents.lastIndex { bytes[$0].status == .synced }.map { $0 + 1 } ?? 0
        return subsets(of: Array(0...contents.count / sectorSize)).flatMap { lost in
            let values: [UInt8] = contents.enumerated().map { offset, byte in
                bytes[byte].status != .synced && lost.contains(offset / sectorSize) ? 0 : bytes[byte].value
            }
            return (least...contents.count).map { Array(values.prefix($0)) }
        }
    }

    private func subsets(of all: [Int]) -> [[Int]] {
        all.reduce([[]]) { subsets, element in subsets + subsets.map { $0 + [element] } }
    }
}
