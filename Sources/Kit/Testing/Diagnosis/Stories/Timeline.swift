import KitSupport
import RunRecord
import SimulatedWorld

/// The events of a report: the steps of servers, the copies of requests, and changes of leadership.
struct Timeline {
    var focus: Focus
    /// The first event that was marked.
    private(set) var excerpt: String?
    private var events: Section
    private let history: RunHistory

    init(_ heading: String, _ focus: Focus, in history: RunHistory) {
        events = Section(heading)
        self.focus = focus
        self.history = history
    }

    /// The events in order, with what the solution logged at the same moments.
    var section: Section {
        var section: Section = events
        let times: Set<UInt64?> = Set(events.items.map(\.time))
        for note in history.notes.filter({ $0.machine >= 0 && times.contains($0.time.nanoseconds) }).suffix(6) {
            let text: String = note.text.clipped(to: 90).escaped
            section.add("\(history.world.names[note.machine]) notes: \(text)", at: note.time, .optional)
        }
        section.items.sort { $0.time ?? .max < $1.time ?? .max }
        return section
    }

    /// - Parameter importance: nil marks the event.
    mutating func add(_ text: String, at time: VirtualTime?, details: [String] = [], _ importance: Section.Importance?)
    {
        events.add(text, at: time, mark: importance == nil ? "*" : " ", details: details, importance ?? .essential)
        if importance == nil, excerpt == nil { excerpt = events.items.last { $0.text == text }?.summary }
    }

    // MARK: - Steps

    /// Marks a step, with what it did to one value.
    mutating func mark(_ step: Transition, path: [String]) { add(step, path: path, nil) }

    mutating func add(_ step: Transition, path: [String], _ importance: Section.Importance?) {
        let effect: String =
            step.change(of: path).map(focus.text) ?? "\(path.name) stays \(focus.text(of: step.to.state[path]))"
        let move: String? =
            step.from.status.serves == step.to.status.serves || step.change(of: path) != nil
            ? nil : ShardStory(focus, in: history)?.effect(of: step)
        add(step, effect: effect + (move.map { "; " + $0 } ?? ""), importance)
    }

    mutating func add(_ step: Transition, effect: String, _ importance: Section.Importance?) {
        history.stepsToNarrow.insert(step, at: importance == nil ? 0 : history.stepsToNarrow.count)
        let server: ServerHistory = step.to.server
        var details: [String] = ["=> \(step.isExact ? "" : "at some time since \(step.from.time): ")\(effect)"]
        if step.indexes.count > 1 {
            let related: [Entry] = step.entries.filter {
                (history.ownCommands[ObjectIdentifier($0)] ?? $0.command).map(focus.concerns) == true
            }
            let own: [Entry] = step.entries.filter { history.ownCommands[ObjectIdentifier($0)] != nil }
            // Any of a marked step's entries may have had the effect.
            let ranked: [Entry] =
                importance == nil
                ? Array(
                    (related.filter { entry in own.contains { $0 === entry } } + related + own + step.entries)
                        .firstOfEach(\.index).prefix(6))
                : Array(([related, own].first { !$0.isEmpty } ?? Array(step.entries.prefix(3))).suffix(3))
            details += ranked.sorted { $0.index < $1.index }.map(\.words)
        }
        add("\(server.name) \(cause(of: step))", at: step.to.time, details: details, importance)
        let index: Int = step.to.status.snapshotIndex
        guard importance == nil, step.isRestoration, index > 0, let time = server.time(ofSnapshot: index) else {
            return
        }
        let commit: String = "=> its commit index is \(server.status(at: time).index) at the end of this instant"
        add("\(server.name) takes a snapshot of index \(index)", at: time, details: [commit], nil)
    }

    private func cause(of step: Transition) -> String {
        let server: ServerHistory = step.to.server
        if step.isRestoration, let (time, words) = server.restorations.last(where: { $0.time <= step.to.time }) {
            return time == step.to.time ? words : "has reached index \(step.to.index); at \(time), it \(words)"
        }
        guard step.indexes.isEmpty else {
            let verb: String =
                history.isDelayed || history.stoppedServices.contains { $0.includes(step) }
                ? "has committed" : step.to.isInterrupted ? "is applying" : step.isExact ? "applies" : "has applied"
            return "\(verb) \(step.indexes.count == 1 ? step.entries.first?.words ?? step.words : step.words)"
        }
        // In Go, the goroutine that applies an entry may have been interrupted.
        if history.isDelayed || Limitation.ownState.applies, let entry = server.group.committed[step.to.index] {
            return "changes its state, after it has committed up to \(entry.words)"
        }
        let request: Exchange? = history.traffic.exchanges.last { $0.server === server && $0.arrival == step.to.time }
        return "changes its state without a new commit, a snapshot or a restart"
            + (request.flatMap { step.isExact ? ", on receiving \($0.words)" : nil } ?? "")
    }

    mutating func addRestoration(of server: ServerHistory, until end: VirtualTime) {
        guard let (time, words) = server.restorations.last(where: { $0.time <= end }) else { return }
        add("\(server.name) \(words)", at: time, .important)
    }

