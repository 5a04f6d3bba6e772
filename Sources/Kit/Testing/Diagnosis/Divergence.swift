import SimulatedWorld

/// The first lasting difference between two servers that have applied the same entries. A server before and after a
/// restart counts as two.
struct Divergence {
    private let first, second: Sample
    private let changes: [Change]
    /// The last index at which the two agreed.
    private let agreement: Int

    /// What the labs define as replicated in the result of `inspect()`.
    private static let inspected: Set<String> = [
        ".configuration", ".configurations", ".duplicateTableEntries", ".serves",
    ]

    static func first(in history: RunHistory) -> Divergence? {
        history.groups.compactMap { first(in: $0, until: history.horizon) }.min { $0.second.since < $1.second.since }
    }

    private static func first(in group: GroupHistory, until horizon: VirtualTime) -> Divergence? {
        // The last sample that a server had at each index.
        var samples: [Int: [Sample]] = [:]
        for sample in group.state.transitions.map(\.to) where sample.index > 0 {
            samples[sample.index] = samples[sample.index, default: []].filter { !sample.continues($0) } + [sample]
        }
        let rows: [[Sample]] = samples.sorted { $0.key < $1.key }.map { $0.value.sorted { $0.since < $1.since } }
        let pairs: [(row: Int, sample: Sample)] = rows.indices.flatMap { row in
            rows[row].dropFirst().map { (row, $0) }
        }
        for (row, second) in pairs.sorted(by: { $0.sample.since < $1.sample.since }) where second.since <= horizon {
            let first: Sample = rows[row][0]
            let changes: [Change] = differences(first, second)
            guard !changes.isEmpty, persists(first, second, in: rows[(row + 1)...]), hasLoadedSnapshot(first),
                hasLoadedSnapshot(second) || outlastNextEntry(changes, on: second)
            else { continue }
            let agreed: [Sample]? = rows[..<row].last { row in
                guard let one = row.first(where: { $0.server === first.server }),
                    let other = row.first(where: { $0.server === second.server })
                else { return false }
                return changes.allSatisfy { one.state[$0.path]?.fingerprint == other.state[$0.path]?.fingerprint }
            }
            return Divergence(
                first: first, second: second, changes: changes + tables(behind: changes, first, second),
                agreement: agreed?[0].index ?? 0)
        }
        return nil
    }

    private static func differences(_ first: Sample, _ second: Sample) -> [Change] {
        first.state.changes(to: second.state).filter { change in
            let isReplicated: Bool =
                change.isInspected
                ? change.path.count > 1 && inspected.contains(change.path[1])
                : first.server.group.state.properties.contains(change.property)
            return isReplicated && isTelling(change, first, second)
                && !isReordered(first.state[change.property], second.state[change.property])
        }
    }

    /// The differences in the solution's own table, if only `inspect()` has shown that it is replicated, by its size.
    private static func tables(behind changes: [Change], _ first: Sample, _ second: Sample) -> [Change] {
        guard changes.allSatisfy(\.isInspected) else { return [] }
        return first.state.changes(to: second.state).filter { own in
            let sizes: [String?] = [first, second].map { $0.state[own.property].map { "\($0.children.count)" } }
            return !own.isInspected && changes.contains { [$0.old?.text, $0.new?.text] == sizes }
        }
    }

    /// A list that was made from a dictionary's keys can have any order.
    private static func isReordered(_ one: Value?, _ other: Value?) -> Bool {
        guard let one, let other, one.kind == .list, one.children.count == other.children.count else { return false }
        let elements: Set<Int> = Set(one.children.map(\.value.fingerprint))
        return elements.count == one.children.count && elements == Set(other.children.map(\.value.fingerprint))
    }

    /// A lone number or flag is too often a statistic, which starts again after a restart.
    private static func isTelling(_ change: Change, _ first: Sample, _ second: Sample) -> Bool {
        change.isInspected || first.state[Array(change.path.dropLast())]?.isConfiguration == true
            || [first, second].contains { $0.state[change.property]?.kind != .scalar }
    }

    /// A service may get its snapshot only together with the next entry.
    private static func hasLoadedSnapshot(_ sample: Sample) -> Bool {
        guard sample.index == sample.status.snapshotIndex, sample.status.epoch > 1 else { return true }
        let all: [Sample] = sample.server.samples
        let before: Sample? = all.last {
            $0.status.epoch < sample.status.epoch && $0.status.incarnation == sample.status.incarnation
        }
        return !differences(before ?? all[0], sample).isEmpty
    }

