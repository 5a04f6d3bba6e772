/// For each return in a history, the operations that can be linearized next.
struct Window {
    /// The operations that must have taken effect, in the order of their returns.
    let ranked: [Int]
    /// For each operation, its *rank*: its index in `ranked`, or `Int.max` if it is absent.
    private(set) var rankOf: [Int]
    /// For each ranked operation, a slot number that is unique among concurrent operations.
    private(set) var slotOf: [Int]
    private(set) var slots = 0
    /// The operations that may take effect at any time after their call, in call order.
    let optional: [Int]
    /// For each rank, the operations that are pending when the operation of that rank returns, including itself, in
    /// order of return. The lists are concatenated, and each begins at `starts[rank]`.
    private var pending: [Int] = []
    private var starts = [0]
    /// For each rank, the number of optional operations called by the time that `ranked[rank]` returns.
    private var optionalCounts: [Int] = []

    /// The total length of the lists of pending operations.
    var size: Int { pending.count }

    init(_ history: NumberedHistory, isCertain: [Bool], optional: [Int]) {
        ranked = history.returned.filter { isCertain[$0] }
        rankOf = Array(repeating: .max, count: isCertain.count)
        slotOf = Array(repeating: 0, count: isCertain.count)
        self.optional = optional
        for (rank, operation) in ranked.enumerated() { rankOf[operation] = rank }
        let called = history.called.filter { isCertain[$0] }
        var nextCall = 0
        var optionalCount = 0
        var open: [Int] = []
        var freeSlots: [Int] = []
        for operation in ranked {
            let end = history.ends[operation]!
            // Intervals are closed: at equal times, calls come before returns.
            while nextCall < called.count, history.calls[called[nextCall]] <= end {
                let new = called[nextCall]
                nextCall += 1
                if freeSlots.isEmpty {
                    freeSlots.append(slots)
                    slots += 1
                }
                slotOf[new] = freeSlots.removeLast()
                let place = open.lastIndex { rankOf[$0] < rankOf[new] }
                open.insert(new, at: place.map { $0 + 1 } ?? 0)
            }
            while optionalCount < optional.count, history.calls[optional[optionalCount]] <= end { optionalCount += 1 }
            pending += open
            starts.append(pending.count)
            optionalCounts.append(optionalCount)
            // `open` is sorted by rank, so this operation is its first element.
            open.removeFirst()
            freeSlots.append(slotOf[operation])
        }
    }

    /// Indexes the operations that can be linearized at a rank: pending ones in order of return, then optional ones.
    /// - Returns: nil if `number` is past the last candidate.
    func candidate(_ number: Int, at rank: Int) -> Int? {
        let pendingCount = starts[rank + 1] - starts[rank]
        if number < pendingCount { return pending[starts[rank] + number] }
        return number - pendingCount < optionalCounts[rank] ? optional[number - pendingCount] : nil
    }

    /// The number of candidates at a rank that are not optional.
    func pendingCount(at rank: Int) -> Int { starts[rank + 1] - starts[rank] }
}
