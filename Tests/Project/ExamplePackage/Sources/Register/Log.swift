import LabKit

/// A server's state, kept in a checkpoint and a write-ahead log of the later changes.
final class Log {
    struct Change: Codable {
        let latest: Replicate
        var write: Write?
    }

    /// It is small, so that short runs have checkpoints too.
    private static let mostRecords: Int = 6

    private let files: NodeFiles
    /// Includes changes that are not durable yet. Call `flush` before you reveal it.
    private(set) var state: State = State()
    private(set) var isRecovered: Bool = false
    private var unwritten: [Change] = []
    private var records: Int = 0
    private var needsCheckpoint: Bool = false
    /// How many changes there have been, and how many of them are durable.
    private var changes: Int = 0
    private var durable: Int = 0
    /// The callers of `flush` that wait for another's sync; nil if none is in progress.
    private var waiting: [CheckedContinuation<Void, Never>]?

    init(in files: NodeFiles) { self.files = files }

    func recover() throws {
        state = try Record.decodeAll(State.self, from: read("checkpoint")).first ?? State()
        try Record.decodeAll(Change.self, from: read("log")).forEach(apply)
        // The log may end in a torn record, which would hide all later ones.
        needsCheckpoint = true
        // A killed process may not have synced what we have just read.
        changes += 1
        isRecovered = true
    }

    func append(_ change: Change) {
        apply(change)
        unwritten.append(change)
        changes += 1
    }

    /// Returns when all earlier changes are durable. Concurrent callers share one sync.
    func flush() async throws {
        let wanted: Int = changes
        while durable < wanted {
            guard waiting == nil else {
                await withCheckedContinuation { waiting?.append($0) }
                continue
            }
            waiting = []
            defer {
                for caller in waiting ?? [] { caller.resume() }
                waiting = nil
            }
            let covered: Int = changes
            do {
                try await write()
                durable = covered
            } catch is NodeFiles.SyncError {
                // Another sync would succeed without saving these bytes, so they must be written again.
                needsCheckpoint = true
            }
        }
    }

    private func write() async throws {
        let batch: [Change] = unwritten
        unwritten = []
        records += batch.count
        if needsCheckpoint || records > Self.mostRecords { return try await writeCheckpoint() }
        for change in batch { files.append(try Record.encode(change), to: "log") }
        try await files.sync("log")
    }

    private func writeCheckpoint() async throws {
        files.truncate("checkpoint.new", to: 0)
        files.append(try Record.encode(state), to: "checkpoint.new")
        try await files.sync("checkpoint.new")
        files.rename("checkpoint.new", to: "checkpoint")
        try await files.syncDirectory()

        let isNew: Bool = !files.list().contains("log")
        files.truncate("log", to: 0)
        try await files.sync("log")
        // If the log was there before, the earlier sync of the directory has covered its name.
        if isNew { try await files.syncDirectory() }
        records = 0
        needsCheckpoint = false
    }

    /// A crash during a checkpoint leaves records that it already includes.
    private func apply(_ change: Change) {
        guard change.latest.version > state.latest.version else { return }
        state.latest = change.latest
        if let write = change.write { state.lastWrites[write.client] = write.sequence }
    }

    private func read(_ name: String) -> [UInt8] { files.list().contains(name) ? files.read(name) : [] }
}
