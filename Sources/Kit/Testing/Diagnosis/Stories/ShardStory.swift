import KitSupport
import SimulatedWorld

/// Who owned and served one shard, and the entries that moved it.
struct ShardStory {
    /// A time in which a group served the shard.
    private struct Period {
        let group: GroupHistory
        let start: VirtualTime
        var end: VirtualTime?
        var configurations: ClosedRange<Int>
    }

    let shard: Int
    private let focus: Focus
    private let history: RunHistory

    init?(_ focus: Focus, in history: RunHistory) {
        guard let shard = focus.shard, history.owners.allSatisfy({ $0.indices.contains(shard) }) else { return nil }
        self.shard = shard
        self.focus = focus
        self.history = history
    }

    // MARK: - Owners

    private var periods: [Period] {
        history.groups.flatMap { group in
            group.frontier.prefix { $0.time <= history.horizon }.reduce(into: [Period]()) { periods, next in
                let number: Int = next.status.configuration ?? 0
                guard let last = periods.last, last.end == nil else {
                    if next.status.isServing(shard) {
                        periods.append(Period(group: group, start: next.time, configurations: number...number))
                    }
                    return
                }
                guard next.status.isServing(shard) else { return periods[periods.count - 1].end = next.time }
                periods[periods.count - 1].configurations =
                    last.configurations.lowerBound...max(number, last.configurations.upperBound)
            }
        }.sorted { $0.start < $1.start }
    }

    private func words(of period: Period) -> String {
        let span: String = "served from \(period.start)" + (period.end.map { " to \($0)" } ?? " on")
        let running: [ServerHistory] = period.group.servers.filter { $0.status(at: history.horizon).isRunning }
        let others: [String] = running.filter { !$0.status(at: history.horizon).isServing(shard) }.map(\.name)
        guard period.end == nil else { return span }
        if running.isEmpty { return span + ", until the group went down" }
        return others.isEmpty ? span : "\(span), but now not by \(others.joined(separator: ", "))"
    }

    /// A table of the few owners before and after a time.
    func owners(around time: VirtualTime) -> Section {
        let periods: [Period] = periods
        let owners: [Int] = history.owners.map { $0[shard] }
        var rows: [(start: VirtualTime?, text: String)] =
            owners.isEmpty ? periods.map { ($0.start, "\($0.group.name)  \(words(of: $0))") } : []
        for first in owners.indices.dropFirst() where owners[first] != owners[first - 1] {
            let last: Int = first + owners[first...].prefix { $0 == owners[first] }.count - 1
            let own: [Period] = periods.filter {
                $0.group.number == owners[first] && $0.configurations.overlaps(first...last)
            }
            let service: String = own.isEmpty ? "never served" : own.suffix(2).map(words).joined(separator: "; ")
            let numbers: String = first == last ? "configuration \(first)" : "configurations \(first)-\(last)"
            rows.append(
                (
                    own.first?.start,
                    numbers.leftAligned(in: 23)
                        + (owners[first] == 0 ? "no owner" : "group \(owners[first])  \(service)")
                ))
        }
        let current: Int = rows.lastIndex { $0.start.map { $0 <= time } == true } ?? 0
        var section: Section = Section("The owners of shard \(shard), by each group's most advanced server:")
        for row in rows.dropFirst(max(0, current - 2)).prefix(5) { section.add(row.text, .essential) }
        section.omitted = rows.count - section.items.count
        return section
    }

    // MARK: - Entries

    /// Adds the last few entries before a time that changed the shard, apart from clients' commands, and the next one.
    func addEntries(to section: inout Section, since start: VirtualTime, around time: VirtualTime) {
        let arrivals: Set<VirtualTime?> = Set(
            history.traffic.exchanges.filter { $0.operation.map { history.operations[$0].key } ?? nil != nil }.map(
                \.arrival))
        var found: [(step: Transition, entries: [Entry], effects: [Change])] = []
        var seen: Set<[UInt8]?> = []
        for group in history.groups where group.number != nil {
            for step in history.progress(of: group) where step.to.time >= start {
                let own: [Entry] = step.entries.filter {
                    !arrivals.contains($0.time)
                        && $0.command?.scalars.contains { $0.name == "key" && $0.text != "\"\"" } != true
                }
                guard !own.isEmpty || step.indexes.isEmpty else { continue }
                let effects: [Change] = group.state.effects(of: step).filter { focus.concernsShard($0, of: step) }
                let named: [Entry] = own.filter { $0.command?.names(shard: shard) == true }
                let isNew: Bool = named.count { seen.insert($0.command?.bytes).inserted } > 0
                let hasMoved: Bool = step.from.status.isServing(shard) != step.to.status.isServing(shard)
                // A command may have a field for a shard that it does not use, which is then 0.
                guard !effects.isEmpty || hasMoved || isNew && shard != 0 else { continue }
                let service: [Change] = step.changes.filter { $0.isInspected && $0.path.contains(".serves") }
                found.append((step, named.isEmpty ? own : named, effects.isEmpty && hasMoved ? service : effects))
            }
        }
        found.sort { $0.step.to.time < $1.step.to.time }
        let turn: Int = found.lastIndex { $0.step.to.time <= time } ?? 0
        for (position, event) in found.enumerated() where (turn - 4...turn + 1).contains(position) {
            let importance: Section.Importance = (turn - 2...turn).contains(position) ? .important : .optional
            section.add(event.step, showing: event.entries, effects: event.effects, focus: focus, importance)
        }
    }
}
