/// For each level, a graph whose cycles are the ones that the level forbids.
///
/// The transaction that ends `i`th is node `2i`. Node `2i + 1` is its snapshot under snapshot isolation, and the moment
/// of its end under strict serializability. After those, each key has a node that leads to its unread appends. The
/// extra nodes keep the number of edges linear.
struct Dependencies {
    let observations: Observations
    /// The transactions that took effect, sorted by end time. Those without an end come last.
    private let byEnd: [Int]
    private let ends: [Int]
    private var ranks: [Int]

    init(_ observations: Observations) {
        let history = observations.history
        let ends = history.map { $0.outcome == .committed ? max($0.start, $0.end ?? .max) : .max }
        self.observations = observations
        self.ends = ends
        byEnd = history.indices.filter { observations.tookEffect[$0] }.sorted { (ends[$0], $0) < (ends[$1], $1) }
        ranks = Array(repeating: 0, count: history.count)
        for (rank, transaction) in byEnd.enumerated() { ranks[transaction] = rank }
    }

    func commit(of transaction: Int) -> Int { 2 * ranks[transaction] }
    func snapshot(of transaction: Int) -> Int { 2 * ranks[transaction] + 1 }
    /// Maps a transaction's snapshot node to its commit node, for the graphs that have no snapshot nodes.
    func withoutSnapshot(_ node: Int) -> Int { node < 2 * byEnd.count ? node & ~1 : node }

    /// Finds a short cycle that the level forbids. Ties go to a cycle that a weaker isolation level also forbids.
    func shortestCycle(forbiddenAt level: IsolationLevel) -> [Dependency]? {
        func cycle(at level: IsolationLevel) -> [Dependency]? {
            let graph = graph(for: level)
            return graph.shortestCycle(effort: 1_000_000 + 10 * graph.size).map(observations.tidied)
        }
        guard var best = cycle(at: level) else { return nil }
        for weaker in IsolationLevel.allCases.prefix(while: { $0 != level }).reversed() {
            guard let other = cycle(at: weaker) else { break }
            if other.count <= best.count { best = other }
        }
        return best
    }

    /// Builds a level's graph. For levels above read committed, the caller must first rule out lost updates.
    func graph(for level: IsolationLevel) -> Graph {
        // Under snapshot isolation, read-write edges lead from a snapshot node to a commit node. So no cycle can have
        // two of them in a row, which is the criterion of Cerone and Gotsman (2016).
        let begin = level == .snapshotIsolation ? snapshot : commit
        var edges = edgesFromWrites(to: begin)
        if level != .readCommitted { edges += edgesFromReads(from: begin) }
        if level == .snapshotIsolation { edges += byEnd.map { Graph.Edge(from: snapshot(of: $0), to: commit(of: $0)) } }
        if level == .strictSerializable { edges += edgesOfTime() }
        return Graph(nodeCount: 2 * byEnd.count + observations.keys.count, edges: edges)
    }

    private func writer(_ append: Int) -> Int { observations.appends[append].transaction }

    private func edgesFromWrites(to begin: (Int) -> Int) -> [Graph.Edge] {
        var edges: [Graph.Edge] = []
        func add(_ append: Int, _ later: Int, _ reason: Dependency) {
            guard writer(append) != later else { return }
            edges.append(Graph.Edge(from: commit(of: writer(append)), to: begin(later), reason: reason))
        }
        for key in observations.keys {
            for (early, late) in zip(key.order, key.order.dropFirst()) {
                add(early, writer(late), .writeWrite(early, late))
            }
            guard let last = key.order.last else { continue }
            for late in key.unread { add(last, writer(late), .writeWrite(last, late)) }
        }
        for (number, read) in observations.reads.enumerated() where !read.list.isEmpty {
            let append = observations.keys[read.key].order[read.list.count - 1]
            add(append, read.transaction, .writeRead(append, number))
        }
        return edges
    }

    private func edgesFromReads(from begin: (Int) -> Int) -> [Graph.Edge] {
        var edges: [Graph.Edge] = []
        let firstKey = 2 * byEnd.count
        for (number, key) in observations.keys.enumerated() {
            for append in key.unread {
                edges.append(Graph.Edge(from: firstKey + number, to: commit(of: writer(append))))
            }
        }
        let ownAppends = Dictionary(uniqueKeysWithValues: observations.updates.map { ($0.read, $0.append) })
        var linkedKeys: Set<Int> = []
        for (number, read) in observations.reads.enumerated() {
            let key = observations.keys[read.key]
            let reader = begin(read.transaction)
            func miss(_ append: Int) {
                guard writer(append) != read.transaction else { return }
                edges.append(
                    Graph.Edge(from: reader, to: commit(of: writer(append)), reason: .readWrite(number, append)))
            }
            if read.list.count < key.order.count {
                miss(key.order[read.list.count])
            } else if ownAppends[number] == nil {
                edges.append(Graph.Edge(from: reader, to: firstKey + read.key, reason: .readWrite(number, nil)))
            } else if linkedKeys.insert(read.key).inserted {
                // This reader also appends to the key, so an edge to the key's node would form a false cycle. Link to
                // the unread appends directly. Once per key suffices: a second such reader would be a lost update.
                key.unread.forEach(miss)
            }
        }
        return edges
    }

    private func edgesOfTime() -> [Graph.Edge] {
        var edges: [Graph.Edge] = []
        for (rank, transaction) in byEnd.enumerated() {
            edges.append(Graph.Edge(from: 2 * rank, to: 2 * rank + 1, reason: .realTime(transaction)))
            if rank > 0 { edges.append(Graph.Edge(from: 2 * rank - 1, to: 2 * rank + 1)) }
        }
        let history = observations.history
        var ended = 0
        for transaction in byEnd.sorted(by: { history[$0].start < history[$1].start }) {
            // The index stays in bounds, because no transaction ends before its own start.
            while ends[byEnd[ended]] < history[transaction].start { ended += 1 }
            if ended > 0 { edges.append(Graph.Edge(from: 2 * ended - 1, to: commit(of: transaction))) }
        }
        return edges
    }
}
