import Wire

/// A run in the Trace Event Format of Chrome, which Perfetto (https://ui.perfetto.dev) opens.
///
/// Each machine is a thread. Its events, including messages, are short slices, and an arrow, which the format calls a
/// flow, leads from each sending to each arrival. A server has a second thread for its role and term.
package struct PerfettoTrace {
    private static let process = 1

    private let run: RecordedRun
    private let slices: PerfettoSlices
    private let text = JSONText(capacity: 1 << 16)
    /// Each machine's thread ID. The thread that shows a server's role has the next ID, so it appears directly below.
    private var threads: [String: Int] = [:]
    /// Each server's current role and term, and when they began.
    private var roles: [String: (role: String?, term: Int?, since: UInt64)] = [:]
    private var roleThreads: Set<Int> = []
    private var flows = 0
    private var isFirst = true

    /// - Parameter run: the run.
    /// - Returns: one JSON object, in UTF-8.
    package static func json(of run: RecordedRun) -> [UInt8] {
        var trace = PerfettoTrace(run: run)
        trace.text.raw("{\"displayTimeUnit\":\"ms\",\"traceEvents\":[\n")
        trace.add(
            "M", "process_name", thread: 0, at: 0, [("args", .fields([("name", run.header["test"] ?? .text("run"))]))])
        for index in run.events.indices { trace.addEvent(index) }
        let end = (trace.slices.starts.max() ?? 0) + PerfettoSlices.step
        for machine in trace.roles.keys.sorted() { trace.endRole(of: machine, at: end) }
        trace.text.raw("\n]}\n")
        return trace.text.bytes
    }

    private init(run: RecordedRun) {
        self.run = run
        slices = PerfettoSlices(of: run)
    }

    // MARK: - Events

    private mutating func addEvent(_ index: Int) {
        let event = run.events[index]
        let start = slices.starts[index]
        let machine = event.machine ?? "the network"
        let thread = thread(of: machine)
        guard let name = name(of: event) else { return }
        add(
            "X", name, thread: thread, at: start,
            [("cat", .text(event.kind?.rawValue ?? "")), ("args", event.message(in: run) ?? event.fields)],
            lasts: slices.lengths[index])
        if event.kind == .receive, let message = run.message(of: event) {
            // Draw a separate arrow for each delivered copy, because a Perfetto flow has only one destination.
            flows += 1
            let arrow: [(String, RecordValue)] = [("cat", .text("message")), ("id", .number(flows))]
            add("s", message.rpc, thread: self.thread(of: message.from), at: slices.starts[message.sending], arrow)
            add("f", message.rpc, thread: thread, at: start, arrow + [("bp", .text("e"))])
        }
        followRole(event, of: machine, at: start)
    }

    private func name(of event: RecordEvent) -> String? {
        if event.kind == .send, let message = run.message(of: event) {
            return "->\(message.to) \(message.rpc)\(message.isReply ? " reply" : "")"
        }
        return EventWords(event, in: run)?.text
    }

    private mutating func followRole(_ event: RecordEvent, of machine: String, at time: UInt64) {
        if event.kind == .crash { endRole(of: machine, at: time) }
        guard let state = event["state"], state["role"] != nil || state["term"] != nil else { return }
        let before = roles[machine]
        endRole(of: machine, at: time)
        roles[machine] = (state["role"]?.text ?? before?.role, state["term"]?.number ?? before?.term, time)
    }

    private mutating func endRole(of machine: String, at time: UInt64) {
        guard let (role, term, since) = roles.removeValue(forKey: machine) else { return }
        let thread = thread(of: machine) + 1
        if roleThreads.insert(thread).inserted { name(thread: thread, "\(machine) role") }
        add(
            "X", "\(machine) \(role ?? "") term \(term ?? 0)", thread: thread, at: since, [("cat", .text("role"))],
            lasts: PerfettoSlices.length(from: since, to: time))
    }

    // MARK: - Lines

    private mutating func thread(of machine: String) -> Int {
        if let known = threads[machine] { return known }
        // Perfetto treats a thread whose ID equals the process ID as the main thread, so avoid that ID.
        let number = Self.process + 1 + 2 * threads.count
        threads[machine] = number
        name(thread: number, machine)
        return number
    }

    private mutating func name(thread: Int, _ name: String) {
        add("M", "thread_name", thread: thread, at: 0, [("args", .fields([("name", .text(name))]))])
    }

    private mutating func add(
        _ phase: String, _ name: String, thread: Int, at time: UInt64, _ fields: [(String, RecordValue)],
        lasts: UInt64? = nil
    ) {
        if !isFirst { text.raw(",\n") }
        isFirst = false
        let head: [(String, RecordValue)] = [
            ("ph", .text(phase)), ("name", .text(name)), ("pid", .number(Self.process)), ("tid", .number(thread)),
        ]
        text.raw("{\"ts\":")
        text.append(microseconds: time)
        if let lasts {
            text.raw(",\"dur\":")
            text.append(microseconds: lasts)
        }
        for (name, value) in head + fields {
            text.raw(",")
            text.append(name)
            text.raw(":")
            text.append(value)
        }
        text.raw("}")
    }
}

extension RecordEvent {
    fileprivate func message(in run: RecordedRun) -> RecordValue? {
        guard let body = run.message(of: self)?.body else { return nil }
        return if case .fields = body { body } else { .fields([("value", body)]) }
    }
}

extension JSONText {
    /// Appends a time in microseconds, the format's unit.
    fileprivate func append(microseconds nanoseconds: UInt64) {
        append(Int(nanoseconds / 1000))
        let rest = String(nanoseconds % 1000)
        var digits = ".\(String(repeating: "0", count: 3 - rest.count))\(rest)"
        digits.withUTF8 { append(json: $0.baseAddress!, $0.count) }
    }
}
