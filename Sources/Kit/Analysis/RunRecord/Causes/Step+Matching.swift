import Foundation

extension Step {
    /// A hash of the step's contents, excluding its time.
    /// - Parameter isExact: false to ignore numbers, texts and machines, which leaves the kind of exchange and its
    ///   outcome.
    func signature(isExact: Bool) -> Int {
        var hasher = Hasher()
        hasher.combine(kind)
        hasher.combine(trigger?["why"]?.text)
        if isExact { hasher.combine([machine, peer]) }
        // Include the line number, so that two faults or two calls never count as duplicates.
        if isExact, message == nil { hasher.combine(trigger?.line) }
        hasher.combine(isStillOpen)
        let response = laterReply?.message ?? sent.first { isExact || $0.isReply || trigger == nil }
        for message in [message, response, isExact && endsCall ? request : nil].compactMap(\.self) {
            hasher.combine(message.rpc)
            message.body.hash(into: &hasher, isExact: isExact)
        }
        for change in changes where isExact || !change.isRoutine {
            if isExact || change.new.number != nil { hasher.combine(change.name) }
            change.new.hash(into: &hasher, isExact: isExact || change.name == "role")
        }
        for effect in isExact ? effects[...] : effects.filter({ $0.kind != .apply }).prefix(1) {
            hasher.combine(effect.kind)
            if isExact { (effect["text"] ?? effect["id"])?.hash(into: &hasher, isExact: true) }
        }
        return hasher.finalize()
    }

    /// The reply to the request that it received.
    var reply: RecordedRun.Message? { laterReply?.message ?? sent.first { $0.isReply && $0.request == message?.id } }

    func hasSameMessages(as other: Step) -> Bool {
        peer == other.peer
            && [message?.body, request?.body, reply?.body] == [
                other.message?.body, other.request?.body, other.reply?.body,
            ]
    }

    /// Whether the step involves a key, a value, or a name such as a slot's.
    func mentions(_ subject: String, in run: RecordedRun) -> Bool {
        if request?.mentions(subject) == true || message?.isReply == true && message?.mentions(subject) == true {
            return true
        }
        if changes.contains(where: { $0.name == subject }) { return true }
        // A variable can hold descriptions of commands, in which keys and values are quoted.
        if changes.contains(where: { $0.difference.hasText { $0.containsWord("'\(subject)'") } }) { return true }
        if sent.contains(where: { ($0.isReply || trigger == nil) && $0.mentions(subject) }) { return true }
        return (effects + [trigger].compactMap(\.self)).contains { event in
            if event.kind == .apply { return event["text"]?.text?.containsWord(subject) == true }
            if event.kind == .note { return event["text"]?.text?.containsWord("'\(subject)'") == true }
            guard let call = run.operation(of: event)?.call else { return false }
            return call["key"] == .text(subject) || call["value"] == .text(subject)
                || call["op"]?.text?.containsWord(subject) == true
        }
    }

    /// The keys of the operations that return in this step.
    func returnedKeys(in run: RecordedRun) -> [String] {
        effects.filter { $0.kind == .answer }.compactMap { run.operation(of: $0)?.call["key"]?.text }
    }

    /// Whether the step adds or removes the entry at an index, or moves a variable such as `commitIndex` past it.
    func passes(_ index: Int) -> Bool {
        changes.contains { change in
            let old = change.old?.number ?? 0
            guard change.name == "log" else {
                let isIndex = ["commitIndex", "snapshotIndex", "lastApplied", "executed"].contains(change.name)
                return isIndex && (old < index) != (change.new.number ?? 0 < index)
            }
            return change.new.logStart <= index && index <= max(old, change.new.logEnd)
        }
    }
}

extension Step.Change {
    private static let counters: Set<String> = [
        "commitIndex", "duplicateTableEntries", "executed", "lastApplied", "nextIndex", "snapshotIndex",
        "waitingRequests",
    ]

    /// The elements that a list has lost or gained, or else the new value.
    fileprivate var difference: RecordValue {
        guard let old = old?.list, let new = new.list else { return new }
        return .list((old + new).filter { !old.contains($0) || !new.contains($0) })
    }

    /// Whether the change is part of the normal replication and execution of an entry.
    var isRoutine: Bool { name == "log" ? old?.number ?? 0 < new.logStart : Self.counters.contains(name) }
}

extension RecordedRun.Message {
    /// A hash of its cases and flags, without its numbers and texts.
    var shape: Int {
        var hasher: Hasher = Hasher()
        hasher.combine(rpc)
        body.hash(into: &hasher, isExact: false)
        return hasher.finalize()
    }

    func mentions(_ subject: String) -> Bool {
        // The record keeps only the first 24 bytes of a long text.
        let start = subject.utf8.count > 48 ? String(decoding: subject.utf8.prefix(24), as: UTF8.self) : nil
        guard let text else { return body.hasText { text in start.map(text.hasPrefix) ?? (text == subject) } }
        // Match only after a colon or in quotes, to ignore slots that the message merely lists as dependencies.
        return text.containsWord(": \(subject)") || text.containsWord("\"\(subject)\"")
            || text.containsWord("'\(subject)'")
    }
}

extension RecordValue {
    fileprivate func hash(into hasher: inout Hasher, isExact: Bool) {
        switch self {
        case .none: hasher.combine(0)
        case .flag(let flag): hasher.combine(flag)
        case .number(let number): if isExact { hasher.combine(number) }
        case .text(let text): if isExact { hasher.combine(text) }
        case .list(let values):
            guard isExact else { return }
            hasher.combine(values.count)
            for value in values { value.hash(into: &hasher, isExact: true) }
        case .fields(let fields):
            for (name, value) in fields where isExact || name.first?.isNumber == false {
                hasher.combine(name)
                value.hash(into: &hasher, isExact: isExact)
            }
        }
    }

    fileprivate func hasText(where condition: (String) -> Bool) -> Bool {
        switch self {
        case .text(let text): condition(text)
        case .list(let values): values.contains { $0.hasText(where: condition) }
        case .fields(let fields): fields.contains { $0.1.hasText(where: condition) }
        default: false
        }
    }
}

extension String {
    /// Whether a word occurs and is not just a part of a longer one: `a1` is not in `a12`.
    func containsWord(_ word: String) -> Bool {
        guard !word.isEmpty else { return false }
        func isInWord(_ byte: CChar) -> Bool { isalnum(Int32(UInt8(truncatingIfNeeded: byte))) != 0 }
        // `strstr` is many times faster than Swift's search.
        return withCString { text in
            var rest = text
            while let match = strstr(rest, word) {
                let continues: Bool = UnsafePointer(match) > text && isInWord(match[0]) && isInWord(match[-1])
                if !continues, !isInWord(match[strlen(word)]) { return true }
                rest = UnsafePointer(match) + 1
            }
            return false
        }
    }
}
