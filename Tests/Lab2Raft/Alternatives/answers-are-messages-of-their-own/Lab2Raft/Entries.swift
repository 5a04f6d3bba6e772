struct Entry: Codable, Sendable {
    var term: Int
    var data: [UInt8]
}

/// The state that must survive a crash. The entry at index 0 is a sentinel.
struct HardState: Codable, Sendable {
    var term = 0
    var vote: Int?
    var entries = [Entry(term: 0, data: [])]

    var last: Int { entries.count - 1 }

    func isTerm(_ term: Int, at index: Int) -> Bool { index <= last && entries[index].term == term }

    /// The last index up to `index` whose term is no newer than `term`.
    func lastIndex(upTo index: Int, noNewerThan term: Int) -> Int {
        var index = min(index, last)
        while entries[index].term > term { index -= 1 }
        return index
    }
}

/// A leader's replication state for one follower. It probes until the logs match, and then pipelines entries.
struct Progress {
    var match = 0
    var next: Int
    var isProbing = true
    /// Whether a probe is waiting for its response.
    var isPaused = false

    mutating func probe() { (isProbing, isPaused, next) = (true, false, match + 1) }
}
