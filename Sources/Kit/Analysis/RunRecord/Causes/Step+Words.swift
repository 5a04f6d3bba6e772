extension Step {
    /// A message that took longer than this is shown with the time at which it was sent.
    private static let longDelay: UInt64 = 100_000_000

    /// A request also goes unanswered if there is no handler, which the platform notes.
    var handlerReturnedNil: Bool { isUnanswered && !foundNoHandler }

    /// What happened to the machine, and what it did; either can be empty.
    /// - Parameters:
    ///   - isDetailed: whether to show the contents of the requests that it sent.
    ///   - keepsNotes: whether to show all of its effects, of which notes are some.
    func words(in run: RecordedRun, about subjects: [String], isDetailed: Bool, keepsNotes: Bool = false)
        -> (cause: String, consequences: String)
    {
        let isStart = kind == .start
        var actions =
            isStart ? wordsAfterStart : Self.shortened(changes.compactMap { $0.words(about: subjects) }, to: 8)
        actions += Self.shortened(
            effects.map { words(ofEffect: $0, in: run) }, to: keepsNotes ? .max : 4, keeping: subjects)
        actions += wordsOfMessages(isDetailed: isDetailed || trigger == nil)
        if let (reply, time) = laterReply {
            actions.append("at \(secondsText(time)) s, replies \(reply.words(answering: request))")
        }
        if isStillOpen, !mayMissReply, let end = run.events.last?.time, end - time > Self.longDelay {
            actions.append("has not replied by \(secondsText(end)) s")
        }
        if handlerReturnedNil { actions.append("its handler returns nil") }
        guard let trigger else { return ("\(machine): \(actions.joined(separator: "; "))", "") }
        return (words(ofTrigger: trigger, in: run), actions.joined(separator: "; "))
    }

    /// Keeps the ends, and the first part between them that quotes a subject.
    private static func shortened(_ parts: [String], to count: Int, keeping subjects: [String] = []) -> [String] {
        guard parts.count > count else { return parts }
        let middle: ArraySlice<String> = parts.dropFirst(count - 2).dropLast()
        let own: String? = middle.first { part in subjects.contains { part.contains("'\($0)'") } }
        return parts.prefix(count - 2) + ["… \(middle.count) more\(own.map { ", such as \($0)" } ?? "") …"]
            + parts.suffix(1)
    }

    /// Describes a server's variables at its start. If there are many, it lists only those that the crash changed.
    private var wordsAfterStart: [String] {
        let changed = changes.filter { $0.old != nil && $0.old != $0.new }
        guard changes.count > 12 else { return changes.compactMap(\.wordsAfterStart) }
        return Self.shortened(changed.compactMap(\.wordsAfterStart), to: 8)
            + ["\(changes.count { $0.old == $0.new }) \(changed.isEmpty ? "" : "other ")variables restored"]
    }

    /// For example `S0, S1 -> S2; S2 -> S0, S1`.
    private func words(ofLinks event: RecordEvent) -> String {
        let links = (event["links"]?.list ?? []).map { ($0.list ?? []).compactMap(\.text) }.filter { $0.count == 2 }
        let targets = Dictionary(grouping: links, by: \.[0]).mapValues { $0.map(\.[1]).sorted() }
        return Dictionary(grouping: targets.keys.sorted()) { targets[$0] ?? [] }
            .map { "\($1.joined(separator: ", ")) -> \($0.joined(separator: ", "))" }.sorted().joined(separator: "; ")
    }

    private func words(ofTrigger event: RecordEvent, in run: RecordedRun) -> String {
        if let message { return words(of: message, event, in: run) }
        switch event.kind {
        case .start: return "\(machine) \(isRepeat ? "restarts" : "starts")"
        case .crash: return "\(machine) crashes"
        case .cut, .mend: return "the test \(event.kind == .cut ? "cuts" : "heals") the links \(words(ofLinks: event))"
        case .call:
            return "\(event.machine ?? "") calls \(event.operationWords)\(event["at"] == nil ? "" : " on \(machine)")"
        default: return (machine.isEmpty ? "" : "\(machine) ") + (EventWords(event, in: run)?.text ?? "")
        }
    }

    private func words(of message: RecordedRun.Message, _ event: RecordEvent, in run: RecordedRun) -> String {
        let sending = run.events[(request ?? message).sending].time
        let delay = time - sending > Self.longDelay ? ", sent at \(secondsText(sending)) s" : ""
        let question = message.isReply ? ", to \(request?.words(isShort: true) ?? message.rpc)" : ""
        let contents = message.words(isShort: event.kind != .receive, answering: request) + question + delay
        let peer = peer ?? ""
        switch (event.kind, event["why"]?.text) {
        case (.held, _):
            return "the test holds \(machine)'s \(message.isReply ? "reply" : "request") to \(peer): \(contents)"
        case (.receive, _) where message.isReply: return "\(machine) gets a reply from \(peer): \(contents)"
        case (.receive, _): return "\(machine) receives\(isRepeat ? " again" : "") from \(peer): \(contents)"
        case (_, "late"): return "\(machine) no longer waits for this reply from \(peer): \(contents)"
        case _ where lacksHandler: return "\(machine) gets no reply, because \(peer) has no handler: \(contents)"
        case (_, "unanswered"): return "\(machine) gets no reply, because \(peer)'s handler returned nil: \(contents)"
        case (_, "unreachable"): return "\(machine) gets no reply (down or unreachable) from \(peer): \(contents)"
        default:
            return "\(machine) gets no reply (\(message.isReply ? "reply" : "request") lost) from \(peer): \(contents)"
        }
    }

    private func words(ofEffect event: RecordEvent, in run: RecordedRun) -> String {
        if event.kind == .disk { return event["text"]?.text ?? "" }
        guard event.kind == .answer else {
            return "\(event.kind == .note ? "notes:" : "applies") \(event["text"]?.text ?? "")"
        }
        let call = run.operation(of: event)?.call
        let operation = call?.line == trigger?.line ? "the call" : call?.operationWords ?? "an operation"
        guard let output = event["output"], output != .none else { return "\(operation) returns" }
        // A client's result is shown as a literal. A server's result for a call by the test is already a description.
        let isDescribed: Bool = call?["at"] != nil || call?["isDescribed"] == .flag(true)
        return "\(operation) returns \(isDescribed ? output.brief : output.literal())"
    }

    private func wordsOfMessages(isDetailed: Bool) -> [String] {
        var requests: [(words: String, receivers: [String])] = []
        var positions: [String: Int] = [:]
        var replies: [String] = []
        for sent in sent {
            if sent.isReply {
                let whom = isRequest && sent.request == message?.id ? "" : " to \(sent.to)'s \(sent.rpc):"
                replies.append("replies\(whom) \(sent.words(answering: whom.isEmpty ? request : nil))")
                continue
            }
            let words = isDetailed ? sent.words(isShort: true) : sent.rpc
            let index: Int = positions[words] ?? requests.count
            if positions.updateValue(index, forKey: words) == nil { requests.append((words, [])) }
            requests[index].receivers.append(sent.to)
        }
        let all = replies + requests.map { "sends \($0.words) to \($0.receivers.prefix(9).joined(separator: ", "))" }
        return all.count > 5 ? all.prefix(4) + ["sends \(all.count - 4) more"] : all
    }
}

