/// The models that history files support.
public enum FileModel: String, CaseIterable, Sendable {
    /// `RegisterMap`.
    case compareAndSetRegister = "cas-register"
    /// `KeyValueModel`.
    case keyValue = "key-value"
    /// `VersionedRegisterModel`.
    case versionedRegister = "versioned-register"
    /// `LockModel`.
    case lock
}

/// A history that was read from a file of any supported format: Jepsen's and Maelstrom's histories and logs in EDN,
/// JSON or text, or one JSON object for each operation. The content shows which one it is.
///
/// ```swift
/// let parsed = try ParsedHistory(bytes)
/// if case .registers(let history, let model) = parsed.content { print(try check(history, model)) }
/// ```
public struct ParsedHistory: Sendable {
    /// The operations, by model.
    public enum Content: Sendable {
        /// A history with no operations.
        case empty
        /// A history of one register, or of one for each key.
        case registers([ClientOperation<RegisterMap.Input, RegisterMap.Output>], RegisterMap)
        /// A history of a key/value store.
        case keyValue([ClientOperation<KeyValueModel.Input, KeyValueModel.Output>])
        /// A history of registers with versions.
        case versionedRegisters([ClientOperation<VersionedRegisterModel.Input, VersionedRegisterModel.Output>])
        /// A history of locks.
        case locks([ClientOperation<LockModel.Input, LockModel.Output>])
    }

    /// Counts of the entries in a file that are not client operations.
    public struct Skipped: Sendable, Equatable, Encodable {
        /// Events of the nemesis, Jepsen's process that injects faults.
        public package(set) var nemesisOperations: Int = 0
        /// Lines of a log that are neither events nor blank.
        public package(set) var lines: Int = 0

        package init() {}
    }

    /// The operations that took effect or may have.
    public let content: Content
    /// The same in the order of the events' times, if those contradict the order of the file. For JSON lines, the
    /// same with each client's operations in order, if some of them share an instant.
    public let contentByTime: Content?
    /// The first line with such an operation.
    package let tiedLine: Int?
    /// The history's model, or nil if the history is empty.
    public let model: FileModel?
    /// The unit of the operations' times.
    package let times: TimeUnit
    /// Counts of the skipped entries.
    public let skipped: Skipped
    /// Warnings about how the file was interpreted, one sentence each.
    public let warnings: [String]

    /// - Parameters:
    ///   - bytes: the content of the file.
    ///   - options: settings that cannot be inferred from the file.
    /// - Throws: `HistoryFileError` with the line that is malformed, ambiguous or beyond a limit.
    public init(_ bytes: [UInt8], options: ReadingOptions = ReadingOptions()) throws(HistoryFileError) {
        var file = try FileOperations(reading: bytes, options)
        content = try file.content()
        for (index, interval) in file.intervalsByTime.enumerated() {
            file.operations[index].call = interval.call
            file.operations[index].end = interval.end
            // A client's operations on different keys may now overlap, which the checker accepts only of two clients.
            if file.tiedLine != nil { file.operations[index].client = index }
        }
        contentByTime = file.intervalsByTime.isEmpty ? nil : try file.content()
        tiedLine = file.tiedLine
        model = file.model
        times = file.times
        skipped = file.skipped
        warnings = file.warnings
    }
}

extension ParsedHistory.Content {
    /// Checks the operations against their model.
    package func verdict(budget: Int) throws -> Verdict {
        switch self {
        case .empty: .linearizable([:])
        case .registers(let history, let model): try check(history, model, budget: budget)
        case .keyValue(let history): try check(history, KeyValueModel(), budget: budget)
        case .versionedRegisters(let history): try check(history, VersionedRegisterModel(), budget: budget)
        case .locks(let history): try check(history, LockModel(), budget: budget)
        }
    }
}
