import RunRecord
import SimulatedWorld

/// What became of one operation: the entries that held it, their effects, and the reply that ended it.
struct RequestStory {
    let operation: Operation
    private(set) var clue: Clue?
    /// Whether a correct solution could show the same.
    private(set) var isTentative: Bool = false
    let focus: Focus
    let history: RunHistory
    let key: KeyHistory
    /// The entries that the clue rests on.
    private(set) var evidence: [Entry] = []

    init(of operation: Operation, key: KeyHistory, in history: RunHistory) {
        self.operation = operation
        self.history = history
        self.key = key
        focus = Focus(key: operation.key, clients: [operation.clientID].compactMap(\.self))
        let executed: [Entry] =
            operation.isRead ? [] : operation.entries.filter { key.didExecute($0, of: operation) == true }
        if executed.count > 1 {
            evidence = Array(executed.prefix(2))
            clue = repetition(executed[0], executed[1])
        } else if let (first, copy) = lateCopy {
            evidence = [first, copy]
            clue = Clue(
                """
                \(operation.words) returned after entry \(first.index), which recorded nothing under the \
                client's ID. A late copy, entry \(copy.index), was then taken for a new request.
                """,
                "Is every write recorded in the duplicate table, even one that changes nothing?")
        } else if operation.end != nil {
            evidence = [operation.answer?.entry].compactMap(\.self)
            clue =
                (executed.isEmpty ? operation.confusion(among: history.operations) : nil) ?? wrongAnswer
                ?? wrongGroup(executed.first)
            isTentative = clue == nil
            clue = clue ?? skippedWrite ?? readFromMemory
        }
    }

    // MARK: - Clues

    /// The rows that a state has for the operation's client.
    private func records(in sample: Sample?) -> [(path: [String], value: Value)] {
        let all = sample?.state.find { focus.isClient($0.label) } ?? []
        // Where each shard has a table of its own, only that of the key counts.
        guard let path = key.path, let shard = path.dropLast().lastIndex(where: { $0.hasPrefix("[") }) else {
            return all
        }
        return all.filter { $0.path.count { $0.hasPrefix("[") } == 1 || $0.path.contains(path[shard]) }
    }

    /// The entry that answered a write without leaving a record of it, and a copy that left one afterwards.
    private var lateCopy: (Entry, Entry)? {
        guard !operation.isRead, let end = operation.end, let first = operation.answer?.entry,
            let copy = operation.entries.first(where: { $0.time > end && $0.isCommitted(by: history.horizon) })
        else { return nil }
        func isRecorded(_ entry: Entry) -> Bool? {
            guard entry.commitTime != nil else { return nil }
            return history.transitions(of: entry.server.group).first { $0.indexes.contains(entry.index) }?
                .changes.contains { $0.path.contains(where: focus.isClient) && $0.new != nil }
        }
        return isRecorded(first) == false && isRecorded(copy) == true ? (first, copy) : nil
    }

    private func repetition(_ first: Entry, _ second: Entry) -> Clue {
        let (one, other): (GroupHistory, GroupHistory) = (first.server.group, second.server.group)
        let places: String =
            one === other
            ? "entries \(first.index) and \(second.index)"
            : "entry \(first.index) of \(one.name) and entry \(second.index) of \(other.name)"
        let fact: String = "\(operation.words) took effect twice, as \(places)."
        let requests: [Payload] = [first, second].compactMap { entry in
            operation.attempts.first { $0.entry === entry }?.request
        }
        if let (old, new) = zip(requests[0].scalars, requests[1].scalars).first(where: {
            $0 != $1 && !$0.name.lowercased().hasPrefix("config")
        }) {
            return Clue(
                fact
                    + """
                     The clerk sent `\(old.name)` as \(old.text.withShortIDs) the first time, and as \
                    \(new.text.withShortIDs) the second.
                    """,
                "Does the clerk keep its ID and the command's number for all attempts of one operation?")
        }
        let general: String =
            "Is every kind of write looked up in the duplicate table, and recorded there, when it is executed?"
        guard let execution = one.state.application(of: first), operation.clientID != nil,
            let before = other.state.application(of: second)?.from
                ?? second.server.samples.last(where: { $0.index == second.index - 1 }),
            before !== execution.from
        else { return Clue(fact, general) }
        let recorded = records(in: execution.to).first {
            execution.from.state[$0.path]?.fingerprint != $0.value.fingerprint
        }
        guard let (path, value) = recorded else {
            return Clue(fact + " The first execution recorded nothing under the client's ID.", general)
        }
        let table: String = "`\(Array(path.dropLast()).name)`"
        guard before.state[path]?.fingerprint != value.fingerprint else {
            return Clue(
                fact
                    + """
                     Before the second, \(before.server.name) had \(path.name) = \(focus.text(of: value)), as \
                    the first had left it.
                    """,
                """
                Is \(table) consulted when a committed entry is executed, and not only when a request arrives? \
                Does the comparison catch an equal number?
                """
            )
        }
        let change: String =
            """
             The first left \(path.name) = \(focus.text(of: value)). Before the second, it was \
            \(focus.text(of: before.state[path])) on \(before.server.name).
            """
        let question: String =
            if before.state[path] != nil, operation.end.map({ $0 < second.time }) == true {
                """
                The second copy came after the client had gone on. Does the check against \(table) also catch a \
                number below the last one?
                """
            } else if one !== other {
                "Does \(table) leave with the shard, and does the new owner install it without losing a newer number?"
            } else {
                "What removed or changed that row of \(table) in between?"
            }
        return Clue(fact + change, question)
    }

