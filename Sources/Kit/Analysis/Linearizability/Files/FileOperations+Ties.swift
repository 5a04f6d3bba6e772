extension FileOperations {
    /// Operations that share an instant count as concurrent, but a client's own operations are not. This finds times
    /// that keep each client's operations on a key in order. They can also order those of different clients, so only a
    /// pass with them proves something.
    mutating func separateTies() {
        let order: [Int] = operations.indices.sorted { [operations] in
            (operations[$0].client, operations[$0].call, operations[$0].end ?? .max, $0)
                < (operations[$1].client, operations[$1].call, operations[$1].end ?? .max, $1)
        }
        // Operation i has its call at 2i and its end at 2i + 1. Ties go after an instant's other calls, and before its
        // other ends.
        var ranks: [Int: Int] = [:]
        var endingNow: [String?: Int] = [:]
        for (rank, (earlier, later)) in zip(order, order.dropFirst()).enumerated() {
            guard operations[earlier].client == operations[later].client,
                operations[earlier].end == operations[later].call
            else {
                if !endingNow.isEmpty { endingNow = [:] }
                continue
            }
            if operations[earlier].call != operations[earlier].end { endingNow = [:] }
            endingNow[operations[earlier].key?.edn] = rank
            guard let last = endingNow[operations[later].key?.edn] else { continue }
            (ranks[2 * order[last] + 1], ranks[2 * later]) = (2 * last + 1, 2 * rank + 2)
            tiedLine = min(tiedLine ?? .max, operations[later].line)
        }
        guard tiedLine != nil else { return }
        let events: [(time: Int, rank: Int, event: Int)] = (0..<2 * operations.count).compactMap { event in
            let isCall: Bool = event.isMultiple(of: 2)
            let time: Int? = isCall ? operations[event / 2].call : operations[event / 2].end
            return time.map { ($0, ranks[event] ?? (isCall ? .min : .max), event) }
        }
        intervalsByTime = Array(repeating: (0, nil), count: operations.count)
        for (position, (_, _, event)) in events.sorted(by: <).enumerated() {
            if event.isMultiple(of: 2) {
                intervalsByTime[event / 2].call = position
            } else {
                intervalsByTime[event / 2].end = position
            }
        }
    }
}