    /// Adds the last few times up to `end` that these servers began or ceased to lead.
    mutating func addLeadership(
        of servers: [ServerHistory], until end: VirtualTime, markingAfter start: VirtualTime? = nil
    ) {
        let changes: [(time: VirtualTime, text: String)] = servers.flatMap { server in
            zip(server.statuses, server.statuses.dropFirst()).compactMap { old, new in
                guard old.status.isLeader != new.status.isLeader, new.time <= end else { return nil }
                let loss: String = new.status.isRunning ? "stops leading" : "crashes as the leader of"
                let words: String =
                    new.status.isLeader
                    ? "becomes the leader of term \(new.status.term)" : "\(loss) term \(old.status.term)"
                return (new.time, "\(server.name) \(words)")
            }
        }
        if let start, let (time, text) = changes.first(where: { $0.time > start }) { add(text, at: time, nil) }
        for (time, text) in changes.sorted(by: <).suffix(3) { add(text, at: time, .essential) }
    }

    // MARK: - Requests

    /// Adds an operation with all its copies. A series of them with the same outcome shares a line.
    mutating func add(_ operation: Operation, isWrong: Bool = false, _ importance: Section.Importance) {
        add("\(operation.client) calls \(operation.call)", at: operation.start, .useful)
        var series: [(outcome: [String?], entries: [Entry])] = []
        for entry in operation.entries where entry.time <= history.horizon {
            let outcome: [String?] = [
                entry.server.name, "\(entry.isCommitted(by: history.horizon))", effect(of: entry, operation),
                operation.attempt(of: entry)?.reply?.payload.text, entry === operation.answer?.entry ? "" : nil,
            ]
            if series.last?.outcome != outcome { series.append((outcome, [])) }
            series[series.count - 1].entries.append(entry)
        }
        for (_, entries) in series {
            add(entries[0], of: operation, importance)
            guard entries.count > 1, let last = entries.last else { continue }
            let copies: String = entries.count == 2 ? "1 more copy" : "\(entries.count - 1) more copies"
            let text: String = "\(last.server.name) has appended \(copies), up to entry \(last.index)"
            add("\(text), for \(operation.client) and with the same outcome", at: last.time, importance)
        }
        guard let end = operation.end else { return }
        if let answer = operation.answer, answer.entry == nil { add(answer, importance) }
        addReturn(of: operation, at: end, mark: isWrong ? ">" : " ", importance)
    }

    mutating func addReturn(of operation: Operation, at end: VirtualTime, mark: String, _ rank: Section.Importance) {
        let result: String = operation.output == .none ? "" : " \(operation.output.literal())"
        let details: [String] = operation.entries.count > 1 || mark == "*" ? [operation.replies] : []
        events.add("\(operation.words) returns\(result)", at: end, mark: mark, details: details, rank)
        if mark == "*", excerpt == nil { excerpt = events.items.last?.summary }
    }

    mutating func add(_ exchange: Exchange, _ importance: Section.Importance?) {
        let names: MachineNames = history.world.names
        let text: String = "\(names[exchange.receiver]) receives from \(names[exchange.sender]): \(exchange.words)"
        add(text, at: exchange.arrival, details: ["=> " + exchange.outcome(until: history.horizon)], importance)
    }

    mutating func add(_ entry: Entry, of operation: Operation?, _ importance: Section.Importance?) {
        let facts: [String?] = [
            entry.fate(until: history.horizon), operation.flatMap { effect(of: entry, $0) },
            operation?.attempt(of: entry)?.replyWords,
        ]
        let other: Entry? = importance == nil ? entry.replacement : nil
        add(
            "\(entry.server.name) appends \(operation.map { "for \($0.client) " } ?? "")\(entry.words)", at: entry.time,
            details: ["=> " + facts.compactMap(\.self).joined(separator: "; ")], importance)
        guard let other, other.isCommitted(by: history.horizon) else { return }
        add("the group commits \(other.server.name)'s \(other.words)", at: other.commitTime, .essential)
    }

    /// What changed in the rows of the operation's key and client when an entry was applied.
    private func effect(of entry: Entry, _ operation: Operation) -> String? {
        guard let step = history.application(of: entry) else { return nil }
        let own: Focus = Focus(key: operation.key, clients: history.identifiers(of: operation))
        let rows: [[String]] = step.changes.filter { $0.new != nil || history.writtenByFollowers.contains($0.property) }
            .compactMap { change in
                if operation.key == nil, change.isInspected, change.new?.isConfiguration == true { return change.path }
                return own.row(in: change.path) ?? (own.concerns(change, in: step.to.state) ? change.path : nil)
            }
        let scope: String = step.indexes.count > 1 ? "\(step.words) together: " : ""
        guard !rows.isEmpty else { return operation.isRead ? nil : scope + "no change seen under its key or client" }
        history.stepsToNarrow.append(step)
        return (step.isExact ? "" : "from \(step.from.time) to \(step.to.time), ") + scope
            + own.text(of: rows.uniqued().compactMap(step.change))
    }
}
