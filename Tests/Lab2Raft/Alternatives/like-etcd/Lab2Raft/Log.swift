struct Entry: Codable, Sendable {
    var term: Int
    var data: [UInt8]
}

/// Everything on the disk except the snapshot's bytes.
struct Stable: Codable, Sendable {
    var term = 0
    var vote: Int?
    var commit = 0
    /// The index and term of the last entry that was discarded. The snapshot may reach further.
    var offset = 0
    var offsetTerm = 0
    var snapshotIndex = 0
    var entries: [Entry] = []

    var last: Int { offset + entries.count }
    var lastTerm: Int { entries.last?.term ?? offsetTerm }

    subscript(index: Int) -> Entry { entries[index - offset - 1] }

    func term(at index: Int) -> Int? {
        index == offset ? offsetTerm : index > offset && index <= last ? self[index].term : nil
    }

    /// The last index up to `index` whose term is unknown or at most `term`.
    func lastIndex(upTo index: Int, atMost term: Int) -> Int {
        var index = min(index, last)
        while let own = self.term(at: index), own > term { index -= 1 }
        return index
    }

    /// Discards the entries up to `index`, except for a few short ones.
    mutating func compact(upTo index: Int) {
        var first = index
        while first > max(offset, index - 2), self[first].data.count < 40 { first -= 1 }
        offsetTerm = term(at: first) ?? 0
        entries.removeFirst(first - offset)
        (offset, snapshotIndex) = (first, index)
    }
}
