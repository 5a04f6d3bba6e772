/// An operation as a file gives it, before its values are interpreted for a model.
struct FileOperation {
    /// What is asked.
    enum Function: String {
        case read, write, cas, get, put, append

        var model: FileModel {
            switch self {
            case .read, .write, .cas: .compareAndSetRegister
            case .get, .put, .append: .keyValue
            }
        }

        var isRead: Bool { self == .read || self == .get }

        /// - Throws: `HistoryFileError` if no model has such an operation.
        init(_ datum: Datum, line: Int) throws(HistoryFileError) {
            guard let function = datum.name.flatMap(Self.init(rawValue:)) else {
                throw HistoryFileError(
                    line: line,
                    reason: "\(quoted(datum.name ?? datum.edn)) is not an operation that can be checked; use read, "
                        + "write and cas for registers, or get, put and append for a key/value store.")
            }
            self = function
        }
    }

    /// The line of the invocation.
    let line: Int
    var client: Int
    let function: Function
    var key: Datum?
    /// What is written; `[old new]` for a compare-and-set.
    var argument: Datum
    /// What a read found, or whether a compare-and-set matched; nil if the operation never returned.
    var result: Datum?
    var call: Int
    var end: Int?

    func error(_ reason: String) -> HistoryFileError { HistoryFileError(line: line, reason: reason) }
}

/// The operations of a file, and what its reader learned besides.
struct FileOperations {
    private(set) var model: FileModel?
    var operations: [FileOperation] = []
    var times: TimeUnit = .plain
    var skipped: ParsedHistory.Skipped = ParsedHistory.Skipped()
    var warnings: [String] = []
    let options: ReadingOptions

    init(_ options: ReadingOptions) { self.options = options }

    /// - Throws: `HistoryFileError` if the operation belongs to another model, or is one too many.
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
