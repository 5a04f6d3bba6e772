/// Every model that a file can hold. `FileModel` cannot grow, because released programs switch over its cases.
package enum HistoryModel: String, CaseIterable, Sendable {
    case compareAndSetRegister = "cas-register"
    case keyValue = "key-value"
    case versionedRegister = "versioned-register"
    case lock
}

/// A history of any model, as `labs check` reads it. `ParsedHistory` is its public form.
package struct AnyHistory: Sendable {
    package enum Content: Sendable {
        case empty
        case registers([ClientOperation<RegisterMap.Input, RegisterMap.Output>], RegisterMap)
        case keyValue([ClientOperation<KeyValueModel.Input, KeyValueModel.Output>])
        case versionedRegisters([ClientOperation<VersionedRegisterModel.Input, VersionedRegisterModel.Output>])
        case locks([ClientOperation<LockModel.Input, LockModel.Output>])
    }

    package let content: Content
    /// Nil if the history is empty.
    package let model: HistoryModel?
    package let times: TimeUnit
    package let skipped: ParsedHistory.Skipped
    package let warnings: [String]

    package init(_ bytes: [UInt8], options: ReadingOptions) throws(HistoryFileError) {
        let file = try FileOperations(reading: bytes, options)
        content = try file.content()
        model = file.model
        times = file.times
        skipped = file.skipped
        warnings = file.warnings
    }
}

extension FileOperations {
    /// The operations, if they belong to a `FileModel`.
    func publicContent() throws(HistoryFileError) -> ParsedHistory.Content {
        switch try content() {
        case .empty: return .empty
        case .registers(let history, let registers): return .registers(history, registers)
        case .keyValue(let history): return .keyValue(history)
        case .versionedRegisters, .locks:
            throw HistoryFileError(
                line: operations.first?.line ?? 1,
                reason: "this is a history of locks or versioned registers; check the file with labs check.")
        }
    }
}
