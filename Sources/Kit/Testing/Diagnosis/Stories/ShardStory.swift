import SimulatedWorld

/// Who owned and served one shard, and the entries that moved it.
struct ShardStory {
    static let questionOfService: String =
        "Does the group check that it serves the shard when it executes each kind of command? Does the clerk retry?"

    let shard: Int
    private let focus: Focus
    private let history: RunHistory

    init?(_ focus: Focus, in history: RunHistory) {
        guard let shard = focus.shard, history.owners.allSatisfy({ $0.indices.contains(shard) }) else { return nil }
        self.shard = shard
        self.focus = Focus(key: focus.key, shard: shard, columns: focus.columns)
        self.history = history
    }

    /// The last few groups that served the shard by a time, and its owners from then on.
    func owners(around time: VirtualTime) -> Section {
        var periods: [(start: VirtualTime, configuration: Int, text: String)] = []
        for group in history.groups {
            var isServed: Bool = false
            for (time, status, _) in group.frontier where time <= history.horizon && status.isServing(shard) != isServed
            {
                isServed.toggle()
                if isServed { periods.append((time, status.configuration ?? 0, "\(group.name) served it")) }
                periods[periods.count - 1].text += " \(isServed ? "from" : "to") \(time)"
            }
        }
        periods = Array(periods.sorted(by: <).dropFirst(max(0, periods.count { $0.start <= time } - 3)).prefix(4))
        var section: Section = Section("The recent owners of shard \(shard), by each group's most advanced server:")
        let owners: [String] = history.owners.enumerated().dropFirst(max(1, periods.first?.configuration ?? 0))
            .filter { $1[shard] != history.owners[$0 - 1][shard] }.prefix(6)
            .map { "\($0) gives it to \($1[shard] == 0 ? "no group" : "group \($1[shard])")" }
        if !owners.isEmpty { section.add("configuration \(owners.joined(separator: "; "))", .essential) }
        for period in periods { section.add(period.text, .essential) }
        return section
    }

    private func changes(in step: Transition) -> [Change] {
        step.changes.filter { focus.concerns($0, in: step.to.state) }
    }

    func effect(of step: Transition) -> String {
        let changes: [Change] = changes(in: step)
        guard changes.isEmpty else { return focus.text(of: changes) }
        guard history.showsServing else { return "no change seen in shard \(shard)" }
        let isServed: Bool = step.to.status.isServing(shard)
        return step.from.status.isServing(shard) == isServed
            ? "no change seen in shard \(shard), which it \(isServed ? "still serves" : "does not serve")"
            : "it \(isServed ? "now" : "no longer") serves shard \(shard)"
    }

    /// Marks an owner that went on to another configuration without the shard, which nobody served again until `end`.
    func markSkip(before end: VirtualTime, in timeline: inout Timeline) -> Clue? {
        let statuses: [Status] = history.groups.flatMap(\.frontier).filter { $0.time < end }.map(\.status)
        let owners: [Int] = history.owners.map { $0[shard] }
        let served: Int = max(0, statuses.filter { $0.isServing(shard) }.compactMap(\.configuration).max() ?? 0)
        guard
            let skipped = owners.indices.dropFirst(served).first(where: { ![0, owners[served]].contains(owners[$0]) }),
            let group = history.groups.first(where: { $0.number == owners[skipped] }),
            let step = history.progress(of: group).first(where: { $0.to.status.configuration ?? 0 > skipped }),
            step.to.time < end
        else { return nil }
        timeline.add(step, effect: effect(of: step), nil)
        return Clue(
            "\(step.to.server.name) left configuration \(skipped) before it was seen to serve its new shard \(shard).",
            "Does the group wait for all its new shards before it executes the next configuration?")
    }

    /// Marks a reply that the receiver logged to gain the shard, if its sender still served the shard.
    func markEarlyReply(behind gain: Transition, in timeline: inout Timeline) -> Clue? {
        for move in moves where gain.entries.contains(where: { $0.time == move.completion }) {
            guard let server = move.server, let time = move.reply?.time, server.status(at: time).isServing(shard)
            else { continue }
            timeline.add(move, nil)
            let fact: String = "\(server.name) still served shard \(shard) when it replied to \(move.words)."
            return Clue(fact, "What does a server reply if it has not reached the request's configuration?")
        }
        return nil
    }

