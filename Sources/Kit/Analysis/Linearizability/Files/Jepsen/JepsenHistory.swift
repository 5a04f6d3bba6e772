/// Pairs the invocations of a Jepsen history with their completions. An event's position serves as its timestamp.
struct JepsenHistory: JepsenEventReader {
    private struct ProcessState {
        /// The index of the process's pending operation.
        var open: Int?
        /// The sequence number of the process's latest crash (an `:info` completion), counted over all processes.
        var crash: Int?
    }

    private var file: FileOperations
    private var processes: [Int: ProcessState] = [:]
    /// For each operation, whether it failed, and the value of its process's `crash` field at the invocation.
    private var outcomes: [(hasFailed: Bool, crash: Int?)] = []
    private var crashes: Int = 0
    /// The line of each event.
    private var lines: [Int] = []
    private var times: JepsenTimes = JepsenTimes()

    init(_ options: ReadingOptions) { file = FileOperations(options) }

    /// - Parameter event: nil for an event of the nemesis.
    mutating func add(_ event: JepsenEvent?) throws(HistoryFileError) {
        var process = event.flatMap { processes[$0.process] } ?? ProcessState()
        // Some converters give the nemesis a numeric ID. Recognize its events as :info with no matching invocation.
        guard let event,
            event.kind != .info || process.open != nil
                || event.function.name.flatMap(FileOperation.Function.init) != nil
        else {
            file.skipped.nemesisOperations += 1
            return
        }
        let function = try FileOperation.Function(event.function, line: event.line)
        lines.append(event.line)
        times.add(event)
        if event.kind == .invoke {
            try invoke(function, event, &process)
        } else {
            try complete(function, event, &process)
        }
        processes[event.process] = process
    }

    mutating func skipLine() { file.skipped.lines += 1 }

    private mutating func invoke(
        _ function: FileOperation.Function, _ event: JepsenEvent, _ process: inout ProcessState
    ) throws(HistoryFileError) {
        if let open = process.open {
            throw event.error(
                "process \(event.process) invokes an operation while the one on line \(file.operations[open].line) is "
                    + "still open; complete that one with ok, fail or info.")
        }
        process.open = file.operations.count
        try file.append(
            FileOperation(
                line: event.line, client: event.process, function: function, key: event.key, argument: event.value,
                call: lines.count))
        outcomes.append((false, process.crash))
    }

    private mutating func complete(
        _ function: FileOperation.Function, _ event: JepsenEvent, _ process: inout ProcessState
    ) throws(HistoryFileError) {
        guard let open = process.open.take() else {
            throw event.error(
                "process \(event.process) completes an operation that it has not invoked; "
                    + "check the whole history, not an excerpt.")
        }
        let invocation = file.operations[open]
        func mismatch(_ found: String, _ invoked: String) -> HistoryFileError {
            event.error(
                "process \(event.process) completes \(found), but invoked \(invoked) on line \(invocation.line); "
                    + "make the two agree.")
        }
        guard function == invocation.function else { throw mismatch("\(function)", "\(invocation.function)") }
        if let key = event.key, let invoked = invocation.key, !key.isSame(as: invoked) {
            throw mismatch("key \(quoted(key.edn))", "key \(quoted(invoked.edn))")
        }
        file.operations[open].key = invocation.key ?? event.key
        switch event.kind {
        case .ok:
            // Reject a completion whose value differs from the invocation's: Knossos and Porcupine disagree on which of
            // the two to trust.
            if [.write, .cas, .versionedPut].contains(function), !event.value.isNull,
                !event.value.isSame(as: invocation.argument)
            {
                throw mismatch(
                    "\(function) \(quoted(event.value.edn))", "\(function) \(quoted(invocation.argument.edn))")
            }
            file.operations[open].result = function.isRead ? event.value : .bool(true)
            file.operations[open].end = lines.count
        case .fail: outcomes[open].hasFailed = true
        case .info:
            process.crash = crashes
            crashes += 1
        case .invoke: break
        }
    }

    /// The operations that took effect or may have.
    consuming func finish() throws(HistoryFileError) -> FileOperations {
        if let warning = times.warning { file.warnings.append(warning) }
        let positions: [Int]? = try times.positions()
        try separateKeys(&file.operations, as: file.options.keys)
        // An operation of unknown outcome stays open for ever, so its process continues as a client with a new number.
        let newNumbers = Array((0...).lazy.filter { [processes] in processes[$0] == nil }.prefix(crashes))
        // Line numbers are the most readable timestamps, but a whole history may be on one line.
        let hasOwnLines = zip(lines, lines.dropFirst()).allSatisfy { $0 < $1 }
        file.times = hasOwnLines ? .lines : TimeUnit(prefix: "event ")
        var kept = 0
        for (index, outcome) in outcomes.enumerated() where !outcome.hasFailed {
            var operation = file.operations[index]
            if let crash = outcome.crash { operation.client = newNumbers[crash] }
            if let positions {
                file.intervalsByTime.append((positions[operation.call - 1], operation.end.map { positions[$0 - 1] }))
            }
            if hasOwnLines {
                operation.call = operation.line
                operation.end = operation.end.map { lines[$0 - 1] }
            }
            file.operations[kept] = operation
            kept += 1
        }
        file.operations.removeLast(file.operations.count - kept)
        return file
    }
}
