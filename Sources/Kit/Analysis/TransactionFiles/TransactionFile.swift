import Linearizability
import Serializability

/// A history of Jepsen's or Maelstrom's list-append workload. An event's position serves as its timestamp.
package struct TransactionFile: JepsenEventReader {
    /// The transactions, named T1, T2 and so on in order of invocation.
    package private(set) var transactions: [RecordedTransaction] = []
    /// The line on which each transaction begins.
    package private(set) var lines: [Int] = []
    package private(set) var skipped: ParsedHistory.Skipped = ParsedHistory.Skipped()

    private let limits: HistoryLimits
    private var operations: OperationReader = OperationReader()
    /// For each process, the transaction that it has invoked and not completed.
    private var open: [Int: Int] = [:]
    private var eventCount: Int = 0
    private var times: JepsenTimes = JepsenTimes()
    /// The file's first event, if the file has only completions and no invocations. Elle accepts such histories too.
    private var firstUninvoked: JepsenEvent?

    package init(_ bytes: [UInt8], limits: HistoryLimits = HistoryLimits()) throws(HistoryFileError) {
        self.limits = limits
        try addTransactions(bytes, limits: limits)
    }

    package func verdict(at level: IsolationLevel, budget: Int) throws(HistoryFileError) -> IsolationVerdict {
        let byFile: IsolationVerdict = try verdict(of: transactions, at: level, budget: budget)
        guard level == .strictSerializable, firstUninvoked == nil, let positions = try times.positions() else {
            return byFile
        }
        var sorted: [RecordedTransaction] = transactions
        for index in sorted.indices {
            sorted[index].start = positions[sorted[index].start - 1]
            sorted[index].end = sorted[index].end.map { positions[$0 - 1] }
        }
        let byTime: IsolationVerdict = try verdict(of: sorted, at: level, budget: budget)
        if byFile.word == byTime.word { return byFile }
        return .undecided(advice: JepsenTimes.remark(byFile: byFile.word, byTime: byTime.word))
    }

    private func verdict(
        of transactions: [RecordedTransaction], at level: IsolationLevel, budget: Int
    ) throws(HistoryFileError) -> IsolationVerdict {
        do {
            if let anomaly = try findAnomaly(in: transactions, at: level, budget: budget) { return .violated(anomaly) }
        } catch {
            guard case .repeatedAppend(let key, let value, let first, let second) = error else { return .outOfBudget }
            throw HistoryFileError(
                line: lines[second],
                reason: "\(quoted(value)) is appended to key \(quoted(key)) here and on line \(lines[first]); append "
                    + "each value to a key only once, so that reads show who wrote it.")
        }
        guard transactions.contains(where: { $0.outcome == .committed }) else { return .nothingCommitted }
        if level == .strictSerializable, let firstUninvoked {
            throw firstUninvoked.error(
                "there are no invocations, so real time cannot be checked; add them, or use --isolation serializable.")
        }
        return .satisfied
    }

    package func warnings(at level: IsolationLevel) -> [String] {
        if firstUninvoked != nil { return ["There are no invocations, so each event was read as a whole transaction."] }
        return level == .strictSerializable ? times.warning.map { [$0] } ?? [] : []
    }

    package mutating func skipLine() { skipped.lines += 1 }

    package mutating func add(_ event: JepsenEvent?) throws(HistoryFileError) {
        // Some converters give the nemesis a numeric ID. Recognize its events as :info with no matching invocation.
        guard let event,
            event.kind != .info || open[event.process] != nil || event.function.name == "txn"
                || OperationReader.isTransaction(event.value)
        else {
            skipped.nemesisOperations += 1
            return
        }
        eventCount += 1
        times.add(event)
        if event.kind == .invoke {
            if let firstUninvoked { throw Self.notInvoked(firstUninvoked) }
            if let other = open.updateValue(transactions.count, forKey: event.process) {
                throw event.error(
                    "\(Self.process(of: event)) invokes a transaction while the one on line \(lines[other]) is still "
                        + "open; complete that one with ok, fail or info.")
            }
            try begin(event, at: eventCount)
        } else if let index = open.removeValue(forKey: event.process) {
            try complete(index, with: event)
        } else {
            if transactions.isEmpty { firstUninvoked = event }
            guard firstUninvoked != nil else { throw Self.notInvoked(event) }
            try begin(event, at: 0)
            try complete(transactions.count - 1, with: event)
        }
    }

    private mutating func begin(_ event: JepsenEvent, at start: Int) throws(HistoryFileError) {
        guard transactions.count < limits.operations else {
            throw event.error("there are more transactions than the limit of \(limits.operations); record fewer.")
        }
        lines.append(event.line)
        transactions.append(
            RecordedTransaction(
                name: "T\(transactions.count + 1)", client: Self.client(of: event, since: event.line),
                operations: try operations.read(event), outcome: .unknown, start: start, end: nil))
    }

    private mutating func complete(_ index: Int, with event: JepsenEvent) throws(HistoryFileError) {
        let invoked = transactions[index].operations
        func mismatch() -> HistoryFileError {
            event.error(
                "\(Self.process(of: event)) completes \(quoted(event.value.edn)), but invoked other operations on line "
                    + "\(lines[index]); make the two agree.")
        }
        if event.kind == .ok {
            let completed = try operations.read(event)
            guard completed.elementsEqual(invoked, by: { $0.request == $1.request }) else { throw mismatch() }
            transactions[index].operations = completed
            transactions[index].outcome = .committed
            transactions[index].end = eventCount
        } else {
            // After :fail or :info, the value may be an error, or just a prefix of the invoked operations.
            if OperationReader.isTransaction(event.value) {
                let completed = try operations.read(event)
                guard invoked.starts(with: completed, by: { $0.request == $1.request }) else { throw mismatch() }
            }
            if event.kind == .fail { transactions[index].outcome = .aborted }
        }
        transactions[index].client = Self.client(of: event, since: lines[index])
    }

    private static func client(of event: JepsenEvent, since line: Int) -> String {
        let lines = line == event.line ? "line \(line)" : "lines \(line) and \(event.line)"
        return event.process == JepsenEvent.unnamedProcess ? lines : "process \(event.process), \(lines)"
    }

    private static func process(of event: JepsenEvent) -> String {
        event.process == JepsenEvent.unnamedProcess ? "a process without a number" : "process \(event.process)"
    }

    private static func notInvoked(_ event: JepsenEvent) -> HistoryFileError {
        event.error(
            "\(process(of: event)) completes a transaction that it has not invoked; check the whole history, not an "
                + "excerpt.")
    }
}

extension RecordedTransaction.Operation {
    /// The operation without its result.
    fileprivate var request: Self { if case .read(let key, _) = self { .read(key: key, list: []) } else { self } }
}
