import LabKit

/// Keeps a server's ballot, snapshot and log in files. The log is in segments, each named after its first index.
final class Storage {
    struct Damage: Error, CustomStringConvertible { let description: String }

    private struct Segment {
        let first: Int
        /// Each entry's term, and the offset at which its record ends.
        var records: [(term: Int, end: Int)] = []

        var name: String { "log-\(first)" }
        var last: Int { first + records.count - 1 }
        var size: Int { records.last?.end ?? 0 }
    }

    /// It is small, so that short runs have many segments.
    private static let entriesPerSegment: Int = 3

    private let files: NodeFiles
    private var ballot: HardState = HardState()
    private var snapshotIndex: Int = 0
    private var segments: [Segment] = []

    init(in files: NodeFiles) { self.files = files }

    // MARK: - Recovery

    /// Everything that it returns is durable.
    func recover() async throws -> (HardState, Log) {
        ballot = try load(HardState.self, from: "ballot") ?? HardState()
        var log: Log = Log(snapshot: try load(Snapshot.self, from: "snapshot") ?? Snapshot())
        snapshotIndex = log.snapshot.index
        let starts: [Int] = files.list().filter { $0.hasPrefix("log-") }.compactMap { Int($0.dropFirst(4)) }.sorted()
        var tail: [UInt8] = []
        for first in starts {
            var segment: Segment = Segment(first: first)
            tail = files.read(segment.name)
            guard first <= log.lastIndex + 1 else {
                throw Damage(description: "the log ends at \(log.lastIndex), but the next segment is \(segment.name)")
            }
            for (entry, end) in try Record.decodeAll(Entry.self, from: tail) {
                segment.records.append((entry.term, end))
                guard segment.last > snapshotIndex else { continue }
                guard segment.last == log.lastIndex + 1 else {
                    throw Damage(description: "two segments have the entry \(segment.last)")
                }
                log.entries.append(entry)
            }
            segments.append(segment)
        }
        // The last segment can end in a torn record, or in bytes whose sync has failed. So it is written again.
        if let last = segments.last {
            try await replace(last.name, with: Array(tail.prefix(last.size)))
        } else {
            try await files.syncDirectory()
        }
        return (ballot, log)
    }

    private func load<Value: Decodable>(_ type: Value.Type, from name: String) throws -> Value? {
        guard files.list().contains(name) else { return nil }
        guard let record = try Record.decodeAll(type, from: files.read(name)).first else {
            throw Damage(description: "the file \(name) is damaged")
        }
        return record.value
    }

    // MARK: - Saving

    /// Makes the files hold this state. Calls must not overlap.
    func save(_ newBallot: HardState, _ log: Log) async throws {
        if newBallot != ballot {
            try await replace("ballot", with: Record.encode(newBallot))
            ballot = newBallot
        }
        try await removeConflicts(with: log)
        if log.snapshot.index != snapshotIndex {
            try await replace("snapshot", with: Record.encode(log.snapshot))
            snapshotIndex = log.snapshot.index
        }
        // Recovery skips these segments if a power loss brings them back.
        while let oldest = segments.first, oldest.last <= snapshotIndex {
            files.remove(oldest.name)
            segments.removeFirst()
        }
        try await appendEntries(of: log)
    }

    private func removeConflicts(with log: Log) async throws {
        let conflicts: [Int] = segments.flatMap { segment in
            zip(segment.first..., segment.records).filter { $0 > log.snapshot.index && log.term(at: $0) != $1.term }
                .map(\.0)
        }
        guard let index = conflicts.first else { return }
        // The newest goes first, and each removal is durable before the next, so that a crash leaves no gap.
        while let newest = segments.last, newest.first > index {
            files.remove(newest.name)
            try await files.syncDirectory()
            segments.removeLast()
        }
        var segment: Segment = segments.removeLast()
        segment.records.removeLast(segment.last - index + 1)
        segments.append(segment)
        files.truncate(segment.name, to: segment.size)
        try await files.sync(segment.name)
    }

    private func appendEntries(of log: Log) async throws {
        while case let next = (segments.last?.last ?? snapshotIndex) + 1, next <= log.lastIndex {
            let isNew: Bool = segments.last.map { $0.records.count == Self.entriesPerSegment } ?? true
            var segment: Segment = isNew ? Segment(first: next) : segments.removeLast()
            for index in next...min(log.lastIndex, segment.first + Self.entriesPerSegment - 1) {
                let record: [UInt8] = try Record.encode(log[index])
                files.append(record, to: segment.name)
                segment.records.append((log[index].term, segment.size + record.count))
            }
            segments.append(segment)
            try await files.sync(segment.name)
            if isNew { try await files.syncDirectory() }
        }
    }

    private func replace(_ name: String, with bytes: [UInt8]) async throws {
        let draft: String = "new-\(name)"
        files.truncate(draft, to: 0)
        files.append(bytes, to: draft)
        try await files.sync(draft)
        files.rename(draft, to: name)
        try await files.syncDirectory()
    }
}
