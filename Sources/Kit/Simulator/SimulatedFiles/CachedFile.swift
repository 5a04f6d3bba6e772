import Simulation

/// A file's bytes, and which of them a power loss can take.
struct CachedFile {
    /// The file between two truncations.
    struct Version {
        let number: Int
        /// How many bytes the truncation kept.
        var inherited: Int
        var bytes: [UInt8] = []
        /// How many bytes earlier syncs have covered, with or without success.
        var flushed: Int = 0
        /// The bytes of failed syncs, in order.
        var failed: [Range<Int>] = []
        /// The parts of `failed` that are still readable.
        var cached: [Range<Int>] = []
        /// The sizes to which evictions have shortened it.
        var cuts: [Int] = []
        var appends: [(offset: Int, time: VirtualTime)] = []
        /// The offset of the first byte of garbage.
        var garbage: Int?

        var unsynced: [Range<Int>] { (failed + [flushed..<bytes.count]).filter { !$0.isEmpty } }

        /// The end of the last synced byte.
        var leastSize: Int {
            unsynced.reversed().reduce(bytes.count) { size, range in range.upperBound == size ? range.lowerBound : size
            }
        }
    }

    /// The changes that came before the call of a sync.
    struct Coverage {
        let version: Int
        let size: Int
        let cuts: Int
    }

    /// Any of them can be on the disk. A process sees the last.
    private(set) var versions: [Version]

    init(synced bytes: [UInt8] = [], garbage: Int? = nil) {
        versions = [Version(number: 0, inherited: 0, bytes: bytes, flushed: bytes.count, garbage: garbage)]
    }

    var current: Version { versions[versions.count - 1] }
    var coverage: Coverage { Coverage(version: current.number, size: current.bytes.count, cuts: current.cuts.count) }

    mutating func append(_ bytes: [UInt8], at time: VirtualTime) {
        guard !bytes.isEmpty else { return }
        let offset: Int = current.bytes.count
        versions[versions.count - 1].appends.append((offset, time))
        versions[versions.count - 1].bytes += bytes
    }

    mutating func truncate(to size: Int, at time: VirtualTime) {
        let old: Version = current
        guard size < old.bytes.count else {
            return append([UInt8](repeating: 0, count: size - old.bytes.count), at: time)
        }
        versions.append(
            Version(
                number: old.number + 1, inherited: size, bytes: Array(old.bytes.prefix(size)),
                flushed: min(old.flushed, size), failed: old.failed.map { $0.clamped(to: 0..<size) },
                cached: old.cached.map { $0.clamped(to: 0..<size) }.filter { !$0.isEmpty },
                appends: old.appends.filter { $0.offset < size }, garbage: old.garbage.flatMap { $0 < size ? $0 : nil })
        )
    }

    mutating func endSync(of coverage: Coverage, hasFailed: Bool) {
        // A sync that was called later can have ended first, and has then covered everything.
        guard let first = versions.firstIndex(where: { $0.number == coverage.version }) else { return }
        defer { if !hasFailed { versions.removeFirst(first) } }
        // What was appended after an eviction came after this sync's call, wherever it lies.
        var size: Int = versions[first].cuts.dropFirst(coverage.cuts).reduce(coverage.size, min)
        for index in first..<versions.count {
            if index > first { size = min(size, versions[index].inherited) }
            guard size > versions[index].flushed else { continue }
            if hasFailed {
                versions[index].failed.append(versions[index].flushed..<size)
                versions[index].cached.append(versions[index].flushed..<size)
            }
            versions[index].flushed = size
        }
    }

    /// Drops the bytes of failed syncs from the cache, so that they read as holes.
    /// - Parameter shrinks: whether the file gets its earlier size back, if nothing was appended after those bytes.
    /// - Returns: what a process could read until now.
    mutating func evict(shrinks: Bool, filling filler: Filler) -> [Range<Int>] {
        let lost: [Range<Int>] = current.cached
        for index in versions.indices {
            for hole in versions[index].cached { filler.fill(hole, in: &versions[index].bytes) }
            if filler.isGarbage, let first = versions[index].cached.first?.lowerBound {
                versions[index].garbage = min(first, versions[index].garbage ?? .max)
            }
            versions[index].cached = []
        }
        guard shrinks, let last = lost.last, last.upperBound == current.bytes.count else { return lost }
        let index: Int = versions.count - 1
        versions[index].bytes.removeLast(last.count)
        versions[index].cuts.append(last.lowerBound)
        versions[index].flushed = last.lowerBound
        versions[index].failed = current.failed.map { $0.clamped(to: 0..<last.lowerBound) }
        versions[index].appends.removeAll { $0.offset >= last.lowerBound }
        versions[index].inherited = min(current.inherited, last.lowerBound)
        versions[index].garbage = current.garbage.flatMap { $0 < last.lowerBound ? $0 : nil }
        return lost
    }
}
