import LabRPC
import RunRecord
import Simulation

/// Records a whole run: every trace event, every change of a server's state, and every client operation.
///
/// Recording does not affect the run.
public final class Recorder: TraceListener, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private unowned let simulator: Simulator
    private var names = MachineNames()
    private let lines = RecordWriter()
    /// What a machine did in the step that goes on, and in which step. What has changed in the machine is seen only
    /// when the step is over, but it came before what the machine sent.
    private let stepLines = RecordWriter()
    private var step = -1
    /// The highest number of a message whose sending is told.
    private var lastSent = 0
    /// Lower numbers of messages whose sending isn't told: calls that begin together may leave in another order.
    private var unsent: Set<Int> = []
    /// Each machine's variables as they were told last, by name.
    private var told: [[(name: String, value: RecordValue)]] = []
    /// Links that were cut or mended at one moment, which one line tells.
    private var links: (areCut: Bool, time: UInt64, pairs: [RecordValue])?
    /// What is said to hold in a part of the network.
    private var conditions: [String: String] = [:]
    private var operations = 0
    /// What procedures are called: Swift takes long to tell it.
    private var methods: [ObjectIdentifier: String] = [:]

    init(of simulator: Simulator) {
        self.simulator = simulator
        simulator.trace.listener = self
    }

    /// All lines but the first, which says what was run, and the last, the verdict.
    package func finish() -> [UInt8] {
        endStep()
        endLinks()
        return lines.bytes
    }

    private var now: UInt64 { simulator.now.nanoseconds }

    private func name(_ machine: Int?) -> String { names[machine ?? MachineNames.tester] }

    // MARK: - The order of lines

    /// Appends a line that no step of a machine wrote, or whatever comes first.
    private func line(_ kind: RecordKind, on machine: String?, _ fields: (RecordFields) -> Void = { _ in }) {
        endStep()
        if kind != .cut, kind != .mend { endLinks() }
        lines.line(kind, at: now, on: machine, fields)
    }

    /// Appends a line about what a machine's code does in the step that goes on.
    private func stepLine(_ kind: RecordKind, on machine: String, _ fields: (RecordFields) -> Void) {
        if step != simulator.steps { endStep() }
        endLinks()
        step = simulator.steps
        stepLines.line(kind, at: now, on: machine, fields)
    }

    private func endStep() {
        guard !stepLines.isEmpty else { return }
        lines.append(stepLines)
        stepLines.removeAll()
    }

    // MARK: - Machines

    /// A machine has a name from now on.
    func didName(_ machine: Int, _ name: String, isServer: Bool) {
        _ = names.add(name, isServer: isServer)
        told.append([])
        line(.machine, on: name) { $0.append("server", .flag(isServer)) }
    }

    /// These machines do one thing together: `S100.0` and `S100.1` are the group `S100`.
    func didGroup(_ machines: [Int], named names: [String]) {
        let common = names.dropFirst().reduce(names.first ?? "") { common, name in
            String(zip(common, name).prefix { $0 == $1 }.map(\.0))
        }
        let group = common.hasSuffix(".") ? String(common.dropLast()) : common
        for machine in machines { line(.machine, on: name(machine)) { $0.append("group", .text(group)) } }
    }

    /// What a server looks like has perhaps changed in the step that is over.
    /// - Parameters:
    ///   - machine: the number of its machine.
    ///   - variables: what to tell of it, in the lab's own words. What is the same as last time is left out.
    package func look(at machine: Int, _ variables: [(name: String, value: RecordValue)]) {
        let news = variables.filter { variable in
            guard let place = told[machine].firstIndex(where: { $0.name == variable.name }) else {
                told[machine].append(variable)
                return true
            }
            guard told[machine][place].value != variable.value else { return false }
            told[machine][place].value = variable.value
            return true
        }
        guard !news.isEmpty else { return }
        if step != simulator.steps { endStep() }
        endLinks()
        lines.line(.state, at: now, on: name(machine)) { $0.append("state", .fields(news)) }
    }

    // MARK: - Clients

    /// Somebody asks the service under test for something.
    /// - Parameters:
    ///   - machine: whose machine; negative for the test's own.
    ///   - request: what is asked, such as `[("op", "put"), ("key", "x"), ("value", "1")]`.
    /// - Returns: the operation's number, by which its end is told.
    package func operationDidBegin(on machine: Int, _ request: [(name: StaticString, value: RecordValue)]) -> Int {
        operations += 1
        line(.call, on: name(machine)) { line in
            line.append("id", .number(operations))
            for (name, value) in request { line.append(name, value) }
        }
        return operations
    }

    /// Somebody has an answer.
    package func operationDidEnd(_ operation: Int, on machine: Int, output: RecordValue) {
        line(.answer, on: name(machine)) { line in
            line.append("id", .number(operation))
            line.append("output", output)
        }
    }

    // MARK: - Events

    /// Records an event.
    public func traceDidRecord(_ event: TraceEvent) {
        if let message = event.message { return tell(message, event) }
        let machine = name(event.subject)
        switch event.kind.code {
        case TraceKind.started.code:
            if event.subject != MachineNames.tester { line(.start, on: machine) }
        case TraceKind.crashed.code:
            if told.indices.contains(event.subject ?? -1) { told[event.subject!] = [] }
            line(.crash, on: machine)
        case TraceKind.linkCut.code: link(from: machine, to: name(event.object), isCut: true)
        case TraceKind.linkMended.code: link(from: machine, to: name(event.object), isCut: false)
        case TraceKind.conditionsChanged.code:
            let about = [event.subject, event.object].compactMap { $0 }.map { names[$0] }.joined(separator: " to ")
            networkDidChange(about, event.text ?? "")
        default:
            let kind = RecordKind(event.kind)
            // A test's doings are whole sentences; the other kinds have their name for a verb.
            let words = [kind == .test ? "\(event.kind.verb)" : nil, event.text, event.detail?.describe(event.kind)]
            stepLine(kind, on: machine) {
                $0.append("text", .text(words.compactMap(\.self).joined(separator: " ")))
            }
        }
    }

    private func networkDidChange(_ about: String, _ text: String) {
        guard conditions[about, default: ""] != text else { return }
        conditions[about] = text
        line(.network, on: nil) { line in
            line.append("about", .text(about))
            line.append("text", .text(text))
        }
    }

    /// A test cuts many links at once, one after the other.
    private func link(from: String, to: String, isCut: Bool) {
        if links?.areCut != isCut || links?.time != now { endLinks() }
        links = (isCut, now, (links?.pairs ?? []) + [.list([.text(from), .text(to)])])
    }

    private func endLinks() {
        guard let (areCut, time, pairs) = links else { return }
        links = nil
        endStep()
        lines.line(areCut ? .cut : .mend, at: time, on: nil) { $0.append("links", .list(pairs)) }
    }

    // MARK: - Messages

    private func tell(_ message: Message, _ event: TraceEvent) {
        let number = message.number
        // Who holds a message hears of it before it is on its way.
        if isSeenFirst(number) { tellSending(of: message) }
        switch event.kind.code {
        case TraceKind.requestSent.code, TraceKind.replySent.code: break
        case TraceKind.requestArrived.code, TraceKind.replyArrived.code:
            line(.receive, on: name(message.receiver)) { $0.append("id", .number(number)) }
        case TraceKind.requestHeld.code, TraceKind.replyHeld.code:
            stepLine(.held, on: name(message.sender)) { $0.append("id", .number(number)) }
        default:
            // A handler that returned nothing sent no reply that could be lost.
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

    private func tellSending(of message: Message) {
        stepLine(.send, on: name(message.sender)) { line in
            line.append("id", .number(message.number))
            line.append("to", .text(name(message.receiver)))
            line.append("rpc", .text(name(of: message.method)))
            if let request = message.requestNumber { line.append("answers", .number(request)) }
            line.append("body", wire: message.reply ?? message.arguments)
        }
    }
}

extension RecordKind {
    /// What becomes of an event that has nothing but words.
    fileprivate init(_ kind: TraceKind) {
        self =
            switch kind.code {
            case TraceKind.note.code: .note
            case TraceKind.applied.code: .apply
            default: .test
            }
    }
}
