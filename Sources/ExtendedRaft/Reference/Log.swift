/// A command, and the term in which the leader received it.
struct LogEntry: Codable, Sendable, Equatable {
    var term: Int
    var command: [UInt8]
}

/// The replicated log. The first index is 1 (Figure 2).
///
/// A snapshot replaces a prefix of the log, and the log keeps only the index and term of the last entry in that prefix
/// (section 7). A log without a snapshot behaves as if it had one at index 0 and term 0. The consistency check
/// therefore needs no special case for the first entry or for the entry after a snapshot.
struct Log: Codable, Sendable, Equatable {
    /// The index and term of the last entry that the snapshot covers.
    private(set) var snapshotIndex = 0
    private(set) var snapshotTerm = 0
    /// The entries after the snapshot.
    private(set) var entries: [LogEntry] = []
    /// The membership entries of this log (Lab 7).
    var memberships = MembershipHistory()

    /// The index of the last entry, or 0 if the log has never had one.
    var lastIndex: Int { snapshotIndex + entries.count }

    /// The term of the last entry, or 0 if the log has never had one.
    var lastTerm: Int { entries.last?.term ?? snapshotTerm }

    /// The term of the entry at `index`, or nil if `index` is before `snapshotIndex` or after the last entry.
    func term(at index: Int) -> Int? {
        if index == snapshotIndex { return snapshotTerm }
        guard index > snapshotIndex, index <= lastIndex else { return nil }
        return self[index].term
    }

    subscript(index: Int) -> LogEntry { entries[place(of: index)] }

    /// Converts a log index to an offset in `entries`.
    private func place(of index: Int) -> Int { index - snapshotIndex - 1 }

    /// At most `count` of the entries after `index`.
    func entries(after index: Int, atMost count: Int = .max) -> [LogEntry] {
        let first = place(of: index + 1)
        return Array(entries[first..<first + min(count, lastIndex - index)])
    }

    mutating func append(_ entry: LogEntry) {
        entries.append(entry)
    }

    /// Compares this log with `newEntries`, which follow `index` in the leader's log.
    /// - Returns: the offset in `newEntries` of the first entry that is missing here or conflicts, or nil if this log
    ///   already has them all.
    func firstDifference(in newEntries: [LogEntry], after index: Int) -> Int? {
        newEntries.indices.first { term(at: index + 1 + $0) != newEntries[$0].term }
    }

    /// Deletes all entries after `index`, and appends `newEntries`.
    mutating func replace(after index: Int, with newEntries: some Collection<LogEntry>) {
        entries.replaceSubrange((index - snapshotIndex)..., with: newEntries)
        memberships.remove(after: index)
    }

    /// Discards the entries that a snapshot covers. If the log has an entry with the snapshot's index and term, it
    /// keeps the entries after that one. Otherwise it discards all entries (Figure 13, steps 6 and 7).
    mutating func compact(upTo index: Int, term: Int) {
        entries = self.term(at: index) == term ? entries(after: index) : []
        (snapshotIndex, snapshotTerm) = (index, term)
        memberships.compact(upTo: index, lastIndex: lastIndex)
    }

    /// Whether this log is more up-to-date than a log whose last entry has the given index and term (section 5.4.1).
    /// The later last term wins. If the last terms are equal, the longer log wins.
    func isMoreUpToDate(thanOneEndingAt index: Int, inTerm term: Int) -> Bool {
        lastTerm != term ? lastTerm > term : lastIndex > index
    }

    /// The index of the first entry that has the same term as the entry at `index`. Terms never decrease along a log,
    /// so the entries of one term are consecutive.
    func firstIndex(ofTermAt index: Int) -> Int {
        var first = index
        while first > snapshotIndex + 1, term(at: first - 1) == term(at: index) { first -= 1 }
        return first
    }

    /// The index of the last entry of a term at or before `index`, or nil if there is no such entry.
    func lastIndex(ofTerm wanted: Int, upTo index: Int) -> Int? {
        var candidate = min(index, lastIndex)
        while candidate > 0, let term = term(at: candidate), term >= wanted {
            if term == wanted { return candidate }
            candidate -= 1
        }
        return nil
    }
}
