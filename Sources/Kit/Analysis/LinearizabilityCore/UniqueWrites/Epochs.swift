/// The order of the updates to a string, as implied by its reads.
///
/// Each write begins an *epoch*, as does the initial empty string. A read returns the first value of an epoch followed
/// by appends. The longest read of an epoch determines its appends and their order, and all its other reads must be
/// prefixes of that one. This extends Gibbons and Korach's clusters of a write and its reads ("Testing Shared
/// Memories", 1997) to appends.
struct Epochs {
    /// Contradictory reads, or one impossible read. `rank` is the index in `history.ranked` of the last to return.
    private(set) var clash: (rank: Int, reads: [Int])?
    /// For each operation, its epoch; -1 for unobserved updates. The first epoch is number 0.
    private(set) var epochOf: [Int]
    /// Each operation's position in its epoch: 2n for the nth update, and 2n + 1 for reads that saw exactly n updates.
    /// Operations with the same position may be in any order.
    private(set) var positionOf: [Int]
    var count: Int { epochs.count }

    private let history: TextHistory
    private var epochs = [Epoch(value: "")]

    private struct Epoch {
        /// The longest value that was read.
        var value: String
        /// The read that returned `value`; nil if no read saw an append of this epoch.
        var longestRead: Int?
        /// How many bytes the value had after each update.
        var ends: [Int] = []

        /// The number of updates that make up the first `length` bytes; nil if that prefix ends inside an update.
        func updates(within length: Int) -> Int? {
            guard length > 0 else { return 0 }
            var low = 0
            var high = ends.count
            while low < high {
                let middle = (low + high) / 2
                if ends[middle] < length { low = middle + 1 } else { high = middle }
            }
            return low < ends.count && ends[low] == length ? low + 1 : nil
        }
    }

    init(_ history: TextHistory) {
        self.history = history
        epochOf = Array(repeating: -1, count: history.operations.count)
        positionOf = Array(repeating: 0, count: history.operations.count)
        for (rank, place) in history.ranked.enumerated() {
            guard case .read(let value) = history.operations[place] else { continue }
            if let reads = add(place, value) {
                clash = (rank, reads)
                return
            }
        }
    }

    /// Adds a read.
    /// - Returns: nil, or reads that can't all be right.
    private mutating func add(_ read: Int, _ value: String) -> [Int]? {
        guard let number = epoch(of: value) else { return [read] }
        let longest = epochs[number].value
        let length = value.utf8.count
        if length > longest.utf8.count {
            guard ByteString(value).hasPrefix(ByteString(longest)) else { return [read] + others(number) }
            if let reads = extend(number, to: value, by: read) { return reads }
        } else {
            guard ByteString(longest).hasPrefix(ByteString(value)) else { return [read] + others(number) }
        }
        guard let updates = epochs[number].updates(within: length) else {
            return [read] + others(number)
        }
        epochOf[read] = number
        positionOf[read] = 2 * updates + 1
        return nil
    }

    /// Returns the epoch of a value, creating it if necessary; nil if the value starts with no known token.
    private mutating func epoch(of value: String) -> Int? {
        if value.isEmpty { return 0 }
        var value = value
        guard let token = value.withUTF8({ history.tokens.token(at: 0, of: $0) }) else { return nil }
        let update = history.updates[token.number]
        guard case .write(let text) = history.operations[update] else { return 0 }
        if epochOf[update] < 0 {
            epochOf[update] = epochs.count
            positionOf[update] = 2
            epochs.append(Epoch(value: text, ends: [token.end]))
        }
        return epochOf[update]
    }

    /// Parses the part of a value beyond the epoch's longest read as further appends.
    private mutating func extend(_ number: Int, to value: String, by read: Int) -> [Int]? {
        var text = value
        let reads = text.withUTF8 { bytes -> [Int]? in
            var offset = epochs[number].ends.last ?? 0
            while offset < bytes.count {
                guard let token = history.tokens.token(at: offset, of: bytes) else { return [read] }
                let update = history.updates[token.number]
                guard case .append = history.operations[update] else { return [read] }
                guard epochOf[update] < 0 else { return [read] + others(epochOf[update]) }
                epochs[number].ends.append(token.end)
                epochOf[update] = number
                positionOf[update] = 2 * epochs[number].ends.count
                offset = token.end
            }
            return nil
        }
        if reads == nil {
            epochs[number].value = value
            epochs[number].longestRead = read
        }
        return reads
    }

    private func others(_ number: Int) -> [Int] { epochs[number].longestRead.map { [$0] } ?? [] }
}
