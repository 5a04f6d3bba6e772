import Simulation

/// A machine's files as its processes see them, and what of that has reached the disk.
package struct CachedDirectory {
    /// A creation, a rename or a removal.
    struct NameChange {
        let file: Int
        let old: String?
        let new: String?

        var names: [String] { [old, new].compactMap(\.self) }

        func apply(to names: inout [String: Int]) {
            if let old { names[old] = nil }
            if let new { names[new] = file }
        }
    }

    /// A sync that has been called, and has not ended.
    package struct Sync {
        fileprivate let file: Int
        fileprivate let coverage: CachedFile.Coverage
    }

    let sectorSize: Int
    /// Each file has a number, which it keeps through renames and power losses.
    package private(set) var numbers: [String: Int] = [:]
    private(set) var files: [Int: CachedFile] = [:]
    private(set) var syncedNumbers: [String: Int] = [:]
    private(set) var unsyncedChanges: [NameChange] = []
    /// How many changes of names there have been.
    package private(set) var changeCount: Int = 0

    /// Creates a directory in which everything is synced.
    package init(_ contents: [String: [UInt8]] = [:], sectorSize: Int = 512) {
        self.sectorSize = sectorSize
        for name in contents.keys.sorted() { append(contents[name] ?? [], to: name) }
        reset(to: numbers, files.mapValues { CachedFile(synced: $0.current.bytes) })
    }

    package var names: [String] { numbers.keys.sorted() }

    package func read(_ name: String) -> [UInt8]? { numbers[name].flatMap { files[$0]?.current.bytes } }

    // MARK: - Changes

    package mutating func append(_ bytes: [UInt8], to name: String, at time: VirtualTime = .zero) {
        let number: Int = open(name)
        files[number]?.append(bytes, at: time)
    }

    package mutating func truncate(_ name: String, to size: Int, at time: VirtualTime = .zero) {
        let number: Int = open(name)
        files[number]?.truncate(to: size, at: time)
    }

    package mutating func rename(_ name: String, to newName: String) {
        if let file = numbers[name], name != newName { add(NameChange(file: file, old: name, new: newName)) }
    }

    package mutating func remove(_ name: String) {
        if let file = numbers[name] { add(NameChange(file: file, old: name, new: nil)) }
    }

    private mutating func open(_ name: String) -> Int {
        if let number = numbers[name] { return number }
        let number: Int = changeCount
        files[number] = CachedFile()
        add(NameChange(file: number, old: nil, new: name))
        return number
    }

    private mutating func add(_ change: NameChange) {
        change.apply(to: &numbers)
        unsyncedChanges.append(change)
        changeCount += 1
    }

    // MARK: - Syncs

    /// Nil if there is no such file.
    package func beginSync(of name: String) -> Sync? {
        numbers[name].flatMap { number in files[number].map { Sync(file: number, coverage: $0.coverage) } }
    }

    package mutating func end(_ sync: Sync, hasFailed: Bool = false) {
        files[sync.file]?.endSync(of: sync.coverage, hasFailed: hasFailed)
    }

    /// Whether a file has bytes that are readable although their sync has failed.
    package func canEvict(from name: String) -> Bool {
        numbers[name].flatMap { files[$0]?.current.cached.isEmpty } == false
    }

    /// Drops those bytes.
    /// - Parameter shrinks: whether a file that ends with them gets its earlier size back.
    /// - Returns: a description of what was lost; nil if nothing was.
    package mutating func evict(from name: String, shrinks: Bool, filling filler: Filler) -> String? {
        guard let number = numbers[name], let size = files[number]?.current.bytes.count,
            let lost = files[number]?.evict(shrinks: shrinks, filling: filler), let first = lost.first
        else { return nil }
        let newSize: Int = read(name)?.count ?? 0
        let hasHole: Bool = first.lowerBound < newSize
        let result: String =
            !hasHole
            ? "the file is shorter again"
            : newSize == size ? "now \(filler.word)" : "partly \(filler.word) now, and the file is shorter"
        let amount: String = counted(bytes: lost.reduce(0) { $0 + $1.count })
        return "\(amount) of \(name) from offset \(first.lowerBound) on (\(result))"
    }

    func hasGarbage(in name: String) -> Bool { numbers[name].flatMap { files[$0]?.current.garbage } != nil }

    /// Whether a power loss could take anything.
    var isDirty: Bool {
        !unsyncedChanges.isEmpty || files.values.contains { $0.versions.count > 1 || !$0.current.unsynced.isEmpty }
    }

    /// - Parameter count: `changeCount` when the sync was called.
    package mutating func endSyncOfNames(upTo count: Int) {
        let covered: Int = max(0, unsyncedChanges.count - (changeCount - count))
        for change in unsyncedChanges.prefix(covered) { change.apply(to: &syncedNumbers) }
        unsyncedChanges.removeFirst(covered)
        let reachable: Set<Int> = Set(syncedNumbers.values + unsyncedChanges.map(\.file))
        files = files.filter { reachable.contains($0.key) }
    }

    /// Replaces everything with synced files.
    mutating func reset(to numbers: [String: Int], _ files: [Int: CachedFile]) {
        self.numbers = numbers
        syncedNumbers = numbers
        unsyncedChanges = []
        self.files = files
    }
}