    private func isAbout(_ payload: Payload) -> Bool { Focus(shard: shard, columns: focus.columns).concerns(payload) }
    private var moves: [Exchange] { history.moves.filter { isAbout($0.request) } }

    /// The requests from the last time that a group gave up the shard.
    func requests(until end: VirtualTime) -> Section {
        let releases: [VirtualTime] = history.groups.flatMap(history.progress)
            .filter { $0.from.time < end && $0.from.status.isServing(shard) && !$0.to.status.isServing(shard) }
            .map(\.from.time)
        let recent: [Exchange] = moves.filter { $0.sent <= end && $0.reply?.time ?? $0.sent >= releases.max() ?? .zero }
        return Exchanges(history: history).section("Some requests that hold the number \(shard):", of: recent)
    }

    /// Adds the last few steps that changed the shard, apart from clients' commands, or that left it unchanged although
    /// a new command held its number.
    /// - Parameter marks: whether to mark the step at which the shard's move stopped.
    func addSteps(to timeline: inout Timeline, of groups: [GroupHistory], until end: VirtualTime, marks: Bool) {
        var found: [(step: Transition, hasEffect: Bool)] = []
        var local: [Transition] = []
        func isLocal(_ change: Change) -> Bool { !history.writtenByFollowers.contains(change.property) }
        for group in groups where group.number != nil {
            var seen: Set<[UInt8]> = []
            let steps: [Transition] = history.progress(of: group).filter { $0.to.time <= end }
            for (step, previous) in zip(steps, steps.prefix(1).map(\.from) + steps.map(\.to)) {
                // A server that catches up repeats what the group has done before.
                let news: Transition = step.from.index < previous.index ? Transition(from: previous, to: step.to) : step
                let own: [Payload] = step.entries.filter { $0.index > previous.index }.compactMap {
                    history.ownCommands[ObjectIdentifier($0)]
                }
                let isNew: Bool = own.count { isAbout($0) && seen.insert($0.bytes).inserted } > 0
                let hasEffect: Bool =
                    news.from.status.isServing(shard) != step.to.status.isServing(shard)
                    || (!own.isEmpty || step.indexes.isEmpty)
                        && changes(in: news).contains { $0.new == nil && !own.isEmpty && news === step || !isLocal($0) }
                if hasEffect || isNew && !history.isDelayed { found.append((step, hasEffect)) }
            }
            // What a leader has long kept outside the log can hold up a move.
            guard marks,
                let last = group.leader(at: end)?.steps.last(where: { changes(in: $0).contains(where: isLocal) })
            else { continue }
            if last.to.time + .seconds(2) < end, changes(in: last).contains(where: { isLocal($0) && $0.new != nil }) {
                local.append(last)
            }
        }
        found.sort { $0.step.to.time < $1.step.to.time }
        if marks {
            // A deletion of data comes first, then a command after the last change, and then each group's last change.
            let stop: Int = found.lastIndex(where: \.hasEffect) ?? -1
            let ignored: [Transition] = found[(stop + 1)...].prefix(1).map(\.step)
            let latest: [Transition] = groups.compactMap { group in
                found.last { $0.hasEffect && $0.step.to.server.group === group }?.step
            }
            let recent: [Transition] = Array(latest.sorted { $0.to.time > $1.to.time }.prefix(2))
            let deletions: [Transition] = recent.filter { step in
                changes(in: step).contains { $0.old?.holdsTable == true }
                    && changes(in: step).allSatisfy { $0.new == nil }
            }
            for step in deletions + ignored + recent + local.suffix(2) {
                timeline.add(step, effect: effect(of: step), nil)
                history.stepsToNarrow += step.to.server.steps.suffix { $0.to.time > step.to.time }.prefix(2)
            }
        }
        for (step, _) in found.suffix(4) { timeline.add(step, effect: effect(of: step), .important) }
    }
}
