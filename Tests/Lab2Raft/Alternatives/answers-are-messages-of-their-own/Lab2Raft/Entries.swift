struct Entry: Codable, Sendable {
    var term: Int
    var data: [UInt8]
}

/// All that has to outlive a crash. The entry at place 0 is nobody's.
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

/// How a leader sends to one follower: it feels its way until the logs meet, and then runs ahead.
struct Progress {
    var match = 0
    var next: Int
    var isProbing = true
    /// While it feels its way: whether a letter is out that nobody has answered.
    var isPaused = false

    mutating func probe() { (isProbing, isPaused, next) = (true, false, match + 1) }
}
