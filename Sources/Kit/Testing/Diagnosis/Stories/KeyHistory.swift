import Foundation
import SimulatedWorld

/// How the stored value of one key changed.
final class KeyHistory {
    private let focus: Focus
    private let history: RunHistory
    private let writes: [Operation]
    private let writers: [ObjectIdentifier: Operation]
    private let steps: [Transition]
    /// Where a server stores the value: the first row under the key that came to hold a text.
    private(set) var path: [String]?

    init(_ focus: Focus, in history: RunHistory) {
        self.focus = focus
        self.history = history
        writes = history.operations.filter { $0.key == focus.key && !$0.isRead }
        writers = Dictionary(writes.flatMap { write in write.entries.map { (ObjectIdentifier($0), write) } }) { $1 }
        steps = history.groups.flatMap(history.progress).sorted { $0.to.time < $1.to.time }
        for step in steps where path == nil && focus.key != nil && focus.shard.map(step.to.status.isServing) != false {
            let rows: [[String]] = step.changes.flatMap { change in
                [change.path] + (change.new?.find { focus.isKey($0.label) } ?? []).map { change.path + $0.path }
            }
            guard !step.indexes.isEmpty || history.isDelayed else { continue }
            path = rows.first { $0.last.map(focus.isKey) == true && step.to.state[$0]?.string != nil }
        }
    }

    /// The number of a step's entries that may write the key.
    private func writeCount(in step: Transition) -> Int {
        step.indexes.count - step.entries.count
            + step.entries.count { writers[ObjectIdentifier($0)] != nil || $0.command?.isStructured != true }
    }

    /// Whether applying an entry changed the key's value; nil if the samples do not show that.
    func didExecute(_ entry: Entry, of write: Operation) -> Bool? {
        guard let step = history.application(of: entry) else { return nil }
        guard write.key != nil else {
            guard let old = step.from.status.configuration, let new = step.to.status.configuration else { return nil }
            return new == old ? false : new - old == writeCount(in: step) ? true : nil
        }
        guard let path, step.from.status.serves == step.to.status.serves else { return nil }
        guard let change = step.change(of: path) else {
            return step.indexes.count == 1 ? false : nil
        }
        if step.indexes.count == 1 { return true }
        // Among several entries, a write can still be recognised by its value.
        guard let value = write.value,
            step.entries.count(where: { writers[ObjectIdentifier($0)]?.value?.contains(value) == true }) == 1
        else { return nil }
        return growth(of: value, in: change) > 0 ? true : nil
    }

    /// Whether the key shows nothing of a write after the entries that were applied together with it.
    func leavesNoTrace(_ entry: Entry, of write: Operation) -> Bool {
        guard let path, let value = write.value, let step = history.application(of: entry), step.indexes.count > 1
        else {
            return didExecute(entry, of: write) == false
        }
        guard let change = step.change(of: path) else { return writeCount(in: step) == 1 || write.verb == "append" }
        return write.verb == "append" && change.new != nil && growth(of: value, in: change) <= 0
    }

    /// How many more times a text occurs after a change. `6.1` does not occur in `6.11`.
    private func growth(of text: String, in change: Change) -> Int {
        let counts: [Int] = [change.old, change.new].map { value in
            (value?.string ?? "").components(separatedBy: text).dropFirst().count { $0.first?.isNumber != true }
        }
        return counts[1] - counts[0]
    }

    /// Marks the last step that added an append's text to the value, or removed it.
    func markLastTrace(of append: Operation, in timeline: inout Timeline) {
        guard let path, let text = append.value else { return }
        let step: Transition? = steps.last {
            $0.from.status.serves == $0.to.status.serves
                && $0.change(of: path).map { growth(of: text, in: $0) } ?? 0 != 0
        }
        if let step { timeline.mark(step, path: path) }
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
        return Array(all.filter { $0 !== result }.firstOfEach(ObjectIdentifier.init).prefix(3))
    }

    /// Marks the first step after which the value is not what the clients' writes explain.
    func markDamage(in timeline: inout Timeline) -> (time: VirtualTime, clue: Clue)? {
        guard let path else { return nil }
        /// The last step that began while the key was served.
        var served: Transition?
        for step in steps {
            let serves: [Bool] = [step.from, step.to].map { focus.shard.map($0.status.isServing) != false }
            defer { if serves[0] { served = step } }
            let clue: Clue? =
                serves == [false, true]
                ? served.flatMap { handOver(of: path, from: $0, to: step) }
                : serves[0] == serves[1]
                    ? step.change(of: path).flatMap { damage($0, in: step, isServed: serves[0]) } : nil
            guard let clue else { continue }
            timeline.mark(step, path: path)
            return (step.to.time, clue)
        }
        return nil
    }

    private func damage(_ change: Change, in step: Transition, isServed: Bool) -> Clue? {
        guard !history.isDelayed, history.lag.hasCaughtUp(step.from) else { return nil }
        let fact: String = "\(step.to.server.name) changed \(change.path.name)"
        let count: Int = writeCount(in: step)
        if !isServed {
            guard history.showsServing, count > 0, step.indexes.count == 1, let shard = focus.shard else { return nil }
            return Clue(
                "\(fact) with \(step.words), while it did not serve shard \(shard).", ShardStory.questionOfService)
        }
        if step.indexes.isEmpty {
            return Clue("\(fact) without a new commit.", "Does anything but a committed entry change the store?")
        }
        guard count == 0 else { return nil }
        return Clue(
            "\(fact) with \(step.words), where no client's write of that key was found.",
            "Should that command change this key? Is a late or repeated copy ignored when it is executed?")
    }

    private func handOver(of path: [String], from release: Transition, to arrival: Transition) -> Clue? {
        guard let shard = focus.shard, let change = release.from.change(of: path, to: arrival.to) else { return nil }
        history.stepsToNarrow += [release, arrival]
        guard change.new == nil || writeCount(in: release) + writeCount(in: arrival) == 0 && !history.isDelayed else {
            return nil
        }
        let (old, new): (String, String) = focus.texts(of: change, length: 50)
        return Clue(
            """
            \(path.name) was \(old) on \(release.from.words), but \(new) once \(arrival.to.server.name) served \
            shard \(shard).
            """,
            """
            Does the last owner hand over the data as it was when it stopped serving the shard, and keep it until it \
            has arrived? Does the next owner wait for it, and replace whatever it still has?
            """)
    }
}
