/// The categories by which the events of a printed run can be filtered.
package enum RecordLevel: String, CaseIterable, Sendable {
    /// Crashes, cuts, and whatever else the test does.
    case faults
    /// Roles, terms and votes.
    case roles
    /// Requests and replies.
    case messages
    /// Entries: added, committed, applied. Also saves and changes to files.
    case log
    /// Lines that lab code logs with `node.log`.
    case notes
    /// Clients' calls and their results, and the test's own calls.
    case clients
}

/// A short description of an event, for the column of its machine.
struct EventWords {
    let level: RecordLevel
    let text: String
    /// How strongly a terminal highlights the event.
    let weight: Weight

    enum Weight { case quiet, plain, strong, bad }

    /// - Returns: nil for an event that is not displayed, such as the sending of a message.
    init?(_ event: RecordEvent, in run: RecordedRun) {
        func field(_ name: String) -> String { event[name].map(\.brief) ?? "" }
        switch event.kind {
        case .start: self.init(.faults, "starts", .strong)
        case .crash: self.init(.faults, "CRASHES", .bad)
        case .cut: self.init(.faults, "cut: \(Self.links(event))", .bad)
        case .mend: self.init(.faults, "healed: \(Self.links(event))", .strong)
        case .network:
            let about = field("about").isEmpty ? "" : "\(field("about")): "
            self.init(.faults, "network: \(about)\(field("text").isEmpty ? "back to normal" : field("text"))", .strong)
        case .test: self.init(.faults, field("text").reworded, .strong)
        case .send, .receive, .lost, .held: self.init(message: event, in: run)
        case .state: self.init(state: event["state"] ?? .none, of: event.role)
        case .apply: self.init(.log, "applies \(field("text"))", .quiet)
        case .power: self.init(.faults, field("text"), .bad)
        case .disk: self.init(.log, field("text"), .plain)
        case .note: self.init(.notes, "\"\(field("text"))\"", .plain)
        case .call:
            let answer = run.operation(of: event)?.immediateAnswer?["output"]?.text.map { ": \($0)" } ?? ""
            self.init(.clients, Self.operation(event) + answer, .plain)
        case .answer where run.operation(of: event)?.immediateAnswer != nil: return nil
        case .answer:
            self.init(.clients, "answered: \(event["output"] == RecordValue.none ? "done" : field("output"))", .plain)
        case .gap: self.init(.messages, "\(field("count")) earlier messages are omitted", .strong)
        case .run, .machine, .verdict, nil: return nil
        }
    }

    private init(_ level: RecordLevel, _ text: String, _ weight: Weight) {
        self.level = level
        self.text = text
        self.weight = weight
    }

    private static func links(_ event: RecordEvent) -> String {
        (event["links"]?.list ?? []).map { link in
            (link.list ?? []).compactMap(\.text).joined(separator: "->")
        }
        .joined(separator: " ")
    }

    private static func operation(_ event: RecordEvent) -> String {
        var parts = ["key", "value"].compactMap { event[$0] }.filter { $0 != RecordValue.none }.map(\.brief)
        if let version = event["version"]?.number { parts.append("version \(version)") }
        return "\(event["op"]?.text ?? "")\(parts.isEmpty ? "" : "(\(parts.joined(separator: ", ")))")"
    }

    private init?(message event: RecordEvent, in run: RecordedRun) {
        guard let message = run.message(of: event) else { return nil }
        let name = "\(message.rpc)\(message.isReply ? " reply" : "")"
        let what = message.text.map { message.isReply ? "\(name) \($0)" : $0 } ?? "\(name) \(message.body.brief)"
        switch event.kind {
        // A message is shown when it arrives or is lost, and not when it is sent.
        case .receive: self.init(.messages, "<-\(message.from) \(what)", .quiet)
        case .lost where event["why"] == .text("unanswered"):
            self.init(.messages, "X<-\(message.to) no handler replied: \(what)", .bad)
        case .lost where event.machine == message.from:
            self.init(.messages, "X->\(message.to) \(event["why"]?.text ?? "lost"): \(what)", .bad)
        case .lost: self.init(.messages, "X<-\(message.from) \(event["why"]?.text ?? "lost"): \(what)", .bad)
        case .held: self.init(.messages, "held ->\(message.to) \(what)", .bad)
        default: return nil
        }
    }

    private init?(state: RecordValue, of role: String?) {
        guard case .fields(let changes) = state else { return nil }
        var parts: [String] = []
        // Show the role again when a candidate starts another election, although only its term has changed.
        if state["role"] != nil || (role == "candidate" && state["term"] != nil) {
            parts.append(role?.uppercased() ?? "")
        }
        if let term = state["term"]?.brief { parts.append("term \(term)") }
        if let vote = state["votedFor"]?.text { parts.append("votes for \(vote)") }
        let level: RecordLevel = parts.isEmpty ? .log : .roles
        for (name, value) in changes where !["role", "term", "votedFor"].contains(name) {
            parts.append(Self.change(name, value, in: state))
        }
        parts.removeAll(where: \.isEmpty)
        guard !parts.isEmpty else { return nil }
        self.init(level, parts.joined(separator: ", "), state["role"] == nil ? .plain : .strong)
    }

    private static func change(_ name: String, _ value: RecordValue, in state: RecordValue) -> String {
        switch name {
        case "log":
            let start = value["from"]?.number ?? 1
            let all = value["terms"]?.list ?? []
            if all.isEmpty { return start == 1 ? "" : "log ends at \(start - 1)" }
            let terms = value.logTerms(after: state["snapshotIndex"]?.number ?? 0)
            let from = start + all.count - terms.count
            let last = start + all.count - 1
            if terms.isEmpty { return "" }
            return "log \(last == from ? "\(from)" : "\(from)-\(last)") of term \(RecordValue.list(terms).brief)"
        case "commitIndex": return "commits \(value.brief)"
        // The state size changes with every entry, so showing it would only add noise.
        case "stateSize": return ""
        case "lastApplied", "snapshotIndex":
            // The `apply` lines already show how far a server has applied.
            return name == "snapshotIndex" && value != .number(0) ? "snapshot up to \(value.brief)" : ""
        default: return "\(name) \(value.brief)"
        }
    }
}
