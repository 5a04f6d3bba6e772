/// An operation as a file gives it, before its values are interpreted for a model.
struct FileOperation {
    /// The kind of request.
    enum Function: String, CustomStringConvertible {
        case read, write, cas, get, put, append, acquire, release
        case versionedGet = "versioned-get"
        case versionedPut = "versioned-put"

        var description: String { rawValue }

        var model: FileModel {
            switch self {
            case .read, .write, .cas: .compareAndSetRegister
            case .get, .put, .append: .keyValue
            case .versionedGet, .versionedPut: .versionedRegister
            case .acquire, .release: .lock
            }
        }

        var isRead: Bool { self == .read || self == .get || self == .versionedGet }

        /// - Throws: `HistoryFileError` if no model has such an operation.
        init(_ datum: Datum, line: Int) throws(HistoryFileError) {
            guard let function = datum.name.flatMap(Self.init(rawValue:)) else {
                throw HistoryFileError(
                    line: line,
                    reason: "\(quoted(datum.name ?? datum.edn)) is not an operation that can be checked; use read, "
                        + "write and cas for registers, get, put and append for a key/value store, versioned-get and "
                        + "versioned-put for versioned registers, or acquire and release for locks. For transactions, "
                        + "pass --isolation.")
            }
            self = function
        }
    }

    /// The line of the invocation.
    let line: Int
    var client: Int
    let function: Function
    var key: Datum?
    /// The written value: `[old new]` for a compare-and-set, and `[value version]` for a versioned put.
    var argument: Datum
    /// The value read, whether a compare-and-set matched, or the outcome of a versioned put. It is true for any other
    /// update, and nil if the operation never returned.
    var result: Datum?
    var call: Int
    var end: Int?

    func error(_ reason: String) -> HistoryFileError { HistoryFileError(line: line, reason: reason) }
}

/// The operations of a file, with their model, their time unit and the reader's warnings.
struct FileOperations {
    private(set) var model: FileModel?
    var operations: [FileOperation] = []
    /// If the events' times contradict their order, each operation's call and end in the order of those times.
    var intervalsByTime: [(call: Int, end: Int?)] = []
    /// The first operation that begins as its client's last one ends. `intervalsByTime` then separates all such pairs.
    var tiedLine: Int?
    var times: TimeUnit = .plain
    var skipped: ParsedHistory.Skipped = ParsedHistory.Skipped()
    var warnings: [String] = []
    let options: ReadingOptions

    init(_ options: ReadingOptions) { self.options = options }

    /// - Throws: `HistoryFileError` if the operation belongs to another model, or exceeds the limit on operations.
    mutating func append(_ operation: FileOperation) throws(HistoryFileError) {
        let found = operation.function.model
        if let model, model != found {
            throw operation.error(
                "'\(operation.function)' is an operation of \(found.rawValue), but the earlier ones are of "
                    + "\(model.rawValue); put each model in a file of its own.")
        }
        if let wanted = options.model, wanted != found {
            throw operation.error(
                "this is a history of \(found.rawValue), not of \(wanted.rawValue); leave out --model.")
        }
        guard operations.count < options.limits.operations else {
            throw operation.error(
                "there are more operations than the limit of \(options.limits.operations); split the history by key.")
        }
        model = found
        operations.append(operation)
    }
}
