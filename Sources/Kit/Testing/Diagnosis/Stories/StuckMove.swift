import SimulatedWorld

/// The oldest move of a shard that has not finished, or else a group that does not take its next configuration.
struct StuckMove {
    /// Nil if no group waits for a shard.
    private(set) var shard: Int?
    /// The group that waits, and then the shard's previous owner.
    private(set) var groups: [GroupHistory] = []
    /// The configuration that the first group is in.
    let number: Int
    let history: RunHistory

    /// - Parameters:
    ///   - wanted: the shard that a client waits for.
    ///   - named: the groups that the failure names.
    init?(preferring wanted: Int?, among named: [GroupHistory], in history: RunHistory) {
        self.history = history
        let owners: [[Int]] = history.owners
        var waits: [(group: GroupHistory, number: Int, shard: Int?, giver: GroupHistory?)] = []
        for group in history.groups where group.number != nil {
            guard let status = group.leader(at: history.horizon)?.status(at: history.horizon),
                let number = status.configuration,
                owners.indices.contains(number)
            else { continue }
            if let wanted, status.isServing(wanted), owners.last?.dropFirst(wanted).first == group.number { return nil }
            let missing: [Int] = owners[number].indices.filter {
                owners[number][$0] == group.number && !status.isServing($0)
            }
            for shard in missing {
                let giver: Int? = owners[..<number].map { $0[shard] }.last { $0 != 0 && $0 != group.number }
                waits.append((group, number, shard, history.groups.first { $0.number != nil && $0.number == giver }))
            }
            if missing.isEmpty, number < owners.count - 1 { waits.append((group, number, nil, nil)) }
        }
        func rank(_ index: Int) -> (Int, Int, Int, Int) {
            let (group, number, shard, giver) = waits[index]
            // The test may have stopped the previous owner on purpose.
            let isExcused: Bool = giver.map { $0.leader(at: history.horizon) == nil } == true && shard != wanted
            return (
                isExcused ? 1 : 0, number, shard == nil ? 2 : shard == wanted ? 0 : 1,
                named.contains { $0 === group } ? 0 : 1
            )
        }
        guard let oldest = waits.indices.min(by: { rank($0) < rank($1) }).map({ waits[$0] }) else { return nil }
        number = oldest.number
        shard = oldest.shard
        groups = [oldest.group, oldest.giver].compactMap(\.self)
    }

    /// When the first of the groups reached that configuration.
    var start: VirtualTime {
        groups.compactMap { $0.frontier.first { $0.status.configuration ?? 0 >= number }?.time }.min() ?? .zero
    }

    /// What the groups have asked each other since then. For a single group, it is all that it has asked.
    var exchanges: [Exchange] {
        let machines: Set<Int> = Set(groups.flatMap(\.servers).map(\.machine))
        let start: VirtualTime = start
        let all: [Exchange] = history.traffic.exchanges.filter { $0.sent >= start && machines.contains($0.sender) }
        guard let shard else { return all }
        return all.filter {
            $0.server?.group.number != nil && $0.request.names(shard: shard) ?? machines.contains($0.receiver)
        }
    }
}
