import Serializability

/// Generates small histories of a store that reads from old snapshots and sometimes has more severe anomalies.
struct RandomHistory {
    private var state: UInt64

    init(seed: Int) { state = UInt64(seed) }

    /// SplitMix64, so that a seed gives the same numbers with every version of Swift.
    private mutating func below(_ bound: Int) -> Int {
        state &+= 0x9e37_79b9_7f4a_7c15
        var mixed = (state ^ state >> 30) &* 0xbf58_476d_1ce4_e5b9
        mixed = (mixed ^ mixed >> 27) &* 0x94d0_49bb_1331_11eb
        return Int((mixed ^ mixed >> 31) % UInt64(bound))
    }

    mutating func make() -> [RecordedTransaction] {
        let keys = ["w", "x", "y", "z"].prefix(2 + below(3))
        let lieRate = [6, 1000, 1000][below(3)]
        var stores: [[String: [String]]] = [[:]]
        var history: [RecordedTransaction] = []
        var valueCount = 0
        for index in 0..<2 + below(5) {
            var store = stores.last!
            var snapshot = stores[max(0, stores.count - 1 - below(4))]
            var appended: Set<String> = []
            var operations: [RecordedTransaction.Operation] = []
            for _ in 0...below(4) {
                let key = keys[below(keys.count)]
                if below(12) == 0 { snapshot = stores[below(stores.count)] }
                if below(2) == 0 {
                    valueCount += 1
                    // Inserting the value first in the list lets later reads contradict the order of the commits.
                    let position = below(lieRate) == 0 ? 0 : store[key, default: []].count
                    store[key, default: []].insert("\(valueCount)", at: position)
                    appended.insert(key)
                    operations.append(.append(key: key, value: "\(valueCount)"))
                } else {
                    var list = (appended.contains(key) ? store : snapshot)[key, default: []]
                    if below(lieRate) == 0 { list.append("\(valueCount + below(4) - 1)") }
                    if below(lieRate) == 0 { _ = list.popLast() }
                    operations.append(.read(key: key, list: list))
                }
            }
            let outcome: RecordedTransaction.Outcome = below(8) == 0 ? .unknown : below(10) == 0 ? .aborted : .committed
            if outcome == .committed || below(outcome == .unknown ? 2 : lieRate) == 0 { stores.append(store) }
            let start = 2 * index - below(6)
            history.insert(
                RecordedTransaction(
                    name: "T\(index)", operations: operations, outcome: outcome, start: start, end: start + below(8)),
                at: below(index + 1))
        }
        return history
    }

    /// Each key has its own order of appends, and reads see any prefix of it. That makes cycles of every kind.
    mutating func makeTangled() -> [RecordedTransaction] {
        var history = (0..<3 + below(3)).map { index in
            let start = below(10)
            return RecordedTransaction(
                name: "T\(index)", operations: [], outcome: below(10) == 0 ? .unknown : .committed, start: start,
                end: start + below(20))
        }
        for key in ["x", "y", "z"].prefix(2 + below(2)) {
            var writers: [Int] = []
            for index in history.indices where below(3) == 0 { writers.insert(index, at: below(writers.count + 1)) }
            for index in history.indices {
                let position = writers.firstIndex(of: index)
                if below(position == nil ? 3 : 8) < 2 {
                    let seen = writers.prefix(below((position ?? writers.count) + 1))
                    history[index].operations.append(.read(key: key, list: seen.map(String.init)))
                }
                if position != nil { history[index].operations.append(.append(key: key, value: "\(index)")) }
            }
        }
        return history
    }

    /// Transactions that read only empty lists, so that the order of all appends is unconstrained.
    mutating func makeUnread() -> [RecordedTransaction] {
        let count = 4 + below(3)
        return (0..<count).map { index in
            let reads = (0..<count).filter { $0 != index && below(3) == 0 }
            let appends = ["\(index)"] + ["x", "y", "z"].filter { _ in below(4) == 0 }
            return RecordedTransaction(
                name: "T\(index)",
                operations: reads.map { .read(key: "\($0)", list: []) }
                    + appends.map { .append(key: $0, value: "\(index)") },
                outcome: .committed, start: 0, end: below(10))
        }
    }
}
