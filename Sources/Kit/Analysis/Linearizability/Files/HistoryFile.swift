import Foundation

/// The models that history files support.
public enum FileModel: String, CaseIterable, Sendable {
    /// `CompareAndSetRegister` or `RegisterMap`.
    case compareAndSetRegister = "cas-register"
    /// `KeyValueModel`.
    case keyValue = "key-value"
}

/// A history file for a key/value store or for one integer register. `ParsedHistory` is more general: it reads any
/// registers, takes options, and reports what it skipped.
public enum HistoryFile: Sendable {
    /// A history with no operations.
    case empty
    /// A history of one register. Its times are line numbers, unless the file has timestamps.
    case register([ClientOperation<CompareAndSetRegister.Input, CompareAndSetRegister.Output>], times: TimeUnit)
    /// A history of a key/value store.
    case keyValue([ClientOperation<KeyValueModel.Input, KeyValueModel.Output>], times: TimeUnit)

    /// - Parameters:
    ///   - data: the bytes of the file.
    ///   - model: the expected model, or nil to infer it from the contents.
    /// - Throws: `HistoryFileError` for the first line that is invalid or belongs to another model.
    public init(_ data: Data, model: FileModel? = nil) throws(HistoryFileError) {
        let file = try FileOperations(reading: Array(data), ReadingOptions(model: model))
        switch try file.publicContent() {
        case .empty: self = .empty
        case .keyValue(let history): self = .keyValue(history, times: file.times)
        case .registers(let history, let registers):
            let integers = registers.values.map { Int($0) }
            let narrowed = try history.indices.map { index throws(HistoryFileError) in
                guard let operation = Self.narrowed(history[index], integers) else {
                    throw file.operations[index].error(
                        "this is not an operation on one register of integers; read the file with ParsedHistory.")
                }
                return operation
            }
            self = .register(narrowed, times: file.times)
        }
    }

    /// The history's model, or nil if the history is empty.
    public var model: FileModel? {
        switch self {
        case .empty: nil
        case .register: .compareAndSetRegister
        case .keyValue: .keyValue
        }
    }

    /// - Parameters:
    ///   - operation: an operation of a `RegisterMap` whose initial value is nil.
    ///   - integers: the values of that map as integers, with nil for each value of another type.
    /// - Returns: nil if the operation has a key, or a value that `CompareAndSetRegister` cannot hold.
    private static func narrowed(
        _ operation: ClientOperation<RegisterMap.Input, RegisterMap.Output>, _ integers: [Int?]
    ) -> JepsenRegisterLog.Entry? {
        guard operation.input.key == nil else { return nil }
        var input = operation.input.request
        var output = operation.output
        switch input {
        case .read:
            guard case .value(let index?) = output else { break }
            guard index == 0 || integers[index] != nil else { return nil }
            output = .value(integers[index])
        case .write(let index):
            guard let value = integers[index] else { return nil }
            input = .write(value)
        case .compareAndSet(let old, let new):
            guard let old = integers[old], let new = integers[new] else { return nil }
            input = .compareAndSet(old: old, new: new)
        }
        return ClientOperation(
            client: operation.client, input: input, output: output, call: operation.call, end: operation.end)
    }
}
