import LiveSupport

/// Three blocks of bytes in an append-only file. Each commit replaces all three atomically and durably.
final class Journal {
    private static let magic: [UInt8] = Array("QUORUMDB".utf8)
    private static let version: Int = 1
    private static let emptyBlocks: [[UInt8]] = [[], [], []]
    private static let name: String = DataFiles.journal
    private static let ownerName: String = DataFiles.owner
    private static let newName: String = DataFiles.unfinishedJournal

    private let files: any FileLayer
    private let owner: String
    private let slack: Int
    /// Where the last record ends, and where the zeros after it end.
    private var size: Int = 0
    private var paddedSize: Int = 0
    private(set) var blocks: [[UInt8]] = emptyBlocks
    /// The size of the torn tail that was dropped at the start.
    private(set) var droppedBytes: Int = 0

    /// Recovers the journal of a directory, or creates one.
    /// - Parameters:
    ///   - owner: names the server and its cluster. Another owner's journal is refused.
    ///   - slack: the file is compacted when it would exceed twice its contents by this many bytes. It grows by a
    ///     sixteenth of that at a time.
    init(in files: any FileLayer, owner: String, slack: Int = 4 << 20) throws {
        self.files = files
        self.owner = owner
        self.slack = slack
        let wasUsed = try files.read(Self.ownerName) != nil
        if var file = try files.read(Self.name) {
            // Strip the zero padding. This cannot shorten a record, because none ends in a zero.
            file.removeSubrange((file.lastIndex { $0 != 0 }.map { $0 + 1 } ?? 0)...)
            try recover(file)
        } else if wasUsed {
            throw damaged("is missing")
        }
        // Rewriting drops a torn tail. It also makes the recovered state durable, in case a killed process left that
        // state only in the page cache.
        try rewrite(blocks)
        guard !wasUsed else { return }
        // The owner file lets a later start detect that the journal has gone missing.
        try files.create(Self.ownerName)
        try files.append(ArraySlice("\(owner)\n".utf8))
        try files.sync()
        // Rewrite the journal again, because appends go to the most recently created file.
        try rewrite(blocks)
    }

    /// - Throws: if the new state may not be durable. The journal must not be used after that.
    func commit(_ new: [[UInt8]]) throws {
        guard new.allSatisfy({ $0.count <= Limits.blockSize }) else {
            throw LiveError("a saved state or snapshot exceeds \(Limits.blockSize >> 20) MiB. Store less data.")
        }
        guard new != blocks else { return }
        let payload = Self.payload(from: blocks, to: new)
        if payload.reduce(size, { $0 + $1.count }) > 2 * new.reduce(0, { $0 + $1.count }) + slack {
            try rewrite(new)
        } else {
            try append(payload)
            try padIfFull()
            try files.sync()
        }
        blocks = new
    }

    private func rewrite(_ blocks: [[UInt8]]) throws {
        var start = Self.magic
        start.append(number: Self.version, width: 4)
        try files.create(Self.newName)
        size = start.count
        paddedSize = 0
        do {
            try files.append(start[...])
            try append([ArraySlice(owner.utf8)])
            try append(Self.payload(from: Self.emptyBlocks, to: blocks))
            try files.sync()
        } catch {
            // Truncate the unfinished file. If the disk is full, other servers and the next start need the space.
            try? files.create(Self.newName)
            throw error
        }
        try files.rename(Self.newName, to: Self.name)
        try files.syncDirectory()
    }

    private func append(_ payload: [ArraySlice<UInt8>]) throws {
        let pieces = Record.framing(payload, at: size)
        let count = pieces.reduce(0) { $0 + $1.count }
        // Join a small record to write it in one system call. Write a large one in pieces, to avoid a copy.
        try (count <= 1 << 20 ? [pieces.reduce(into: [UInt8](), +=)[...]] : pieces).forEach(files.append)
        size += count
    }

    /// A sync is cheaper when the file has not grown, because the file system then has no metadata to commit.
    private func padIfFull() throws {
        guard size >= paddedSize else { return }
        try files.pad(with: slack / 16)
        paddedSize = size + slack / 16
    }

    private static func payload(from old: [[UInt8]], to new: [[UInt8]]) -> [ArraySlice<UInt8>] {
        zip(old, new).flatMap(Delta.encoding)
    }

    // MARK: - Recovery

    private func recover(_ file: [UInt8]) throws {
        let first = try endOfOwner(in: file)
        var offset = first
        repeat {
            switch Record.read(file, at: offset) {
            case .record(var payload, let end):
                let fits = blocks.indices.allSatisfy { Delta.apply(from: &payload, to: &blocks[$0]) }
                guard fits, payload.isEmpty else { throw damaged("is corrupt at byte \(offset)") }
                offset = end
            // The first record was synced before the file was renamed into place, so it cannot be torn.
            case .torn where offset != first:
                droppedBytes = file.count - offset
                return
            case .torn, .corrupt: throw damaged("is corrupt at byte \(offset)")
            }
        } while offset < file.count
    }

    /// Checks the format and the owner.
    private func endOfOwner(in file: [UInt8]) throws -> Int {
        var rest = file[...]
        guard rest.take(Self.magic.count) == Self.magic[...], let version = rest.takeNumber(width: 4) else {
            throw damaged("is corrupt at byte 0")
        }
        guard version == Self.version else {
            throw LiveError(
                "\(files.path)/\(Self.name) has format version \(version), and this server reads version "
                    + "\(Self.version). Use the version of Quorum that wrote it.")
        }
        guard case .record(let found, let end) = Record.read(file, at: rest.startIndex) else {
            throw damaged("is corrupt at byte \(rest.startIndex)")
        }
        guard found.elementsEqual(owner.utf8) else {
            throw LiveError(
                "\(files.path) belongs to \(String(decoding: found, as: UTF8.self)), not to \(owner). Use the options "
                    + "that created it, or choose another directory with --data.")
        }
        return end
    }

    private func damaged(_ problem: String) -> LiveError {
        LiveError(
            "\(files.path)/\(Self.name) \(problem). A server that forgets its votes and entries can lose acknowledged "
                + "writes, so leave this one stopped, or start a new cluster with another --data.")
    }
}
