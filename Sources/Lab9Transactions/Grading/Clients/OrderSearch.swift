import Harness

/// Searches for an order of snapshots and commits that explains what some transactions have read.
///
/// Unlike the checker of lists, it allows repeated values and puts without a get. Its cost is exponential in the number
/// of transactions that overlap or have an unknown result.
struct OrderSearch {
    /// A transaction that has committed, or may have.
    struct Transaction {
        let number: Int
        let start: Int
        /// Nil if the result is unknown. It can then take effect at any later time, or never.
        let end: Int?
        /// The gets that do not follow a put of their key.
        private(set) var reads: [Access] = []
        private(set) var writes: [String: String] = [:]

        init(_ number: Int, start: Int, end: Int?, accesses: [Access]) {
            self.number = number
            self.start = start
            self.end = end
            for access in accesses {
                if access.isPut { writes[access.key] = access.value }
                if writes[access.key] == nil { reads.append(access) }
            }
        }
    }

    enum Verdict: Equatable {
        case explained
        /// No valid order explains the reads of this transaction together with those of all earlier commits.
        case unexplained(Int)
        case undecided
    }

    private struct State: Hashable {
        var store: [String: String] = [:]
        /// The indexes of the transactions that have not taken effect, in ascending order.
        var remaining: [Int]
        /// The remaining transactions that have taken their snapshot.
        var open: Set<Int> = []
    }

    /// Sorted by end time. Transactions with an unknown result come last.
    private let transactions: [Transaction]
    private let isolation: TransactionIsolation

    init(_ transactions: [Transaction], isolation: TransactionIsolation) {
        self.transactions = transactions.sorted { $0.end ?? .max < $1.end ?? .max }
        self.isolation = isolation
    }

    /// - Parameter budget: the most states to remember.
    func verdict(budget: Int = 50_000) -> Verdict {
        var stack: [State] = [State(remaining: Array(transactions.indices))]
        var visited: Set<State> = []
        var furthest: Int = 0
        while let state = stack.popLast() {
            guard let first = state.remaining.first, transactions[first].end != nil else { return .explained }
            guard visited.count < budget else { return .undecided }
            furthest = max(furthest, first)
            let next: [State] = successors(of: state)
            // Hashing a state is slow, so memoize only the states at which the search branches.
            if next.count < 2 || visited.insert(state).inserted { stack += next.reversed() }
        }
        return .unexplained(transactions[furthest].number)
    }

    /// The states after one more snapshot or commit.
    private func successors(of state: State) -> [State] {
        let isSnapshot: Bool = isolation == .snapshot
        let commitLimit: Int = transactions[state.remaining[0]].end ?? .max
        // Under snapshot isolation, only earlier writers constrain a snapshot. It may be older than an earlier
        // reader's.
        let nextToSee: Int? = state.remaining.first { !isSnapshot || !transactions[$0].writes.isEmpty }
        let snapshotLimit: Int = nextToSee.flatMap { transactions[$0].end } ?? .max
        var states: [State] = []
        for index in state.remaining where transactions[index].start < snapshotLimit {
            let transaction: Transaction = transactions[index]
            if state.open.contains(index) {
                if transaction.start < commitLimit { states.append(committing(index, in: state)) }
            } else if transaction.reads.allSatisfy({ state.store[$0.key, default: ""] == $0.value }) {
                // A read-only transaction changes nothing, so commit it greedily instead of branching.
                if transaction.writes.isEmpty { return [committing(index, in: state)] }
                if state.open.contains(where: { writesOverlap($0, index) }) { continue }
                var next: State = state
                next.open.insert(index)
                states.append(isSnapshot ? next : committing(index, in: next))
            }
        }
        return states
    }

    private func writesOverlap(_ one: Int, _ other: Int) -> Bool {
        transactions[one].writes.keys.contains { transactions[other].writes[$0] != nil }
    }

    private func committing(_ index: Int, in state: State) -> State {
        var next: State = state
        next.store.merge(transactions[index].writes) { _, new in new }
        if let position = next.remaining.firstIndex(of: index) { next.remaining.remove(at: position) }
        next.open.remove(index)
        return next
    }
}
