import JSONSyntax

extension FileOperations {
    /// Detects a file's format and reads the file.
    init(reading content: [UInt8], _ options: ReadingOptions) throws(HistoryFileError) {
        if let reason = options.limits.objection(toFileOf: content.count) {
            throw HistoryFileError(line: 1, reason: reason)
        }
        let bytes = try normalizedText(content)
        let scanner = HistoryScanner(bytes, limits: options.limits)
        switch Notation(bytes) {
        case .json: self = try Self.json(scanner, options)
        case .edn:
            var parser = EDNParser(scanner)
            var history = JepsenHistory(options)
            try parser.forEachRecord { record throws(HistoryFileError) in try history.add(try JepsenEvent(record)) }
            self = try history.finish()
        case .text:
            var history = JepsenHistory(options)
            guard try history.addLog(withoutColors(bytes), limits: options.limits) else {
                throw Self.notAHistory(bytes)
            }
            self = try history.finish()
        }
        if let model, model != .compareAndSetRegister, !options.initialValue.isNull || options.nilReads != .value {
            let registers = model == .versionedRegister ? "registers without versions" : "registers"
            warnings.append("--initial and --nil-reads apply only to \(registers), and were ignored.")
        }
        if model == .lock, let named = operations.first(where: { !$0.argument.isNull }) {
            warnings.append(
                "The values of acquire and release, as on line \(named.line), were ignored. If they name the locks, "
                    + "put them in the field 'key'.")
        }
    }

    private enum JSONFormat { case operations, events, log }

    private static func json(_ scanner: HistoryScanner, _ options: ReadingOptions) throws(HistoryFileError) -> Self {
        var parser = JSONParser(scanner)
        var operations = OperationLines(options)
        var history = JepsenHistory(options)
        var format: JSONFormat?
        try parser.forEachRecord { record throws(HistoryFileError) in
            switch format ?? Self.format(of: record) {
            case .operations:
                format = .operations
                try operations.add(record)
            case .events:
                format = .events
                try history.add(try JepsenEvent(record))
            case .log:
                format = .log
                try history.addLogEntry(record)
            }
        }
        let file = try format == .operations ? operations.finish() : history.finish()
        if format == .log, file.model == nil, file.skipped.nemesisOperations == 0 { throw notAHistory(line: 1) }
        return file
    }

    private static func format(of record: Record) -> JSONFormat {
        if record.has("call") { return .operations }
        if record.has("logger_name") { return .log }
        return record.has("f") || record.has("process") ? .events : .operations
    }

    static func notAHistory(_ bytes: [UInt8]) -> HistoryFileError {
        notAHistory(line: bytes.prefix(while: \.isSpace).count { $0 == .ascii("\n") } + 1)
    }

    static func notAHistory(line: Int) -> HistoryFileError {
        HistoryFileError(
            line: line,
            reason: "this is not a history: it neither begins with an EDN map or a JSON object, nor has a line such as "
                + "'0 :invoke :read nil'. Pass an uncompressed history.edn, history.txt, jepsen.log or JSON file.")
    }
}
