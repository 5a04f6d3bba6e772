/// Groups the events of a record into steps.
struct StepBuilder {
    private let run: RecordedRun
    private(set) var steps: [Step] = []
    /// The steps of each machine's most recent instant.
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
            if event.line > line + 1 {
                loseTrack { _ in true }
                variables = variables.mapValues { _ in [:] }
            }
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
        case .start, .crash, .power, .network, .test, .cut, .mend:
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
        case .note, .apply, .disk:
            steps[acting(machine, event)].effects.append(event)
            // Of the requests that arrive together, it can be unclear which one the note belongs to.
            for step in steps(of: machine, at: event.time) where event.kind == .note && steps[step].isRequest {
                let isMissed: Bool = event["text"]?.text == "no handler for \(steps[step].message?.rpc ?? "")"
                if isMissed { steps[step].foundNoHandler = true }
            }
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
        steps[step].lacksHandler =
            receivers[message.id].map { steps[$0].isUnanswered && !steps[$0].handlerReturnedNil } == true
        steps[step].request = message.request.map { run.messages[$0] } ?? message
        steps[step].sources = [senders[message.id], message.request.flatMap { receivers[$0] }].compactMap(\.self)
        if event.kind == .receive { steps[step].isRepeat = receivers.updateValue(step, forKey: message.id) != nil }
        guard steps[step].isRequest else { return }
        steps[step].isStillOpen = true
        unanswered[message.id, default: []].append(step)
    }

    private mutating func add(state event: RecordEvent, on machine: String) {
        guard case .fields(let fields)? = event["state"] else { return }
        let step: Int = acting(machine, event, handling: event["handling"]?.number)
        let snapshotIndex: Int = event["state"]?["snapshotIndex"]?.number ?? 0
        for (name, value) in fields where name != "stateSize" {
            let kept = name == "log" ? .number(value.logEnd) : value
            let old = variables[machine, default: [:]].updateValue(kept, forKey: name)
            guard old != value || steps[step].kind == .start else { continue }
            // A variable can change several times in one step.
            if name != "log", let earlier = steps[step].changes.firstIndex(where: { $0.name == name }) {
                steps[step].changes[earlier].new = value
            } else {
                steps[step].changes.append(Step.Change(name: name, old: old, new: value, snapshotIndex: snapshotIndex))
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
        steps.append(Step(trigger: trigger, machine: machine, time: event.time))
        return steps.count - 1
    }

    /// Adds an event's line to the step that caused it: the one that the record names, or the instant's only one.
    /// Otherwise, it gets a step without a trigger.
    /// - Parameter request: the request whose handler produced the event, if that is known.
    private mutating func acting(_ machine: String, _ event: RecordEvent, handling request: Int? = nil) -> Int {
        let all: [Int] = steps(of: machine, at: event.time)
        let cause: Int? = event["cause"]?.number
        var candidates: [Int] = all.filter {
            guard let trigger = steps[$0].trigger else { return false }
            return cause.map { $0 == trigger.line } ?? (trigger.kind != .held && trigger.kind != .test)
        }
        if let request, candidates.count != 1 || steps[candidates[0]].message?.id != request,
            let handler = receivers[request], all.contains(handler)
        {
            candidates = [handler]
        }
        let step: Int
        if candidates.count == 1 {
            step = candidates[0]
        } else if let last = all.last, steps[last].trigger == nil, steps[last].sources == candidates {
            step = last
        } else {
            step = begin(event, on: machine, isTrigger: false)
            steps[step].sources = candidates
        }
        steps[step].lines.append(event.line)
        return step
    }
}
