import RunRecord
import SimulatedWorld

/// Looks for what went wrong with one operation. A method that finds something marks its evidence in the timeline.
struct RequestStory {
    let operation: Operation
    private let focus: Focus
    private let history: RunHistory
    private let key: KeyHistory
    /// The copies that changed the key's value.
    private let executed: [Entry]

    init(of operation: Operation, key: KeyHistory, in history: RunHistory) {
        self.operation = operation
        self.history = history
        self.key = key
        focus = Focus(key: operation.key, clients: history.identifiers(of: operation))
        executed = operation.isRead ? [] : operation.entries.filter { key.didExecute($0, of: operation) == true }
    }

    /// Something that no correct service does.
    func markViolation(in timeline: inout Timeline) -> Clue? {
        repetition(&timeline) ?? lateOrDenied(&timeline) ?? uncommittedAnswer(&timeline) ?? foreignResult(&timeline)
    }

    /// Something that a correct service may do too.
    func markOddity(in timeline: inout Timeline) -> Clue? {
        wrongGroup(&timeline) ?? skippedWrite(&timeline) ?? wrongRead(&timeline) ?? sharedIdentity(&timeline)
    }

    private var shard: Int? { operation.key.flatMap { history.shards?.shard(holding: $0) } }

    private func repetition(_ timeline: inout Timeline) -> Clue? {
        guard executed.count > 1, let first = history.application(of: executed[0]),
            let second = history.application(of: executed[1])
        else { return nil }
        defer { for entry in executed.prefix(2).reversed() { timeline.add(entry, of: operation, nil) } }
        let fact: String = "\(operation.words) took effect twice, as \(executed[0].place) and \(executed[1].place)."
        let rows: [[String]] = first.changes.filter { $0.new != nil }.compactMap {
            Focus(clients: focus.clients).row(in: $0.path)
        }
        let sent: [Set<String>] = executed.map { operation.attempt(of: $0)?.request.texts ?? [] }
        if let new = sent[1].subtracting(sent[0]).min() {
            return Clue(
                "\(fact) The two requests differ: only the second holds \(new.withShortIDs).",
                "Does a retry keep its ID and its number? If so, why does the duplicate table miss it?")
        }
        guard !rows.isEmpty, first !== second else {
            let doubt: String = focus.clients.isEmpty ? " No value in its request was recognised as a client's ID." : ""
            return Clue(fact + doubt, "Does executing each kind of write consult the duplicate table, and update it?")
        }
        let path: [String] = rows.first { first.to.change(of: $0, to: second.from) == nil } ?? rows[0]
        let table: String = "`\(Array(path.dropLast()).name)`"
        let row: String = focus.text(of: second.from.state[path], length: 50)
        let before: String = "\(fact) Before the second, \(path.name) was \(row) on \(second.from.server.name)"
        if first.to.change(of: path, to: second.from) == nil {
            return Clue(
                "\(before), as the first had left it.",
                "Is \(table) consulted when an entry is executed? Does the comparison catch an equal number?")
        }
        if second.from.state[path] != nil, operation.end.map({ $0 < executed[1].time }) == true {
            return Clue("\(before).", "Does the check against \(table) also catch a number below the last one?")
        }
        let loss: Transition? = second.to.server.lastChange(of: path, shard: shard, until: second.from.time)
        if let loss { timeline.mark(loss, path: path) }
        return Clue(
            "\(before).",
            first.to.server.group === second.to.server.group
                ? "What removed or changed that row of \(table) in between?"
                : "Does \(table) leave with the shard, and does the new owner keep the newer number of each client?")
    }

    /// A write that took effect although its result denies that, or only after it had returned.
    private func lateOrDenied(_ timeline: inout Timeline) -> Clue? {
        guard let entry = executed.first, let end = operation.end else { return nil }
        let isLate: Bool = entry.time > end && operation.output == .none && operation.answer?.entry?.commitTime != nil
        guard isLate || operation.output == .text("wrong version") else { return nil }
        if !isLate { timeline.addReturn(of: operation, at: end, mark: "*", .essential) }
        timeline.add(entry, of: operation, nil)
        let fact: String = "\(operation.words) took effect as \(entry.place)"
        return isLate
            ? Clue(
                "\(fact), after it had returned.",
                "Is every write recorded in the duplicate table, even one that changes nothing?")
            : Clue(
                "\(fact), but returned \(operation.output.literal()).",
                "What does the clerk conclude from each attempt, and does it remember that until it returns?")
    }