extension Step.Change {
    /// For example `term 4 -> 5`; nil if another part of the step says the same.
    fileprivate func words(about subjects: [String]) -> String? {
        if name == "lastApplied" || old == new { return nil }
        // Omit initial values: a new leader's `nextIndex`, and a slot without a promise.
        if name == "nextIndex", new == .none || old ?? .none == .none { return nil }
        if old == nil, new["promised"] == .text("(0, 0)"), new["accepted"] == RecordValue.none { return nil }
        if let old = old?.list, let new = new.list, old.count + new.count > 2, (old + new)[0].text != nil {
            let parts: [String] = [
                ("loses", old.filter { !new.contains($0) }), ("gains", new.filter { !old.contains($0) }),
            ]
            .filter { !$1.isEmpty }.map { verb, all in
                // A long list shows only its ends.
                let own: [RecordValue] = all.filter { item in subjects.contains { item.brief.contains("'\($0)'") } }
                return "\(verb) \(RecordValue.list(own + all.filter { !own.contains($0) }).brief)"
            }
            if !parts.isEmpty { return "\(name) \(parts.joined(separator: " and "))" }
        }
        guard name == "log" else {
            guard case .fields(let fields) = new else {
                return "\(name) \(old.map { "\($0.inFull) -> " } ?? "")\(new.inFull)"
            }
            let changed = fields.filter { old?[$0.0] != $0.1 }
            return "\(name): "
                + changed.map { "\($0) \(old?[$0].map { "\($0.brief) -> " } ?? "")\($1.brief)" }.joined(separator: ", ")
        }
        let terms: [String] = new.logTerms(after: snapshotIndex).map(\.brief)
        let end = old?.number ?? 0
        var parts = end >= new.logStart ? ["removes \(Self.entries(new.logStart, end))"] : []
        if let first = terms.first, let last = terms.last {
            let term = first == last ? "term \(first)" : "terms \(first) to \(last)"
            parts.append("appends \(Self.entries(new.logEnd - terms.count + 1, new.logEnd)) of \(term)")
        }
        return parts.isEmpty ? nil : parts.joined(separator: " and ")
    }

