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
                let number = status.configuration, owners.indices.contains(number)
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
            let isNamed: Bool = named.contains { $0 === group }
            return (isExcused ? 1 : 0, number, shard == nil ? 2 : shard == wanted ? 0 : 1, isNamed ? 0 : 1)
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
        return all.filter { exchange in
            guard exchange.server?.group.number != nil else { return false }
            let shards: [Int] = history.columns?.likelyShards(in: exchange.request) ?? []
            return shards.isEmpty ? machines.contains(exchange.receiver) : shards.contains(shard)
        }
    }

    // MARK: - Clues

    func mark(in timeline: inout Timeline) -> Clue? {
        for group in groups + history.groups {
            if let clue = silentLeader(of: group, &timeline) { return clue }
        }
        guard let leader = groups[0].leader(at: history.horizon), start + .seconds(3) < history.horizon else {
            return nil
        }
        let fact: String = "At \(history.horizon), \(leader.name) leads \(groups[0].name) in configuration \(number)"
        guard let shard else {
            if let step = leader.steps.last(where: {
                $0.from.status.configuration != number || $0.from.status.serves != $0.to.status.serves
            }) {
                timeline.add(step, effect: Focus().text(of: step.changes.filter(\.isInspected)), nil)
            }
            return Clue(
                "\(fact) and serves all its shards, but has not gone on to the next.",
                "Does it still ask for the next one? Which variable holds it back, and what should have reset that?")
        }
        if let clue = ShardStory(timeline.focus, in: history)?.markSkip(before: history.horizon, in: &timeline) {
            return clue
        }
        var silence: String = ""
        let mutual: [Exchange] = exchanges.filter { sent in groups.contains { $0 === sent.server?.group } }
        if let last = mutual.max(by: { $0.sent < $1.sent }), last.sent + .seconds(2) < history.horizon,
            last.arrival != nil, last.entry == nil, !groups[0].entries.contains(where: { $0.time == last.completion })
        {
            timeline.add(last, nil)
            silence = " Until then, \(last.words) was last sent to \(last.server?.group.name ?? "") at \(last.sent)."
        }
        return Clue(
            "\(fact), which gives it shard \(shard), but it does not serve that shard.\(silence)",
            "Did each marked step do the right thing? What must happen next, and does every leader retry it?")
    }

    private func silentLeader(of group: GroupHistory, _ timeline: inout Timeline) -> Clue? {
        guard group.number != nil, let leader = group.leader(at: history.horizon) else { return nil }
        let status: Status = leader.status(at: history.horizon)
        guard status.index < status.lastIndex, !group.entries.contains(where: { $0.term == status.term }),
            let elected = leader.statuses.first(where: { $0.status.isLeader && $0.status.term == status.term })?.time,
            elected + .seconds(2) < history.horizon
        else { return nil }
        timeline.add("\(leader.name) becomes the leader of term \(status.term)", at: elected, nil)
        return Clue(
            """
            \(leader.name) led term \(status.term) from \(elected) to \(history.horizon) without appending an entry. \
            Its log ends at index \(status.lastIndex), but its commit index stays at \(status.index).
            """, "Does a leader submit a no-op in every term that it leads, even if no client sends it a request?")
    }
}
