/// An event on a machine, together with everything that the machine did in response at that instant.
struct Step {
    /// A variable that changed. For a log, `old` is the index at which it ended.
    struct Change {
        let name: String
        let old: RecordValue?
        var new: RecordValue
    }

    /// An arrival, a loss, a call or a fault; nil if the machine acted by itself, for example on a timer.
    let trigger: RecordEvent?
    let machine: String
    let time: UInt64
    /// The numbers of the record's lines that belong to this step.
    var lines: [Int] = []
    /// The message that arrived, was lost or was held.
    var message: RecordedRun.Message?
    /// The step that sent `message` and, if it is a reply, the step that received the corresponding request.
    var sources: [Int] = []
    var changes: [Change] = []
    /// Notes, applied entries and returning operations.
    var effects: [RecordEvent] = []
    var sent: [RecordedRun.Message] = []
    /// Whether the step is a duplicate delivery of a request, or a restart.
    var isRepeat: Bool = false
    /// Whether the request's handler returned nil.
    var isUnanswered: Bool = false
    /// The other replies that arrived at the same instant. The record does not say which of them had which effect.
    var otherReplies: [RecordedRun.Message] = []
    /// The reply to the request that this step received, if a later step sent that reply.
    var laterReply: (message: RecordedRun.Message, time: UInt64)?
    /// Whether the step received a request to which the record shows no reply.
    var isStillOpen: Bool = false
    /// Whether a reply may have been sent but not recorded.
    var mayMissReply: Bool = false

    var isRequest: Bool { trigger?.kind == .receive && message?.isReply == false }
    /// Whether a call of this machine ends, with or without a reply.
    var endsCall: Bool { trigger?.kind == .lost || trigger?.kind == .receive && !isRequest }
    var isFault: Bool { [.start, .crash, .cut, .mend, .network, .test].contains(trigger?.kind) }
    /// Whether the step is only part of the run's setup.
    var isSetUp: Bool {
        trigger?.kind == .start && !isRepeat || time == 0 && trigger?["text"] == .text("is connected")
    }
    /// Whether the step did more than send and receive messages.
    var hasEffect: Bool { !isIdleCall && (!changes.isEmpty || !effects.isEmpty || trigger?.kind == .call) }
    /// Whether the test only submitted a command to a server that is not the leader.
    var isIdleCall: Bool {
        trigger?.kind == .call && changes.isEmpty && effects.map { $0["output"] } == [.text("not the leader")]
    }
    /// Whether an operation returns in this step.
    var hasReturn: Bool { effects.contains { $0.kind == .answer } }
    /// The other machine involved in this step's message.
    var peer: String? { message.map { $0.from == machine ? $0.to : $0.from } }
}

/// Groups the events of a record into steps.
struct StepBuilder {
    private let run: RecordedRun
    private(set) var steps: [Step] = []
    /// The steps of each machine's most recent instant. The last one is in progress.
    private var open: [String: [Int]] = [:]
    /// The step that sent each message, and the last one that received it.
    private var senders: [Int: Int] = [:]
    private var receivers: [Int: Int] = [:]
    /// The steps that received each request and have not replied yet.
    private var unanswered: [Int: [Int]] = [:]
    /// The variables of each machine. They outlast a crash, so that a restart shows what was lost.
    private var variables: [String: [String: RecordValue]] = [:]

    init(_ run: RecordedRun) {
        self.run = run
        // Skip link events that coincide with a test action, whose description already covers them.
        let tests = Set(run.events.filter { $0.kind == .test }.map(\.time))
        var line: Int = 0
        for event in run.events {
            // A long record is read only in part.
            if event.line > line + 1 { loseTrack { _ in true } }
            line = event.line
            if !(event.kind == .cut || event.kind == .mend) || !tests.contains(event.time) { add(event) }
        }
    }

    /// Marks the affected unanswered requests, whose replies may be missing from the rest of the record.
    private mutating func loseTrack(of isAffected: (RecordedRun.Message) -> Bool) {
        for step in unanswered.values.joined() where steps[step].message.map(isAffected) == true {
            steps[step].mayMissReply = true
        }
    }

