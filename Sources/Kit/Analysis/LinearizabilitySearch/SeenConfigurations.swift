/// The configurations that a search has seen.
struct SeenConfigurations {
    private let returnedWords: Int
    private let openWords: Int
    private var table: WordTable
    /// The sets of linearized optional operations, stored as consecutive bit masks.
    private var openSets: [UInt64] = []
    /// For each set, the index of the next set of the same configuration; -1 if there is none.
    private var nextSet: [Int32] = []
    /// For each row of `table`, the head of its linked list of sets. No set in a list contains another.
    private var firstSet: [Int32] = []

    /// - Parameters:
    ///   - returnedWords: the number of mask words for operations that returned.
    ///   - openWords: the number of following words, for optional operations.
    init(returnedWords: Int, openWords: Int) {
        self.returnedWords = returnedWords
        self.openWords = openWords
        table = WordTable(stride: returnedWords + 1)
    }

    /// Adds the configuration whose mask begins at `masks[start]`.
    /// - Returns: false if an earlier configuration subsumes it.
    mutating func insert(rank: Int, state: Int, _ masks: [UInt64], from start: Int) -> Bool {
        let (number, isNew) = table.insert(UInt64(rank) << 32 | UInt64(state), masks, from: start)
        guard openWords > 0 else { return isNew }
        let new = nextSet.count
        for word in 0..<openWords { openSets.append(masks[start + returnedWords + word]) }
        nextSet.append(-1)
        if isNew {
            firstSet.append(Int32(new))
            return true
        }
        return add(new, to: number)
    }

    /// Adds the newest set to a configuration and removes its supersets. Returns false if a subset is already present.
    private mutating func add(_ new: Int, to configuration: Int) -> Bool {
        var last = -1
        var set = Int(firstSet[configuration])
        while set >= 0 {
            let next = nextSet[set]
            if isSubset(set, of: new) {
                openSets.removeLast(openWords)
                nextSet.removeLast()
                return false
            }
            if !isSubset(new, of: set) {
                last = set
            } else if last < 0 {
                firstSet[configuration] = next
            } else {
                nextSet[last] = next
            }
            set = Int(next)
        }
        if last < 0 { firstSet[configuration] = Int32(new) } else { nextSet[last] = Int32(new) }
        return true
    }

    private func isSubset(_ small: Int, of large: Int) -> Bool {
        for word in 0..<openWords where openSets[small * openWords + word] & ~openSets[large * openWords + word] != 0 {
            return false
        }
        return true
    }
}

/// A flat open-addressing table of short rows of numbers, because a search sees millions of them.
private struct WordTable {
    /// How many words a row has.
    private let stride: Int
    /// All rows, in the order in which they were added.
    private var rows: [UInt64] = []
    /// For each slot, the index of its row; -1 if the slot is empty.
    private var places: [Int32]
    private var count: Int { rows.count / stride }

    /// - Parameter stride: how many words a row has.
    init(stride: Int) {
        self.stride = stride
        places = Array(repeating: -1, count: 1 << 6)
    }

    /// Adds a row, if it isn't there.
    /// - Parameters:
    ///   - head: its first word.
    ///   - words: an array that holds the row's remaining words.
    ///   - start: their offset in that array.
    /// - Returns: its number, and whether it is new.
    mutating func insert(_ head: UInt64, _ words: [UInt64], from start: Int) -> (number: Int, isNew: Bool) {
        let number = count
        if number * 2 >= places.count { grow() }
        // Append the row first, and remove it again if it is a duplicate.
        rows.append(head)
        for word in start..<start + stride - 1 { rows.append(words[word]) }
        let place = place(of: number)
        if places[place] >= 0 {
            rows.removeLast(stride)
            return (Int(places[place]), false)
        }
        places[place] = Int32(number)
        return (number, true)
    }

    /// Returns the slot that holds an equal row, or the empty slot where the row belongs.
    private func place(of number: Int) -> Int {
        var place = Int(truncatingIfNeeded: hash(number)) & (places.count - 1)
        while places[place] >= 0, !areEqual(Int(places[place]), number) { place = (place + 1) & (places.count - 1) }
        return place
    }

    private func areEqual(_ left: Int, _ right: Int) -> Bool {
        for word in 0..<stride where rows[left * stride + word] != rows[right * stride + word] { return false }
        return true
    }

    private mutating func grow() {
        places = Array(repeating: -1, count: places.count * 2)
        for number in 0..<count { places[place(of: number)] = Int32(number) }
    }

    /// Applies the SplitMix64 finalizer to each word, so that similar rows get very different hashes.
    private func hash(_ number: Int) -> UInt64 {
        var hash: UInt64 = 0x9e37_79b9_7f4a_7c15
        for word in rows[number * stride..<(number + 1) * stride] {
            hash = (hash ^ word) &* 0xbf58_476d_1ce4_e5b9
            hash = (hash ^ hash >> 27) &* 0x94d0_49bb_1331_11eb
            hash ^= hash >> 31
        }
        return hash
    }
}
