import Foundation
import SimulatedWorld

/// How the stored value of one key changed.
final class KeyHistory {
    private let focus: Focus
    private let history: RunHistory
    private let writes: [Operation]
    private let writers: [ObjectIdentifier: Operation]
    /// Where a server stores the value, as the first write shows.
    private(set) var path: [String]?

    init(_ focus: Focus, in history: RunHistory) {
        self.focus = focus
        self.history = history
        writes = history.operations.filter { $0.key == focus.key && !$0.isRead }
        writers = Dictionary(writes.flatMap { write in write.entries.map { (ObjectIdentifier($0), write) } }) {
            first, _ in first
        }
        for entry in writes.prefix(20).flatMap(\.entries) where path == nil {
            let changes: [Change] = entry.server.group.state.application(of: entry)?.changes ?? []
            let paths: [[String]] = changes.compactMap { change in
                guard let new = change.new else { return nil }
                return change.path.firstIndex(where: focus.isKey).map { Array(change.path[...$0]) }
                    ?? new.find { focus.isKey($0.label) }.first.map { change.path + $0.path }
            }
            if Set(paths).count == 1 { path = paths[0] }
        }
    }

    private func change(in step: Transition) -> Change? {
        guard let path, step.from.state[path]?.fingerprint != step.to.state[path]?.fingerprint else { return nil }
        return Change(path: path, old: step.from.state[path], new: step.to.state[path])
    }

    /// The number of a transition's entries that may write the key.
    private func writeCount(in step: Transition) -> Int {
        step.indexes.count - step.entries.count
            + step.entries.count { entry in
                writers[ObjectIdentifier(entry)] != nil || entry.command?.isStructured != true
            }
    }

    /// Whether applying an entry carried out a write; nil if the samples do not show that.
    func didExecute(_ entry: Entry, of write: Operation) -> Bool? {
        let group: GroupHistory = entry.server.group
        guard entry.isCommitted(by: history.horizon),
            let step = group.state.application(of: entry)
                ?? history.transitions(of: group).last(where: { $0.indexes.contains(entry.index) })
        else { return nil }
        guard write.key != nil else {
            let added: Int = (step.to.status.configuration ?? 0) - (step.from.status.configuration ?? 0)
            return added == 0 ? false : added == writeCount(in: step) ? true : nil
        }
        guard path != nil, step.from.status.serves == step.to.status.serves else { return nil }
        guard writeCount(in: step) > 1 else { return change(in: step) != nil }
        // Among several writes, an append can still be recognised by its value.
        guard let value = write.value, let change = change(in: step), let new = change.new?.text else { return nil }
        let copies: Int = step.entries.count { writers[ObjectIdentifier($0)]?.value?.contains(value) == true }
        if copies == 1, new.contains(value), change.old?.text.contains(value) != true { return true }
        guard
            step.entries.allSatisfy({ other in
                writers[ObjectIdentifier(other)].map {
                    $0.verb == "append" && ($0 === write || $0.value?.contains(value) == false)
                } ?? true
            })
        else { return nil }
        let added: Int =
            new.components(separatedBy: value).count - (change.old?.text ?? "").components(separatedBy: value).count
        return step.entries.count { writers[ObjectIdentifier($0)] === write && $0.index <= entry.index } <= added
    }

    /// The operations to show beside a wrong result: a write that took effect twice, those that the check names, or
    /// else the latest write.
    func suspects(named: [Operation], before result: Operation) -> [Operation] {
        let repeated: Operation? = (named + writes.suffix(300).reversed()).first { write in
            !write.isRead && write.entries.count > 1 && write.entries.count { didExecute($0, of: write) == true } > 1
        }
        let latest: Operation? = writes.last { $0.end.map { $0 <= result.start } == true }
        var all: [Operation] = [repeated].compactMap(\.self) + named.filter { !$0.isRead } + named.filter(\.isRead)
        if all.allSatisfy(\.isRead), let latest { all.append(latest) }
        var seen: Set<ObjectIdentifier> = [ObjectIdentifier(result)]
        return Array(all.filter { seen.insert(ObjectIdentifier($0)).inserted }.prefix(3))
    }

