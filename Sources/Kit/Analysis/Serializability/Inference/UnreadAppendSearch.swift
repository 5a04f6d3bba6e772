/// Looks for an order of the appends that nobody read, under snapshot isolation.
///
/// The other levels accept any order that agrees with their graph. Here, of two transactions that append to a key, one
/// must commit before the other's snapshot, and either choice can close a cycle. That can happen only within a
/// component of the graph for serializability, since the components can run one after another.
struct UnreadAppendSearch {
    /// One component, with its nodes numbered from 0.
    private struct Part {
        var nodeCount: Int = 0
        var edges: [Graph.Edge] = []
        var appends: [Int] = []
    }

    /// A set of cycles, at least one of which must exist under the assumed order of appends.
    private struct Refutation {
        var cycles: [[Dependency]]
        var suppositions: Set<Dependency>
    }

    private struct Choice {
        let early: Int
        let late: Int
        /// Why the opposite order fails, once that is known.
        var opposite: Refutation?

        var supposition: Dependency { .supposed(early, late) }
    }

    private let dependencies: Dependencies
    private var budget: Int
    /// For each node of the whole graph, its number in its part.
    private var numbers: [Int] = []

    init(_ dependencies: Dependencies, budget: Int) {
        self.dependencies = dependencies
        self.budget = budget
    }

    /// The graph for snapshot isolation must have no cycle.
    /// - Returns: a set of cycles such that every order of the appends creates at least one, or nil if some order is
    ///   acyclic.
    mutating func refutation() throws(IsolationCheckError) -> [[Dependency]]? {
        for part in parts() {
            if let cycles = try refute(part) { return cycles.map(dependencies.observations.tidied) }
        }
        return nil
    }

    private func writer(_ append: Int) -> Int { dependencies.observations.appends[append].transaction }
    private func commit(_ append: Int) -> Int { numbers[dependencies.commit(of: writer(append))] }
    private func snapshot(_ append: Int) -> Int { numbers[dependencies.snapshot(of: writer(append))] }

    /// The components in which the order of some appends is undetermined, smallest first.
    private mutating func parts() -> [Part] {
        let contested = dependencies.observations.keys.map(\.unread).filter { $0.count > 1 }
        guard !contested.isEmpty else { return [] }
        let serial = dependencies.graph(for: .serializable).components()
        let components = serial.indices.map { serial[dependencies.withoutSnapshot($0)] }
        var parts: [Int: Part] = [:]
        for appends in contested {
            // Each group goes to a different part, so their order does not matter.
            let groups = Dictionary(grouping: appends) { components[dependencies.commit(of: writer($0))] }
            for (component, group) in groups where group.count > 1 {
                parts[component, default: Part()].appends += group
            }
        }
        numbers = components.map { component in
            defer { parts[component]?.nodeCount += 1 }
            return parts[component]?.nodeCount ?? 0
        }
        for edge in dependencies.graph(for: .snapshotIsolation).edges
        where components[edge.from] == components[edge.to] {
            parts[components[edge.from]]?.edges.append(
                Graph.Edge(from: numbers[edge.from], to: numbers[edge.to], reason: edge.reason))
        }
        return parts.sorted { ($0.value.nodeCount, $0.key) < ($1.value.nodeCount, $1.key) }.map(\.value)
    }

    private mutating func refute(_ part: Part) throws(IsolationCheckError) -> [[Dependency]]? {
        var choices: [Choice] = []
        while true {
            let chosen = choices.map {
                Graph.Edge(from: commit($0.early), to: snapshot($0.late), reason: $0.supposition)
            }
            let graph = Graph(nodeCount: part.nodeCount, edges: part.edges + chosen)
            budget -= graph.size
            guard budget >= 0 else { throw .undecided }
            guard let cycle = graph.shortestCycle(effort: graph.size) else {
                guard let choice = overlap(among: part.appends, times: graph.components()) else { return nil }
                choices.append(choice)
                continue
            }
            // Backtrack to the latest choice that contributed to the cycle and whose opposite order is untried.
            var failure = Refutation(cycles: [cycle], suppositions: Set(cycle.filter(\.isSupposed)))
            while true {
                guard let choice = choices.popLast() else { return failure.cycles }
                guard failure.suppositions.remove(choice.supposition) != nil else { continue }
                guard let opposite = choice.opposite else {
                    choices.append(Choice(early: choice.late, late: choice.early, opposite: failure))
                    break
                }
                failure.cycles = opposite.cycles + failure.cycles
                failure.suppositions.formUnion(opposite.suppositions)
            }
        }
    }

    /// Finds two appends to one key whose transactions overlap when the graph's nodes are scheduled at `times`.
    private func overlap(among appends: [Int], times: [Int]) -> Choice? {
        var latest: [Int: Int] = [:]
        for append in appends.sorted(by: { times[snapshot($0)] < times[snapshot($1)] }) {
            guard let other = latest.updateValue(append, forKey: dependencies.observations.appends[append].key),
                times[commit(other)] > times[snapshot(append)]
            else { continue }
            // Prefer the order in which the clients saw the transactions end, because it is more likely to be right.
            return commit(other) < commit(append)
                ? Choice(early: other, late: append) : Choice(early: append, late: other)
        }
        return nil
    }
}
