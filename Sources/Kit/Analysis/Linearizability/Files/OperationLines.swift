/// Reads JSON objects, each of which is a whole operation with its own times.
struct OperationLines {
    private var file: FileOperations
    /// The exact times of each operation that has a fractional time, by index.
    private var fractions: [Int: (call: DecimalNumber, end: DecimalNumber?)] = [:]
    /// The names of the first few unrecognized fields.
    private var ignored: [String] = []

    init(_ options: ReadingOptions) { file = FileOperations(options) }

    mutating func add(_ record: Record) throws(HistoryFileError) {
        guard case .integer(let client) = try record.required("client") else {
            throw record.error("'client' must be an integer of at most 64 bits; number the clients.")
        }
        let function = try FileOperation.Function(try record.required("op"), line: record.line)
        let call = try record.required("call")
        let end = try record.field("end") ?? .null
        // Without this check, locks that are told apart by "name" would be read as one.
        if function.model == .lock, record.has("name"), !record.has("key") {
            throw record.error("locks are distinguished by 'key'; rename 'name' to 'key'.")
        }
        let key = try function.model == .keyValue ? record.required("key") : record.field("key")
        let argument: Datum =
            switch function {
            case .read, .get, .versionedGet, .acquire, .release: .null
            case .write, .put, .append: try record.required("value")
            case .cas: .sequence([try record.required("old"), try record.required("new")])
            case .versionedPut: .sequence([try record.required("value"), try record.required("version")])
            }
        try noteIgnoredFields(of: record, function)
        if !end.isNull { try checkSuccess(of: record, function) }
        var operation = FileOperation(
            line: record.line, client: client, function: function, key: key?.isNull == false ? key : nil,
            argument: argument, result: try result(of: record, function, hasReturned: !end.isNull), call: 0)
        switch (call, end) {
        case (.integer(let call), .integer(let end)):
            operation.call = call
            operation.end = end
        case (.integer(let call), .null): operation.call = call
        default:
            fractions[file.operations.count] = (
                try time(call, "call", record), end.isNull ? nil : try time(end, "end", record)
            )
        }
        try file.append(operation)
    }

    /// A failure may mean that nothing happened, or that nobody knows. Either guess could give a wrong verdict.
    private func checkSuccess(of record: Record, _ function: FileOperation.Function) throws(HistoryFileError) {
        // The outcome of a versioned put is explicit.
        guard function != .versionedPut,
            let sign = record.signOfFailure(hasOutput: function.isRead || function == .cas || function.model == .lock)
        else { return }
        throw record.error(
            "\(quoted(sign.name)) is \(quoted(sign.value.edn)), but an operation with an 'end' counts as done; leave "
                + "the operation out if it had no effect, or remove its 'end' if it may have had one. If it did "
                + "succeed, remove \(quoted(sign.name)).")
    }

    private func result(
        of record: Record, _ function: FileOperation.Function, hasReturned: Bool
    ) throws(HistoryFileError) -> Datum? {
        guard hasReturned else {
            guard try record.field("output")?.isNull ?? true else {
                throw record.error("there is an 'output', but no 'end'; add the time at which the operation returned.")
            }
            return nil
        }
        if function.isRead || function == .versionedPut { return try record.required("output") }
        if function.model == .lock, let output = try record.field("output"), !["nil", "true"].contains(output.edn),
            output.name != "ok"
        {
            throw record.error(
                "this \(function) has the output \(quoted(output.edn)); leave out the operations that failed, and the "
                    + "'output' of the others.")
        }
        guard function == .cas else { return .bool(true) }
        guard case .bool(let hasMatched) = try record.required("output") else {
            throw record.error("the 'output' of cas says whether it matched; write true or false.")
        }
        return .bool(hasMatched)
    }