    private func uncommittedAnswer(_ timeline: inout Timeline) -> Clue? {
        guard let end = operation.end else { return nil }
        guard let answer = operation.answer, let server = answer.server, let (time, reply) = answer.reply else {
            // A server may also deliver a result in a request of its own.
            guard !history.traffic.exchanges.contains(where: { $0.receiver == operation.machine }),
                !operation.exchanges.contains(where: {
                    $0.completion == end || $0.completion != nil && $0.entry?.commitTime != nil
                })
            else { return nil }
            return returnWithoutReply(at: end, &timeline)
        }
        let copies: [Entry] = operation.entries.filter { !operation.isRead || $0 === answer.entry }
        guard !copies.contains(where: { $0.isCommitted(by: time) }) else { return nil }
        let replied: String =
            "\(server.name) replied \(reply.text(length: 60)) to \(operation.words), and the clerk returned"
        guard let entry = answer.entry else {
            guard answer.bypassesLog, !operation.isRead else { return nil }
            timeline.add(answer, nil)
            return twin
                ?? Clue(
                    "\(replied), but no committed entry with that request was found.",
                    "Did the handler decide without the log, or the clerk mistake a refusal for success?")
        }
        timeline.add(entry, of: operation, nil)
        timeline.addLeadership(of: server.group.servers, until: time)
        timeline.addRestoration(of: server, until: time)
        guard let other = entry.replacement, other.index <= server.status(at: time).index else {
            return Clue(
                "\(replied), but its entry \(entry.index) had not been committed.",
                "What does a handler reply when it stops waiting for its entry, and does the clerk then try again?")
        }
        let owner: Operation? = history.operations.last { $0.entries.contains { $0 === other } }
        return Clue(
            "\(replied), but its entry \(entry.index) of term \(entry.term) had been replaced"
                + (owner.map { " by the entry of \($0.words)." } ?? "."),
            "Is a waiting request matched by its index alone? Does the clerk try again if its entry is lost?")
    }

    /// A get that returned the value of another key, for which another client was waiting at the same server.
    private func foreignResult(_ timeline: inout Timeline) -> Clue? {
        guard operation.isRead, let result = operation.output.text, !result.isEmpty, let answer = operation.answer,
            let arrival = answer.arrival, let server = answer.server, let time = answer.reply?.time
        else { return nil }
        func hasWritten(_ write: Operation) -> Bool { write.value.map { !$0.isEmpty && result.hasSuffix($0) } == true }
        let keys: Set<String?> = Set(history.operations.filter(hasWritten).map(\.key))
        guard keys.count == 1, !keys.contains(operation.key) else { return nil }
        for other in history.operations.reversed() where other.machine != operation.machine && keys.contains(other.key)
        {
            guard
                let entry = other.entries.last(where: {
                    $0.server === server && $0.isCommitted(by: time) && !$0.isCommitted(by: arrival)
                })
            else { continue }
            timeline.add(entry, of: other, nil)
            return Clue(
                """
                \(server.name) answered \(operation.words) with a value of another key. \(other.words) was committed \
                as \(entry.place) while that get was waiting.
                """,
                "Can a waiting request get the result of another client's entry? What matches a result to its request?")
        }
        return nil
    }

    private func returnWithoutReply(at end: VirtualTime, _ timeline: inout Timeline) -> Clue {
        let crash: (time: VirtualTime, isDuringCall: Bool)? = history.crash(affecting: operation)
        if let crash { timeline.add("\(operation.client) crashes", at: crash.time, .essential) }
        timeline.add("\(operation.client)'s clerk returns from \(operation.call)", at: end, nil)
        let fact: String = "\(operation.words) returned at a moment when no reply to it reached the clerk."
        let question: String =
            "Does the clerk give up, or answer from its own memory? It must wait for a server's answer."
        guard let crash else { return Clue(fact, question) }
        let crashed: String = "\(fact) \(operation.client) had crashed at \(crash.time)"
        guard crash.isDuringCall else { return Clue("\(crashed), and this was its first call since.", question) }
        return Clue(
            "\(crashed), during that call.",
            "Does the clerk return a result when a crash cancels its task? It must throw instead.")
    }

    /// An earlier write that a duplicate table could not tell from this one.
    private var earlierTwin: Operation? {
        guard !operation.isRead, operation.version == nil, !operation.tags.isEmpty else { return nil }
        return history.operations.last {
            $0 !== operation && !$0.isRead && $0.start <= operation.start && $0.tags == operation.tags
        }
    }

    var twin: Clue? {
        guard let other = earlierTwin else { return nil }
        let tags: String = operation.tags.prefix(4).joined(separator: ", ").withShortIDs
        return Clue(
            "The requests for \(operation.words) and \(other.words) hold the same numbers: \(tags).",
            "Does each clerk have its own ID, also after a restart, and each command a new number?")
    }

