import SimulatedWorld

/// The first lasting difference between two servers that have applied the same entries. A server before and after a
/// restart counts as two.
struct Divergence {
    /// Which variables to compare.
    enum Scope {
        /// The result of `inspect()`, and the failing key's value.
        case visible(value: [String]?)
        /// The rows of the failing key, client or shard.
        case related
        /// Every table that followers write.
        case any
    }

    private typealias Pair = (Sample, Sample)
    private typealias Comparison = (Sample, Sample) -> [Change]

    private let first, second: Sample
    /// One of each property, with the solution's own first.
    private let changes: [Change]
    private let focus: Focus
    private let history: RunHistory

    init?(_ scope: Scope, _ focus: Focus, in history: RunHistory) {
        let compare: Comparison = { Self.differences(($0, $1), scope, focus, history) }
        let pairs: [Pair] = history.groups.compactMap { Self.pair(in: $0, history, compare) }
        guard let (first, second) = pairs.min(by: { $0.1.since < $1.1.since }) else { return nil }
        let found: [Change] = compare(first, second)
        changes = (Self.tables(behind: found, (first, second), history) + found).firstOfEach(\.property)
        self.first = first
        self.second = second
        self.focus = focus
        self.history = history
    }

    private static func differences(_ pair: Pair, _ scope: Scope, _ focus: Focus, _ history: RunHistory) -> [Change] {
        let (one, other): Pair = pair
        if case .visible(let value) = scope {
            return ([value].compactMap(\.self) + Sample.replicated).compactMap { one.change(of: $0, to: other) }
                .filter { !isReordered($0.old, $0.new) }
        }
        return one.state.changes(to: other.state).filter { change in
            guard history.writtenByFollowers.contains(change.property), change.path != change.property,
                !isReordered(one.state[change.property], other.state[change.property])
            else { return false }
            return if case .related = scope { focus.concerns(change, in: one.state) } else { true }
        }
    }

    private static func pair(in group: GroupHistory, _ history: RunHistory, _ compare: Comparison) -> Pair? {
        // The last sample that a server had at each index.
        var samples: [Int: [Sample]] = [:]
        for sample in group.servers.flatMap(\.samples) where sample.index > 0 && history.isSettled(sample) {
            samples[sample.index] = samples[sample.index, default: []].filter { !sample.continues($0) } + [sample]
        }
        let rows: [[Sample]] = samples.sorted { $0.key < $1.key }.map { $0.value.sorted { $0.since < $1.since } }
        for (position, row) in rows.enumerated() {
            for second in row.dropFirst() where second.since <= history.horizon {
                let changes: [Change] = compare(row[0], second)
                guard !changes.isEmpty, ![row[0], second].contains(where: { mayAwaitSnapshot($0, changes) }) else {
                    continue
                }
                let next: [Sample]? = rows[(position + 1)...].prefix(50).lazy
                    .map { $0.filter { $0.continues(row[0]) || $0.continues(second) } }.first { $0.count == 2 }
                if next.map({ compare($0[0], $0[1]).isEmpty }) != true { return (row[0], second) }
            }
        }
        return nil
    }

    /// The differences in the solution's own tables that match those in `inspect()`: in their shard, or their number.
    private static func tables(behind found: [Change], _ pair: Pair, _ history: RunHistory) -> [Change] {
        let (one, other): Pair = pair
        let own: [Change] = one.state.changes(to: other.state).filter {
            !$0.isInspected && !history.tallies.contains($0.property)
        }
        if let shard = Set(one.status.serves ?? []).symmetricDifference(other.status.serves ?? []).min() {
            return own.filter { history.columns?.isChange($0, of: shard, in: one.state) == true }
        }
        guard found.allSatisfy(\.isInspected), found.last?.path.last == ".duplicateTableEntries" else { return [] }
        let clients: Focus = Focus(clients: history.identifiers.keys.sorted())
        return own.filter { ($0.old == nil || $0.new == nil) && $0.path.contains(where: clients.isClient) }
    }

    /// A list that was made from a dictionary's keys can have any order.
    private static func isReordered(_ one: Value?, _ other: Value?) -> Bool {
        guard let one, let other, one.kind == .list, one.children.count == other.children.count else { return false }
        let elements: Set<Int> = Set(one.children.map(\.value.fingerprint))
        return elements.count == one.children.count && elements == Set(other.children.map(\.value.fingerprint))
    }

    /// A service may get its snapshot only together with the next entry. Until then, none of its tables gains a row.
    private static func mayAwaitSnapshot(_ sample: Sample, _ changes: [Change]) -> Bool {
        guard let step = sample.server.steps.first(where: { $0.to.continues(sample) && !$0.from.continues(sample) }),
            step.to.index == sample.index
        else { return false }
        let isRestart: Bool = step.from.status.incarnation != sample.status.incarnation
        let before: Sample = isRestart ? sample.server.samples[0] : step.from
        // The state before the snapshot is unknown.
        if !isRestart, sample.server.commitInstants.count(where: (before.instant + 1...sample.instant).contains) > 1 {
            return true
        }
        return changes.allSatisfy { before.change(of: $0.path, to: sample) == nil }
            && !before.state.changes(to: step.to.state).contains { $0.new != nil && $0.path != $0.property }
    }

    // MARK: - Text

    /// The last step that changed or restored the value on each server. One that no entry explains comes first.
    private var steps: [Transition] {
        let all: [Transition] = [first, second].compactMap { sample in
            sample.server.steps.last {
                $0.to.time <= sample.time
                    && ($0.change(of: changes[0].path) != nil || $0.isRestoration && $0.to.status.snapshotIndex > 0)
            } ?? sample.server.steps.first { $0.indexes.contains(sample.index) }
        }
        func rank(_ step: Transition) -> (Int, Int) {
            let peers: [Sample] = first.server.samples.filter { $0.index == step.to.index && $0.continues(first) }
            let isWrong: Bool = step.isRestoration && peers.last?.change(of: changes[0].path, to: step.to) != nil
            return (isWrong ? .max : step.to.index, step.indexes.isEmpty ? 1 : 0)
        }
        return all.sorted { rank($0) > rank($1) }
    }

    var clue: Clue {
        let name: String = "`\(changes[0].property.name)`"
        return Clue(
            "With commit index \(first.index), \(first.words) and \(second.words) differed in \(name).",
            steps.contains(where: { $0.isRestoration && $0.to.status.snapshotIndex > 0 })
                ? "Does a snapshot hold \(name) as of exactly its index, and does loading one replace all of it?"
                : """
                Does anything but a committed entry change \(name), such as a handler? Does executing an entry depend \
                on the server's role, its clock, or the order of a dictionary?
                """)
    }

    func values(_ importance: Section.Importance) -> Section {
        let doubt: String = importance == .essential ? "" : ", which may or may not have caused the failure"
        var section: Section = Section("A lasting difference at index \(first.index)\(doubt):")
        for (rank, change) in changes.prefix(3).enumerated() {
            let (one, other): (String, String) = focus.texts(of: change, length: 150)
            let values: [String] = [(first, one), (second, other)].map { "\($0.words): \($1)" }
            section.add(change.path.name, details: values, rank == 0 ? importance : .optional)
        }
        return section
    }

    var timeline: Timeline {
        var timeline: Timeline = Timeline("That value's last change up to index \(first.index):", focus, in: history)
        for step in steps { timeline.mark(step, path: changes[0].path) }
        return timeline
    }
}