    private mutating func add(_ event: RecordEvent) {
        let machine = event.machine ?? ""
        switch event.kind {
        case .receive, .lost, .held: add(message: event)
        case .call: begin(event, on: event["at"]?.text ?? machine)
        case .start, .crash, .network, .test, .cut, .mend:
            let step = begin(event, on: machine)
            steps[step].isRepeat = event.kind == .start && variables[machine] != nil
            if event.kind == .start { variables[machine] = variables[machine] ?? [:] }
            if event.kind == .crash { loseTrack { $0.from == machine } }
        case .state: add(state: event, on: machine)
        case .send:
            guard let message = run.message(of: event) else { return }
            let step = acting(machine, event, handling: message.request)
            steps[step].sent.append(message)
            senders[message.id] = step
            guard
                let handler = message.request.flatMap({
                    unanswered[$0]?.isEmpty == false ? unanswered[$0]?.removeFirst() : nil
                })
            else { return }
            steps[handler].isStillOpen = false
            if handler != step { steps[handler].laterReply = (message, event.time) }
        case .answer:
            let call = run.operation(of: event)?.call
            steps[acting(call?["at"]?.text ?? machine, event)].effects.append(event)
        case .note, .apply: steps[acting(machine, event)].effects.append(event)
        case .run, .machine, .verdict, .gap, nil: break
        }
    }

    private mutating func add(message event: RecordEvent) {
        guard let message = run.message(of: event) else { return }
        if event["why"] == .text("unanswered"), let handler = receivers[message.id] {
            steps[handler].isUnanswered = true
            steps[handler].isStillOpen = false
        }
        // The handler may still reply, but the network does not record a reply that it knows to be undeliverable.
        if event["why"] == .text("unreachable") {
            for handler in unanswered[message.id] ?? [] { steps[handler].mayMissReply = true }
        }
        // The loss of a request is recorded at its server, but it is the caller that notices.
        let machine = event.kind == .lost && !message.isReply ? message.from : event.machine ?? ""
        let step = begin(event, on: machine)
        steps[step].message = message
        steps[step].sources = [senders[message.id], message.request.flatMap { receivers[$0] }].compactMap(\.self)
        if event.kind == .receive { steps[step].isRepeat = receivers.updateValue(step, forKey: message.id) != nil }
        if event.kind == .receive, message.isReply {
            for other in steps(of: machine, at: event.time) where other != step {
                guard steps[other].trigger?.kind == .receive, let reply = steps[other].message, reply.isReply,
                    reply.rpc == message.rpc
                else { continue }
                steps[other].otherReplies.append(message)
                steps[step].otherReplies.append(reply)
            }
        }
        guard steps[step].isRequest else { return }
        steps[step].isStillOpen = true
        unanswered[message.id, default: []].append(step)
    }

    private mutating func add(state event: RecordEvent, on machine: String) {
        guard case .fields(let fields)? = event["state"] else { return }
        // Attribute a state change outside any request handler to the reply that has just arrived, if there is one.
        let reply = steps(of: machine, at: event.time).last { steps[$0].endsCall }
        let step = acting(machine, event, handling: event["handling"]?.number, otherwise: reply)
        for (name, value) in fields where name != "stateSize" {
            let kept = name == "log" ? .number(value.logEnd) : value
            let old = variables[machine, default: [:]].updateValue(kept, forKey: name)
            guard old != value || steps[step].trigger?.kind == .start else { continue }
            // A variable can change several times in one step.
            if name != "log", let earlier = steps[step].changes.firstIndex(where: { $0.name == name }) {
                steps[step].changes[earlier].new = value
            } else {
                steps[step].changes.append(Step.Change(name: name, old: old, new: value))
            }
        }
    }

    private func steps(of machine: String, at time: UInt64) -> [Int] {
        open[machine].flatMap { steps[$0[0]].time == time ? $0 : nil } ?? []
    }

    @discardableResult
    private mutating func begin(_ event: RecordEvent, on machine: String, isTrigger: Bool = true) -> Int {
        open[machine] = steps(of: machine, at: event.time) + [steps.count]
        let trigger = isTrigger ? event : nil
        steps.append(Step(trigger: trigger, machine: machine, time: event.time, lines: isTrigger ? [event.line] : []))
        return steps.count - 1
    }

    /// Adds an event's line to the step that produced it. Several messages can arrive at one instant.
    /// - Parameters:
    ///   - request: the request whose handler produced the event, if that is known.
    ///   - likely: the step to assume otherwise; nil for the one that acted last.
    private mutating func acting(
        _ machine: String, _ event: RecordEvent, handling request: Int? = nil, otherwise likely: Int? = nil
    ) -> Int {
        let candidates = steps(of: machine, at: event.time).filter {
            let kind = steps[$0].trigger?.kind
            return kind != .held && kind != .test
        }
        let handler = request.flatMap { receivers[$0] }.flatMap { candidates.contains($0) ? $0 : nil }
        let step = handler ?? likely ?? candidates.last ?? begin(event, on: machine, isTrigger: false)
        open[machine] = candidates.filter { $0 != step } + [step]
        steps[step].lines.append(event.line)
        return step
    }
}

extension RecordValue {
    /// For a change of a log: the first index that changed, and the index at which the log now ends.
    var logStart: Int { self["from"]?.number ?? 1 }
    var logEnd: Int { logStart - 1 + (self["terms"]?.list?.count ?? 0) }
}
