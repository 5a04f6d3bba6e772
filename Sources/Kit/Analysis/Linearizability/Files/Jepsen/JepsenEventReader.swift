import JSONSyntax

/// Receives the events of a Jepsen history in order, whatever its format.
package protocol JepsenEventReader {
    /// - Parameter event: nil for an event of the nemesis.
    mutating func add(_ event: JepsenEvent?) throws(HistoryFileError)
    /// Counts a line of a log that holds no event.
    mutating func skipLine()
}

extension JepsenEventReader {
    /// Reads a file of transactions. As in Elle, its events need no `:process` or `:f`.
    package mutating func addTransactions(_ content: [UInt8], limits: HistoryLimits) throws(HistoryFileError) {
        let bytes = try normalizedText(content)
        let scanner = HistoryScanner(bytes, limits: limits)
        switch Notation(bytes) {
        case .edn:
            var parser = EDNParser(scanner)
            try parser.forEachRecord { record throws(HistoryFileError) in try add(JepsenEvent(record, isTerse: true)) }
        case .json:
            var parser = JSONParser(scanner)
            var isLog: Bool?
            var hasEvents = false
            try parser.forEachRecord { record throws(HistoryFileError) in
                isLog = isLog ?? record.has("logger_name")
                if isLog == true {
                    if try addLogEntry(record) { hasEvents = true }
                } else if record.has("call"), !record.has("type") {
                    throw record.error("transactions are not read from JSON lines; write them as Jepsen's events.")
                } else {
                    try add(JepsenEvent(record, isTerse: true))
                }
            }
            if isLog == true, !hasEvents { throw FileOperations.notAHistory(line: 1) }
        case .text:
            guard try addLog(withoutColors(bytes), limits: limits) else { throw FileOperations.notAHistory(bytes) }
        }
    }

    /// Reads `history.txt` or `jepsen.log`.
    /// - Returns: whether any line holds an event.
    mutating func addLog(_ bytes: [UInt8], limits: HistoryLimits) throws(HistoryFileError) -> Bool {
        var number = 0
        var start = 0
        let lines = AnyIterator<HistoryScanner> {
            while start < bytes.count {
                let range = start..<(bytes[start...].firstIndex(of: .ascii("\n")) ?? bytes.count)
                start = range.upperBound + 1
                number = number + 1
                if bytes[range].allSatisfy(\.isSpace) { continue }
                return HistoryScanner(bytes, range: range, line: number, limits: limits)
            }
            return nil
        }
        // In `jepsen.log`, accept only lines with a logger's name: the final analysis repeats operations without one.
        let isLog = lines.contains { JepsenLogLine($0)?.isLogged == true }
        start = 0
        number = 0
        var hasEvents = false
        for scanner in lines {
            if let line = JepsenLogLine(scanner), line.isLogged == isLog {
                hasEvents = true
                try add(try line.event())
            } else {
                skipLine()
            }
        }
        return hasEvents
    }

    /// Reads one entry of a `jepsen.log` that was written with `--logging-json`.
    /// - Returns: whether it holds an event.
    @discardableResult
    mutating func addLogEntry(_ record: Record) throws(HistoryFileError) -> Bool {
        guard let logger = try record.field("logger_name")?.name, JepsenLogLine.loggers.contains(logger),
            case .string(let message) = try record.required("message"),
            let line = JepsenLogLine(HistoryScanner(Array(message.utf8), line: record.line))
        else {
            skipLine()
            return false
        }
        try add(try line.event())
        return true
    }
}