    private func time(_ datum: Datum, _ name: String, _ record: Record) throws(HistoryFileError) -> DecimalNumber {
        if case .integer(let time) = datum { return DecimalNumber(time) }
        if case .number(let text) = datum, let time = DecimalNumber(Array(text.utf8)[...]), Self.range.contains(time) {
            return time
        }
        throw record.error("'\(name)' is \(quoted(datum.edn)); write a number between -2^63 and 2^63, without quotes.")
    }

    private static let range: ClosedRange<DecimalNumber> = DecimalNumber(.min)...DecimalNumber(.max)

    /// Prefixes of the field names that other tools use for the return time.
    private static let endNames: [String] = ["end", "return", "finish", "complet", "stop"]

    private mutating func noteIgnoredFields(
        of record: Record, _ function: FileOperation.Function
    ) throws(HistoryFileError) {
        let hasEnd = record.has("end")
        for (key, value) in record.entries {
            let name = key.name ?? ""
            switch (name, function) {
            case ("client", _), ("op", _), ("call", _), ("end", _), ("key", _): continue
            case ("output", .read), ("output", .get), ("output", .cas), ("old", .cas), ("new", .cas): continue
            case ("value", .write), ("value", .put), ("value", .append): continue
            case ("value", .versionedPut), ("version", .versionedPut): continue
            case ("output", _) where function.model == .versionedRegister || function.model == .lock: continue
            default: break
            }
            // Ignoring a misnamed end would leave the operation open, which can hide a violation.
            if !hasEnd, value.isNumber, Self.endNames.contains(where: name.lowercased().hasPrefix) {
                throw record.error(
                    "there is \(quoted(name)), but no 'end'; rename it, or add \"end\":null if the operation never "
                        + "returned.")
            }
            if ignored.count < 10, !ignored.contains(name) { ignored.append(name) }
        }
    }

    /// - Throws: `HistoryFileError` if an operation ends before its call, or a client has two open at once.
    consuming func finish() throws(HistoryFileError) -> FileOperations {
        if !fractions.isEmpty { convertFractionalTimes() }
        let intervals = file.operations.map {
            ClientOperation<Void, Never>(client: $0.client, input: (), output: nil, call: $0.call, end: $0.end)
        }
        do {
            try validate(intervals)
        } catch {
            let operation = file.operations[error.place]
            throw operation.error(
                operation.end ?? .max < operation.call
                    ? "this operation ends before its call; correct 'call' or 'end'."
                    : "client \(operation.client) begins this operation while an earlier one of its own is open; "
                        + "give concurrent operations different clients.")
        }
        file.separateTies()
        if !ignored.isEmpty { file.warnings.append("Ignored fields: \(ignored.map(quoted).joined(separator: ", ")).") }
        return file
    }

    /// Converts all times to integers, preserving their order. They are scaled by a power of ten or, if that would
    /// overflow, replaced by their positions in sorted order.
    private mutating func convertFractionalTimes() {
        let exact = file.operations.enumerated().map { [fractions] index, operation in
            fractions[index] ?? (DecimalNumber(operation.call), operation.end.map { DecimalNumber($0) })
        }
        // Operation i has its call at 2i and its end at 2i + 1.
        let times = exact.flatMap { [$0.call, $0.end ?? $0.call] }
        let places = times.map(\.places).max() ?? 0
        var ticks = times.compactMap { $0.scaled(by: places) }
        if ticks.count == times.count, let size = DecimalNumber(1).scaled(by: places) {
            file.times = TimeUnit(size: size)
        } else {
            ticks = Array(repeating: 1, count: times.count)
            let order = times.indices.sorted { times[$0] < times[$1] }
            for (earlier, later) in zip(order, order.dropFirst()) {
                ticks[later] = ticks[earlier] + (times[earlier] == times[later] ? 0 : 1)
            }
            file.times = TimeUnit(prefix: "instant ")
            file.warnings.append("The times need more than 18 digits, so they are shown by rank. Their order is exact.")
        }
        for index in exact.indices {
            file.operations[index].call = ticks[2 * index]
            file.operations[index].end = exact[index].end.map { _ in ticks[2 * index + 1] }
        }
    }
}