    private var wrongAnswer: Clue? {
        guard let answer = operation.answer, let server = answer.server, let (time, reply) = answer.reply else {
            // A server may also deliver a result in a request of its own.
            guard !history.traffic.exchanges.contains(where: { $0.receiver == operation.machine }),
                !operation.attempts.contains(where: { $0.completion != nil && $0.entry?.commitTime != nil })
            else { return nil }
            return Clue(
                "\(operation.words) returned at a moment when no reply reached the clerk.",
                """
                Does the clerk give up, or answer from its own memory? It must return only with a server's \
                answer, however long that takes.
                """
            )
        }
        guard
            !operation.entries.contains(where: {
                $0.isCommitted(by: time) && (!operation.isRead || $0 === answer.entry)
            })
        else { return nil }
        let replied: String =
            "\(server.name) replied \(reply.text(length: 60)) to \(operation.words), and the clerk returned"
        if let entry = answer.entry, let other = entry.replacement, other.index <= server.status(at: time).index {
            let isCovered: Bool = server.restorations.contains { $0.time == time }
            return Clue(
                """
                \(replied), but its entry \(entry.index) of term \(entry.term) had been replaced by one of term \
                \(other.term).
                """,
                isCovered
                    ? """
                    The reply came when the server installed a snapshot. What does it then tell the requests \
                    that are waiting?
                    """
                    : """
                    Is a waiting request matched by its index alone? If another command is committed there, the \
                    clerk must try again.
                    """
            )
        }
        if let entry = answer.entry {
            return Clue(
                "\(replied), but its entry \(entry.index) had not been committed.",
                """
                Does a handler wait until its own entry is executed? What does it reply when it stops waiting, \
                and does the clerk then try again?
                """
            )
        }
        guard answer.bypassesLog, !operation.isRead else { return nil }
        return Clue(
            "\(replied), but no committed entry held that request.\(recordWords(in: server.sample(at: time)))",
            """
            Did the handler mistake it for a duplicate, or the clerk mistake a refusal for success? Does each \
            clerk have its own ID, and each command a new number?
            """
        )
    }

    private func recordWords(in sample: Sample?) -> String {
        records(in: sample).first.map { " The server had \($0.path.name) = \(focus.text(of: $0.value))." } ?? ""
    }

    private func wrongGroup(_ executed: Entry?) -> Clue? {
        guard let shard = operation.key.flatMap({ history.shards?.shard(holding: $0) }),
            let entry = executed ?? operation.answer?.entry,
            executed != nil || operation.entries.count == 1 || operation.isRead,
            let step = entry.server.group.state.application(of: entry), !step.from.status.isServing(shard),
            !step.to.status.isServing(shard)
        else { return nil }
        let reply: String =
            operation.attempts.first { $0.entry === entry }?.reply.map {
                ", and replied \($0.payload.text(length: 60))"
            } ?? ""
        return Clue(
            """
            \(step.to.server.name) did not serve shard \(shard) when it applied \(operation.words) as entry \
            \(entry.index)\(reply).
            """,
            """
            Does the group check that it serves the shard when it executes a command, and not only when the \
            request arrives? Does a refusal reach the clerk, and make it try again?
            """
        )
    }

    private var skippedWrite: Clue? {
        let committed: [Entry] = operation.entries.filter { $0.isCommitted(by: history.horizon) }
        guard let value = operation.value, operation.output == .none, let last = committed.last, let path = key.path,
            committed.allSatisfy({ key.didExecute($0, of: operation) == false }),
            let before = last.server.group.state.application(of: last)?.from,
            operation.verb == "append" ? !value.isEmpty : before.state[path]?.text ?? "\"\"" != "\"\(value)\""
        else { return nil }
        let marking: Entry? = committed.dropLast().first { !effects(of: $0).isEmpty }
        return Clue(
            """
            \(operation.words) was committed as entry \(last.index) and returned, but never changed \
            \(path.name).\(recordWords(in: before))
            """,
            marking.map {
                """
                Entry \($0.index) recorded the command without executing it. Is a refused command kept out of \
                the duplicate table?
                """
            }
                ?? """
                Why does the execution skip it? If it looks like a duplicate: does each clerk have its own ID, \
                and each command a new number?
                """
        )
    }

    private var readFromMemory: Clue? {
        guard operation.isRead, let answer = operation.answer, answer.bypassesLog, let server = answer.server,
            let time = answer.reply?.time
        else { return nil }
        let own: Int = server.status(at: time).index
        let newest: Int = server.group.frontier.last { $0.time <= operation.start }?.status.index ?? 0
        let lag: String =
            own < newest ? " Its commit index was \(own), but entry \(newest) had been committed before the call." : ""
        let earlier: String =
            operation.entries.first.map { " An earlier copy of the request had become entry \($0.index)." } ?? ""
        return Clue(
            "\(server.name) answered \(operation.words) without appending an entry.\(lag)\(earlier)",
            "Which path of the handler answers from memory, and how does it know that this answer is current?")
    }
}
