import LabRPC
import RunRecord
import Simulation

/// Records a whole run: every trace event, every change of a server's state, and every client operation.
///
/// Recording does not affect the run.
public final class Recorder: TraceListener, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private struct Arrival: Hashable {
        let sender: Int
        let arguments: [UInt8]
    }

    private unowned let simulator: Simulator
    private var names = MachineNames()
    private let lines = RecordWriter()
    /// The current step's buffered record lines, and the step's number. The `state` line must precede them, but is
    /// known only when the step ends.
    private let stepLines = RecordWriter()
    private var step = -1
    private var lineCount: Int = 0
    private let causes: CauseTracker = CauseTracker()
    /// The highest number of a message that has a `send` line.
    private var lastSent = 0
    /// Lower message numbers that have no `send` line yet. Calls that begin together may leave in another order.
    private var unsent: Set<Int> = []
    /// The last recorded value of each machine's variables.
    private var recorded: [[(name: String, value: RecordValue)]] = []
    /// The links that were cut or healed at one instant, which share a line.
    private var links: (areCut: Bool, time: UInt64, pairs: [RecordValue])?
    /// The last recorded faults of each part of the network.
    private var conditions: [String: String] = [:]
    package let service: RecordedService = RecordedService()
    /// The names of request types, which are slow to look up.
    private var methods: [ObjectIdentifier: String] = [:]
    /// For each server, the numbers of the requests that have arrived, and whose handlers have not begun.
    private var arrivals: [Int: [Arrival: ArraySlice<Int>]] = [:]
    /// The request whose handler began last, and in which step.
    private var handled: (request: Int, step: Int)?
    /// Whether each message's description is recorded too. That is slow, because it needs reflection.
    package var describesMessages: Bool = false
    /// Receives the variables of a machine whenever they change.
    package var didChange: ((_ machine: Int, [(name: String, value: RecordValue)]) -> Void)?
    /// Receives every event of the trace.
    package var didRecord: ((TraceEvent) -> Void)?
    /// By the digest of a message, which may be too large to keep.
    private var descriptions: [Digest: String] = [:]
    /// Unlike messages, log lines are recorded in full, and one step can write any number of them.
    private static let megabytesOfNotes: Int = 20
    private var roomForNotes: Int = megabytesOfNotes * 1_000_000
    /// All messages, in the order in which they were sent.
    package private(set) var sent: [SentMessage] = []
    /// The most recent replies, all of which arrived at the same instant.
    private var replies: [(number: Int, receiver: Int, time: UInt64)] = []
    /// Callbacks that add evidence to a failure after the run, for kinds of failure that many checks report.
    package var evidenceSources: [(LabFailure) -> LabFailure] = []
    /// Each compares a group's steps with the lab's paper, given the run's failure. Nil unless the replay asks for it.
    package var validators: [(LabFailure?) -> Conformance]?

    init(of simulator: Simulator) {
        self.simulator = simulator
        simulator.trace.listener = self
        simulator.causes = causes
    }

    /// Flushes and returns the record, without its header and verdict lines.
    package func finish() -> [UInt8] {
        endStep()
        endLinks()
        return lines.bytes
    }

    private var now: UInt64 { simulator.now.nanoseconds }

    /// Tasks still run while a finished run is torn down. What they do then never happened in the run.
    private var isOver: Bool { simulator.trace.isClosed }

    private func name(_ machine: Int?) -> String { names[machine ?? MachineNames.tester] }

    // MARK: - The order of lines

    /// Appends a line at once, after those of the current step so far.
    private func line(_ kind: RecordKind, on machine: String?, _ fields: (RecordFields) -> Void = { _ in }) {
        guard !isOver else { return }
        endStep()
        if kind != .cut, kind != .mend { endLinks() }
        lines.line(kind, at: now, on: machine, fields)
        lineCount += 1
        if kind == .receive || kind == .lost || kind == .call || kind == .start { causes.cause = lineCount }
    }

    /// Appends a line to the current step.
    private func stepLine(_ kind: RecordKind, on machine: String, _ fields: (RecordFields) -> Void) {
        guard !isOver else { return }
        if step != simulator.steps { endStep() }
        endLinks()
        step = simulator.steps
        stepLines.line(kind, at: now, on: machine) { line in
            fields(line)
            if kind != .test, kind != .held, let cause = causes.cause { line.append("cause", .number(cause)) }
        }
        lineCount += 1
    }

    private func endStep() {
        guard !stepLines.isEmpty else { return }
        lines.append(stepLines)
        stepLines.removeAll()
    }

    // MARK: - Machines

    func didName(_ machine: Int, _ name: String, isServer: Bool) {
        _ = names.add(name, isServer: isServer)
        recorded.append([])
        line(.machine, on: name) { $0.append("server", .flag(isServer)) }
    }

    /// Declares a replica group: `S100.0` and `S100.1` are the group `S100`.
    @_optimize(none)
    func didGroup(_ machines: [Int], named names: [String]) {
        let common = names.dropFirst().reduce(names.first ?? "") { common, name in
            String(zip(common, name).prefix { $0 == $1 }.map(\.0))
        }
        let group = common.hasSuffix(".") ? String(common.dropLast()) : common
        for machine in machines { line(.machine, on: name(machine)) { $0.append("group", .text(group)) } }
    }

    /// Records those of a machine's variables that have changed.
    package func look(at machine: Int, _ variables: [(name: String, value: RecordValue)]) {
        guard !isOver else { return }
        let changes = variables.filter { variable in
            guard let index = recorded[machine].firstIndex(where: { $0.name == variable.name }) else {
                recorded[machine].append(variable)
                return true
            }
            guard recorded[machine][index].value != variable.value else { return false }
            recorded[machine][index].value = variable.value
            return true
        }
        guard !changes.isEmpty else { return }
        didChange?(machine, changes)
        if step != simulator.steps { endStep() }
        endLinks()
        lines.line(.state, at: now, on: name(machine)) { line in
            line.append("state", .fields(changes))
            if let handled, handled.step == simulator.steps { line.append("handling", .number(handled.request)) }
            if let cause = causes.causeOfChanges(on: machine) { line.append("cause", .number(cause)) }
        }
        lineCount += 1
    }

    /// The last recorded value of a machine's variable.
    package func value(of variable: String, on machine: Int) -> RecordValue? {
        recorded[machine].first { $0.name == variable }?.value
    }

    /// Records that a server applies an entry or a slot.
    package func didApply(_ text: String, on machine: Int) {
        stepLine(.apply, on: name(machine)) { $0.append("text", .text(text)) }
    }

    // MARK: - Clients

    /// The number that the next operation will get.
    package var nextOperation: Int { service.operations.count + 1 }

    /// Records a call of a client or of the test.
    /// - Parameters:
    ///   - machine: the caller's machine; negative for the test's own.
    ///   - request: the operation's fields, such as `[("op", "put"), ("key", "x"), ("value", "1")]`.
    /// - Returns: the operation's number, for `operationDidEnd`.
    package func operationDidBegin(on machine: Int, _ request: [(name: StaticString, value: RecordValue)]) -> Int {
        let number: Int = nextOperation
        service.operations.append(.init(machine: machine, fields: request, start: simulator.now))
        line(.call, on: name(machine)) { line in
            line.append("id", .number(number))
            for (name, value) in request { line.append(name, value) }
        }
        return number
    }

    package func operationDidEnd(_ operation: Int, on machine: Int, output: RecordValue) {
        guard !isOver else { return }
        if service.operations.indices.contains(operation - 1) {
            service.operations[operation - 1].end = simulator.now
            service.operations[operation - 1].output = output
        }
        line(.answer, on: name(machine)) { line in
            line.append("id", .number(operation))
            line.append("output", output)
            if let cause = causes.cause { line.append("cause", .number(cause)) }
        }
    }

    // MARK: - Events

    /// Records an event.
    public func traceDidRecord(_ event: TraceEvent) {
        didRecord?(event)
        if let message = event.message { return record(message, event) }
        let machine = name(event.subject)
        switch event.kind.code {
        case TraceKind.started.code:
            if event.subject != MachineNames.tester { line(.start, on: machine) }
        case TraceKind.crashed.code:
            if recorded.indices.contains(event.subject ?? -1) { recorded[event.subject!] = [] }
            arrivals[event.subject ?? MachineNames.tester] = nil
            line(.crash, on: machine)
        case TraceKind.linkCut.code: link(from: machine, to: name(event.object), isCut: true)
        case TraceKind.linkHealed.code: link(from: machine, to: name(event.object), isCut: false)
        case TraceKind.conditionsChanged.code:
            let about = [event.subject, event.object].compactMap { $0 }.map { names[$0] }.joined(separator: " to ")
            networkDidChange(about, event.text ?? "")
        case TraceKind.note.code: note(event.text ?? "", on: machine)
        default:
            let kind = RecordKind(event.kind)
            // For applied entries, the line's kind serves as the verb.
            let words = [kind == .test ? "\(event.kind.verb)" : nil, event.text, event.detail?.describe(event.kind)]
            stepLine(kind, on: machine) {
                $0.append("text", .text(words.compactMap(\.self).joined(separator: " ")))
            }
        }
    }

    private func note(_ text: String, on machine: String) {
        guard roomForNotes >= 0 else { return }
        // The line's other fields take about 60 bytes.
        roomForNotes -= text.utf8.count + 60
        let shown: String =
            roomForNotes >= 0 ? text : "(the log exceeds \(Self.megabytesOfNotes) MB, so the record omits the rest)"
        stepLine(.note, on: machine) { $0.append("text", .text(shown)) }
    }

    private func networkDidChange(_ about: String, _ text: String) {
        guard conditions[about, default: ""] != text else { return }
        conditions[about] = text
        line(.network, on: nil) { line in
            line.append("about", .text(about))
            line.append("text", .text(text))
        }
    }

    /// A test changes many links at one instant, so those share a line.
    private func link(from: String, to: String, isCut: Bool) {
        if links?.areCut != isCut || links?.time != now { endLinks() }
        links = (isCut, now, (links?.pairs ?? []) + [.list([.text(from), .text(to)])])
    }

    private func endLinks() {
        guard let (areCut, time, pairs) = links else { return }
        links = nil
        endStep()
        lines.line(areCut ? .cut : .mend, at: time, on: nil) { $0.append("links", .list(pairs)) }
        lineCount += 1
    }

    // MARK: - Messages

    func handlerWillBegin(at machine: Int, from caller: Int, arguments: [UInt8]) {
        let arrival: Arrival = Arrival(sender: caller, arguments: arguments)
        handled = arrivals[machine]?[arrival]?.popFirst().map { ($0, simulator.steps) }
        if arrivals[machine]?[arrival]?.isEmpty == true { arrivals[machine]?[arrival] = nil }
    }

    /// The request whose handler began in this step, or else the replies that have just reached `machines`.
    @_optimize(none)
    func messagesBeingHandled(by machines: [Int]) -> [Int] {
        if let handled, handled.step == simulator.steps { return [handled.request] }
        return replies.filter { $0.time == now && machines.contains($0.receiver) }.suffix(4).map(\.number)
    }

    private func record(_ message: Message, _ event: TraceEvent) {
        let number = message.number
        // Record the send at the message's first event, because a "held" event can precede the "sent" event.
        if isSeenFirst(number) { recordSending(of: message) }
        switch event.kind.code {
        case TraceKind.requestSent.code, TraceKind.replySent.code: break
        case TraceKind.requestArrived.code, TraceKind.replyArrived.code:
            if !message.isReply, names.isServer(message.receiver) {
                let arrival: Arrival = Arrival(sender: message.sender, arguments: message.arguments)
                arrivals[message.receiver, default: [:]][arrival, default: []].append(number)
            }
            if replies.last?.time != now { replies.removeAll() }
            if message.isReply { replies.append((number, message.receiver, now)) }
            line(.receive, on: name(message.receiver)) { $0.append("id", .number(number)) }
        case TraceKind.requestHeld.code, TraceKind.replyHeld.code:
            stepLine(.held, on: name(message.sender)) { $0.append("id", .number(number)) }
        default:
            // If the handler sent no reply, record the loss under the request's ID.
            let id = number > 0 ? number : message.requestNumber ?? 0
            line(.lost, on: name(message.receiver)) { line in
                line.append("id", .number(id))
                line.append("why", .text(reason(event.kind, isSilent: number == 0)))
            }
        }
    }

    private func isSeenFirst(_ number: Int) -> Bool {
        guard number > lastSent else { return unsent.remove(number) != nil }
        if number > lastSent + 1 { unsent.formUnion(lastSent + 1..<number) }
        lastSent = number
        return true
    }

    private func reason(_ kind: TraceKind, isSilent: Bool) -> String {
        switch kind.code {
        case TraceKind.replyIgnored.code: "late"
        case TraceKind.unanswered.code: "unreachable"
        default: isSilent ? "unanswered" : "lost"
        }
    }

    private func name(of method: any Method.Type) -> String {
        if let known = methods[ObjectIdentifier(method)] { return known }
        methods[ObjectIdentifier(method)] = method.name
        return method.name
    }

    private func recordSending(of message: Message) {
        sent.append(
            SentMessage(
                number: message.number, request: message.requestNumber, sender: message.sender,
                receiver: message.receiver, method: name(of: message.method),
                bytes: (message.reply ?? message.arguments).count, time: simulator.now))
        stepLine(.send, on: name(message.sender)) { line in
            line.append("id", .number(message.number))
            line.append("to", .text(name(message.receiver)))
            line.append("rpc", .text(name(of: message.method)))
            if let request = message.requestNumber { line.append("answers", .number(request)) }
            line.append("body", wire: message.reply ?? message.arguments)
            let text: String? = describesMessages ? description(of: message) : nilFields(of: message)
            if let text { line.append("text", .text(text)) }
        }
    }

    /// Describes a reply whose fields are all nil. The encoding omits such fields, so the reply would seem empty.
    private func nilFields(of message: Message) -> String? {
        guard message.reply == MachineDirectory.emptyReply, let text = description(of: message), text.hasSuffix("nil)")
        else { return nil }
        return String(text.drop { $0 != "(" })
    }

    /// A message's cached description. Describing is slow, so new messages get nil once the cache is full.
    private func description(of message: Message) -> String? {
        var key = Digest()
        key.mix(name(of: message.method))
        key.mix(message.isReply ? 1 : 0)
        key.mix(message.reply ?? message.arguments)
        if descriptions[key] == nil, descriptions.count < 20_000 {
            descriptions[key] =
                message.reply.map(message.method.describe(reply:))
                ?? message.method.describe(arguments: message.arguments)
        }
        return descriptions[key]
    }
}

extension RecordKind {
    /// The kind of line for a trace event that has only a text.
    fileprivate init(_ kind: TraceKind) {
        self =
            switch kind.code {
            case TraceKind.applied.code: .apply
            case TraceKind.disk.code: .disk
            case TraceKind.powerLoss.code: .power
            default: .test
            }
    }
}