    private static func outlastNextEntry(_ changes: [Change], on sample: Sample) -> Bool {
        guard
            let next = sample.server.group.state.transitions.lazy.map(\.to).first(where: {
                $0.continues(sample) && $0.index > sample.index
            })
        else { return false }
        // Not one value of the snapshot may have turned up.
        return changes.allSatisfy { $0.isInspected || next.state[$0.path]?.fingerprint != $0.old?.fingerprint }
            && changes.contains { !$0.isInspected && $0.new == nil && next.state[$0.path] == nil }
    }

    /// Whether the two still differ at the next index that they share, if there is one.
    private static func persists(_ first: Sample, _ second: Sample, in later: ArraySlice<[Sample]>) -> Bool {
        for row in later.prefix(50) {
            guard let one = row.first(where: first.continues), let other = row.first(where: second.continues) else {
                continue
            }
            return !differences(one, other).isEmpty
        }
        return true
    }

    // MARK: - Text

    /// One change of each property, with the solution's own tables first.
    private func examples(_ focus: Focus) -> [Change] {
        func rank(_ change: Change) -> (Int, Int, String) {
            let isInFocus: Bool = change.path.contains { focus.isKey($0) || focus.isClient($0) || focus.isShard($0) }
            return (
                change.isInspected ? 1 : 0, isInFocus || change.path.last == ".number" ? 0 : 1, change.path.joined()
            )
        }
        var seen: Set<[String]> = []
        return changes.sorted { rank($0) < rank($1) }
            .filter { seen.insert($0.property).inserted }
    }

    /// The restarts and snapshots on which the two states rest, if they came after the agreement.
    private var restorations: [(time: VirtualTime, status: Status, words: String)] {
        [first, second].compactMap { sample in
            sample.server.restorations.first { restoration in
                restoration.status.epoch == sample.status.epoch
                    && !sample.server.samples.contains {
                        sample.continues($0) && $0.index == agreement && first.server !== second.server
                    }
            }
        }
    }

    var clue: Clue {
        let own: [Change] = examples(Focus()).filter { !$0.isInspected }
        let names: String = (own.isEmpty ? examples(Focus()) : own).prefix(3).map { "`\($0.property.name)`" }.joined(
            separator: " and ")
        let subject: String =
            first.server === second.server
            ? "\(first.server.name) had two different states at index \(first.index), before and after a restart. They"
            : """
            \(first.server.name) and \(second.server.name) had the same committed entries, up to index \
            \(first.index), but
            """
        return Clue(
            "\(subject) differed in \(names). That is harmless only for a cache or other local state.",
            restorations.contains { $0.status.snapshotIndex > 0 }
                ? """
                Does a snapshot hold \(names) as of exactly its index? Does loading a snapshot replace all of \
                that, both after a restart and when it comes from the leader?
                """
                : """
                Does anything but the execution of a committed entry change \(names), such as a handler or a \
                task of the leader? Does that execution depend on the server's role, its clock, or the order of \
                a dictionary?
                """
        )
    }

    func section(_ focus: Focus) -> Section {
        var section: Section = Section("The first lasting difference, seen at index \(first.index):")
        for (rank, change) in examples(focus).prefix(3).enumerated() {
            let (one, other): (String, String) = focus.texts(of: change, length: 150)
            let values: [String] = [(first, one), (second, other)].map { sample, text in
                "\(sample.server.name)\(sample.status.isLeader ? " (leader)" : "") at \(sample.time): \(text)"
            }
            section.add(change.path.name, details: values, rank == 0 ? .essential : rank == 1 ? .useful : .optional)
        }
        if first.server !== second.server, agreement > 0 {
            section.add("They agreed at index \(agreement). Since then:", .essential)
        }
        for (time, _, words) in restorations { section.add(words, at: time, .essential) }
        let restored: Int = restorations.map(\.status.snapshotIndex).max() ?? 0
        let indexes: [Int] = Array(stride(from: max(agreement, restored) + 1, through: first.index, by: 1))
        if indexes.count > 3 { section.add("\(counted(indexes.count - 3, "earlier command")), and:", .essential) }
        for entry in indexes.suffix(3).compactMap({ first.server.group.committed[$0] }) {
            section.add(entry.words, .essential)
        }
        return section
    }
}
