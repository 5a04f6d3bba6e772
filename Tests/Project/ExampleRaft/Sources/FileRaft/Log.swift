/// A snapshot, and the entries after it.
struct Log {
    var snapshot: Snapshot = Snapshot()
    var entries: [Entry] = []

    var lastIndex: Int { snapshot.index + entries.count }
    var lastTerm: Int { entries.last?.term ?? snapshot.term }

    subscript(index: Int) -> Entry { entries[index - snapshot.index - 1] }

    /// Nil if the index is beyond the end, or before the snapshot's.
    func term(at index: Int) -> Int? {
        guard (snapshot.index...lastIndex).contains(index) else { return nil }
        return index == snapshot.index ? snapshot.term : self[index].term
    }

    mutating func removeEntries(from index: Int) { entries.removeLast(lastIndex - index + 1) }

    /// Keeps the later entries only if they continue the snapshot.
    mutating func install(_ new: Snapshot) {
        entries = term(at: new.index) == new.term ? Array(entries.dropFirst(new.index - snapshot.index)) : []
        snapshot = new
    }
}

/// The term, and the vote in that term.
struct HardState: Codable, Hashable {
    var term: Int = 0
    var vote: Int?
}