    /// Another client has sent the same request, apart from its arguments. That needs no sample of a server.
    private func sharedIdentity(_ timeline: inout Timeline) -> Clue? {
        guard executed.isEmpty, let other = earlierTwin, other.machine != operation.machine,
            other.valuesBesideArguments == operation.valuesBesideArguments
        else { return nil }
        timeline.add(other, .essential)
        if let entry = operation.entries.last { timeline.add(entry, of: operation, nil) }
        return twin
    }

    private func wrongGroup(_ timeline: inout Timeline) -> Clue? {
        guard history.showsServing, let shard, let entry = executed.first ?? operation.answer?.entry,
            !executed.isEmpty || operation.entries.count == 1 || operation.isRead,
            let step = history.application(of: entry), !step.from.status.isServing(shard),
            !step.to.server.statuses.contains(where: { step.from.time...step.to.time ~= $0 && $1.isServing(shard) })
        else { return nil }
        timeline.add(entry, of: operation, nil)
        return Clue(
            "\(step.to.server.name) did not serve shard \(shard) at entry \(entry.index), which is \(operation.words).",
            ShardStory.questionOfService)
    }

    private func skippedWrite(_ timeline: inout Timeline) -> Clue? {
        let committed: [Entry] = operation.entries.filter { $0.isCommitted(by: history.horizon) }
        guard !operation.isRead, operation.end != nil, [.none, .text("ok")].contains(operation.output),
            let last = committed.last, let application = history.application(of: last),
            operation.key != nil && key.path == nil && history.unread.isEmpty && application.to.state.holdsTable
                || executed.isEmpty && key.leavesNoTrace(last, of: operation)
                    && committed.allSatisfy({
                        key.leavesNoTrace($0, of: operation) || $0.server.group !== last.server.group
                    })
        else { return nil }
        let before: Sample = application.from
        let stored: String? = operation.verb == "append" ? nil : key.path.flatMap { before.state[$0]?.string }
        guard operation.key == nil || operation.value?.isEmpty == false && operation.value != stored else { return nil }
        let effect: String = operation.key == nil ? "add a configuration" : "change the key"
        if let path = key.path, twin == nil, application.indexes.count > 1 {
            timeline.mark(application, path: path)
            let applied: String = "\(application.to.server.name) applied \(application.words)"
            return Clue(
                "\(operation.words) is \(last.place). After \(applied), the key lacked it.",
                "Did that entry change nothing, or did another of these entries undo it?")
        }
        timeline.add(last, of: operation, nil)
        let writes: [(step: Transition, path: [String])] = before.state.find { focus.isClient($0.label) }
            .compactMap { row in before.server.lastChange(of: row.path, until: before.time).map { ($0, row.path) } }
        if let (step, path) = writes.max(by: { $0.step.to.time < $1.step.to.time }) { timeline.mark(step, path: path) }
        return twin
            ?? Clue(
                "\(operation.words) was committed and returned, but no copy was seen to \(effect).",
                "Why does the execution skip it, and why does the clerk take that reply for success?")
    }

    private func wrongRead(_ timeline: inout Timeline) -> Clue? {
        guard operation.isRead, let answer = operation.answer, let server = answer.server,
            let (time, reply) = answer.reply
        else { return nil }
        if answer.bypassesLog {
            timeline.add(answer, nil)
            timeline.addLeadership(of: server.group.servers, until: time)
            let own: Int = server.status(at: time).index
            let newest: Int = server.group.frontier.last { $0.time <= operation.start }?.status.index ?? 0
            return Clue(
                "\(server.name) answered \(operation.words) without appending an entry."
                    + (own < newest
                        ? " Its commit index was \(own), but entry \(newest) was committed before the call." : ""),
                "Which path of the handler answers from memory, and how does it know that this answer is current?")
        }
        guard let entry = answer.entry, let step = history.application(of: entry), let path = key.path,
            step.change(of: path) == nil, let stored = step.to.state[path]?.string, reply.value != nil,
            !reply.bytes.contains(Array(stored.utf8))
        else { return nil }
        timeline.add(entry, of: operation, nil)
        let value: String = focus.text(of: step.to.state[path], length: 50)
        let fact: String = "\(path.name) was \(value) on \(step.to.server.name) at \(entry.place)"
        return Clue(
            "\(fact), but \(server.name) replied \(reply.text(length: 60)).",
            "Where does the result of that get come from?")
    }
}