    /// The first time that the value of a shard's key changed when it should not have.
    var damage: (time: VirtualTime, clue: Clue)? {
        guard let path, let shard = focus.shard else { return nil }
        let steps: [Transition] = history.groups.flatMap(history.progress).sorted { $0.to.time < $1.to.time }
        /// The last transition that began while the shard was served.
        var served: Transition?
        for step in steps {
            let (wasServing, isServing): (Bool, Bool) = (
                step.from.status.isServing(shard), step.to.status.isServing(shard)
            )
            defer { if wasServing, !step.indexes.isEmpty { served = step } }
            if !isServing, let clue = foreignWrite(in: step, of: shard) { return (step.to.time, clue) }
            guard isServing, writeCount(in: step) == 0 else { continue }
            if wasServing, !step.indexes.isEmpty, let change = change(in: step) {
                let clue: Clue = Clue(
                    """
                    \(step.to.server.name) was already serving shard \(shard) when \(step.words), which no \
                    client sent for this key, changed its data: \(focus.text(of: change)).
                    """,
                    """
                    Does the group execute such a command only once, and only for the configuration that it \
                    belongs to? A late or repeated copy must be ignored when it is executed.
                    """
                )
                return (step.to.time, clue)
            }
            guard !wasServing, let served else { continue }
            let change: Change = Change(path: path, old: served.from.state[path], new: step.to.state[path])
            if change.old?.fingerprint != change.new?.fingerprint, change.new == nil || writeCount(in: served) == 0 {
                return (step.to.time, clue(about: change, of: shard, from: served.from, to: step))
            }
        }
        return nil
    }

    /// A client's write that took effect in a group that no longer served the shard, or not yet.
    private func foreignWrite(in step: Transition, of shard: Int) -> Clue? {
        let applied: [Operation] = step.entries.compactMap { writers[ObjectIdentifier($0)] }
        guard !applied.isEmpty, let change = change(in: step), let new = change.new?.text else { return nil }
        // If the shard left within these entries, an append came after that only if it found the old value gone.
        let isForeign: Bool =
            step.from.status.isServing(shard)
            ? applied.allSatisfy { $0.verb == "append" } && !new.hasPrefix(change.old?.text.dropLast() ?? "")
            : step.from.status.configuration == step.to.status.configuration
        guard isForeign else { return nil }
        return Clue(
            """
            \(step.to.server.name) executed a write while it did not serve shard \(shard), in \(step.words): \
            \(focus.text(of: change)).
            """,
            """
            Does the group check that it serves the shard when it executes a command, and not only when the \
            request arrives?
            """
        )
    }

    private func clue(about change: Change, of shard: Int, from giver: Sample, to arrival: Transition) -> Clue {
        let (old, new): (String, String) = focus.texts(of: change)
        let fact: String =
            """
            \(change.path.name) was \(old) when \(giver.server.name) last served shard \(shard), but \(new) when \
            \(arrival.to.server.name) began to serve it, with \(arrival.words).
            """
        let between: [[Int]] = Array(
            history.owners.prefix(arrival.to.status.configuration ?? 0).dropFirst(giver.status.configuration ?? 0))
        guard between.contains(where: { $0[shard] == 0 }) else {
            return Clue(
                fact,
                """
                Does the old owner hand over the data as it was when it stopped serving the shard, for this very \
                move, and keep it until it has arrived? Does the new owner wait for it, and replace whatever it \
                still has of the shard?
                """
            )
        }
        return Clue(
            fact + " In between, the shard had no owner.",
            """
            Does the last owner keep a shard that passes to no group? Does the next owner get it from there, \
            instead of starting empty?
            """
        )
    }
}