    /// Describes the variable's value at the server's start, and its value before the crash if that differs.
    fileprivate var wordsAfterStart: String? {
        let value = name == "log" ? .number(new.logEnd) : new
        let before = old.flatMap { $0 == value ? nil : " (was \($0.inFull))" } ?? ""
        // `lastApplied` is what the test has received, and not the server's own variable.
        return name == "nextIndex" || name == "lastApplied"
            ? nil : "\(name == "log" ? "log up to" : name) \(value.inFull)\(before)"
    }

    private static func entries(_ first: Int, _ last: Int) -> String {
        first == last ? "entry \(first)" : "entries \(first)-\(last)"
    }
}

extension RecordedRun.Message {
    /// - Parameter isShort: whether to replace lists of structures by their lengths.
    fileprivate func words(isShort: Bool = false, answering request: Self? = nil) -> String {
        if let text { return isReply ? Self.omitting(argumentsOf: request?.text ?? "", from: text) : text }
        guard !isReply else { return body.literal(isShort: isShort) }
        return "\(rpc)(\(body.arguments(isShort: isShort)))"
    }

    /// A reply that begins by repeating its request's arguments is shown without them.
    private static func omitting(argumentsOf request: String, from reply: String) -> String {
        let name: Substring = reply.prefix { $0 != "(" }
        let arguments: Substring = reply.dropFirst(name.count + 1)
        let asked: String = request.drop { $0 != "(" }.dropFirst().dropLast() + ","
        var depth: Int = 0
        var shared: Int = 0
        for (offset, (character, _)) in zip(arguments, asked).prefix(while: ==).enumerated() {
            depth += character == "(" ? 1 : character == ")" ? -1 : 0
            if depth == 0, character == "," { shared = offset }
        }
        return shared == 0 ? reply : "\(name)(…\(arguments.dropFirst(shared))"
    }
}

extension RecordEvent {
    /// A call, such as `put("x", "1")`.
    var operationWords: String {
        var arguments = ["key", "value"].compactMap { self[$0] }.filter { $0 != .none }.map { $0.literal() }
        if let version = self["version"]?.number { arguments.append("version \(version)") }
        return (self["op"]?.text ?? "") + (arguments.isEmpty ? "" : "(\(arguments.joined(separator: ", ")))")
    }
}

extension RecordValue {
    /// Like `brief`, but shows a short list of numbers in full, such as the shards' owners, and quotes an empty string.
    fileprivate var inFull: String {
        if let list, list.count <= 12, list.allSatisfy({ $0.number != nil }) {
            return "[\(list.map(\.brief).joined(separator: ", "))]"
        }
        return self == .text("") ? "\"\"" : brief
    }

    /// The value much as Swift would write it, with long lists and texts shortened.
    package func literal(isShort: Bool = false) -> String {
        switch self {
        case .none: return "nil"
        case .flag(let flag): return "\(flag)"
        case .number(let number): return "\(number)"
        case .text(let text):
            // The last digits of a random ID are enough to tell it from others.
            if text.hasPrefix("0x"), text.count > 14 { return "0x…\(text.suffix(4))" }
            let shown = text.count > 80 ? "\(text.prefix(20))…\(text.suffix(50))" : text
            return shown.debugDescription.replacing("\\'", with: "'")
        case .list(let values):
            let count: Int = Self.length(of: values)
            guard case .fields? = values.first else { return inFull }
            if isShort { return "[\(count) \(count == 1 ? "item" : "items")]" }
            guard count > 2 else { return "[\(values.map { $0.literal() }.joined(separator: ", "))]" }
            return "[\(values[0].literal()), … \(count - 2) more …, \(values[values.count - 1].literal())]"
        case .fields(let fields):
            // A case of an enum is encoded as one field that holds its values.
            guard fields.count == 1, case .fields(let values) = fields[0].1, !fields[0].1.isCase else {
                return "(\(arguments(isShort: isShort)))"
            }
            return fields[0].0 + (values.isEmpty ? "" : "(\(fields[0].1.arguments(isShort: isShort)))")
        }
    }

    /// Whether it is an enum's case without labelled values. A case with labels looks like a structure.
    private var isCase: Bool {
        guard case .fields(let fields) = self, fields.count == 1, !Self.isUnnamed(fields[0].0),
            case .fields(let values) = fields[0].1
        else { return false }
        return values.allSatisfy { Self.isUnnamed($0.0) }
    }

    fileprivate func arguments(isShort: Bool) -> String {
        guard case .fields(let fields) = self else { return literal(isShort: isShort) }
        return fields.map { (Self.isUnnamed($0) ? "" : "\($0): ") + $1.literal(isShort: isShort) }.joined(
            separator: ", ")
    }
}
