import SimulatedWorld

/// Lists the variables of some servers, without Raft's. A value that several servers of a group share appears once.
struct Variables {
    let focus: Focus
    let history: RunHistory

    func section(of groups: [[ServerHistory]], at time: VirtualTime, _ importance: Section.Importance) -> Section {
        var section: Section = Section("Your variables at \(time):")
        for servers in groups.filter({ !$0.isEmpty }).prefix(3) {
            let samples: [Sample] = servers.compactMap { history.sample(of: $0, at: time) }
            guard let main = samples.first(where: { $0.server === $0.server.group.leader(at: time) }) ?? samples.first
            else { continue }
            var shared: [String] = []
            var own: [[Int]: [String]] = [:]
            for (path, _) in main.state.properties
            where isWorthShowing(path, of: main) && !samples.allSatisfy({ ReplicatedState.isPosition(path, in: $0) }) {
                let holders: [Int?: [Int]] = Dictionary(grouping: samples.indices) {
                    samples[$0].state[path]?.fingerprint
                }
                for indexes in holders.values {
                    let text: String = "\(path.name) = \(focus.text(of: samples[indexes[0]].state[path], length: 130))"
                    if holders.count == 1 { shared.append(text) } else { own[indexes, default: []].append(text) }
                }
            }
            for (indexes, texts) in [(Array(samples.indices), shared)]
                + own.sorted(by: { $0.key.lexicographicallyPrecedes($1.key) }).map({ ($0, $1) }) where !texts.isEmpty
            {
                let names: [String] = indexes.map {
                    samples[$0].server.name + (samples[$0].status.isLeader ? " (leader)" : "")
                }
                section.add(
                    "\(names.joined(separator: ", ")): \(texts.joined(separator: "; ").clipped(to: 800))",
                    indexes.contains { samples[$0] === main } ? importance : .optional)
            }
        }
        return section
    }

    /// Leaves out constants, and what the story has told. A table that stays empty can be the mistake.
    private func isWorthShowing(_ path: [String], of sample: Sample) -> Bool {
        guard path.first != StateReader.inspection, let value = sample.state[path] else { return false }
        if sample.state[Array(path.dropLast())]?.isConfiguration == true { return path.last == ".number" }
        // A server's own clerk of the shard master has nothing to do with its shards.
        if path.count > 1, sample.server.group.number != nil, path[0].lowercased().contains("master") { return false }
        if value.isCollection, value.children.isEmpty { return true }
        return sample.server.group.servers.contains { server in
            let own: [Sample] = server.samples + (server === sample.server ? [sample] : [])
            return zip(own, own.dropFirst()).contains {
                $0.status.incarnation == $1.status.incarnation
                    && $0.state[path]?.fingerprint != $1.state[path]?.fingerprint
            }
        }
    }
}
