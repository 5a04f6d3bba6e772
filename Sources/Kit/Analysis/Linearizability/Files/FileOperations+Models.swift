extension FileOperations {
    /// The operations as a history of their model.
    func content() throws(HistoryFileError) -> ParsedHistory.Content {
        if let keyed = operations.first(where: { $0.key != nil }),
            let plain = operations.first(where: { $0.key == nil })
        {
            throw plain.error("this operation has no key, but the one on line \(keyed.line) has; add its key.")
        }
        switch model {
        case nil: return .empty
        case .compareAndSetRegister: return try registers()
        case .keyValue: return .keyValue(try operations.map(Self.keyValue))
        case .versionedRegister: return .versionedRegisters(try operations.map(Self.versioned))
        case .lock: return .locks(try operations.map(Self.lock))
        }
    }

    private func registers() throws(HistoryFileError) -> ParsedHistory.Content {
        var keys = Numbering<ByteString>()
        var values = Numbering<ByteString>()
        func number(_ value: Datum) -> Int { values.number(of: ByteString(value.edn)) }
        _ = number(options.initialValue)
        var history: [ClientOperation<RegisterMap.Input, RegisterMap.Output>] = []
        history.reserveCapacity(operations.count)
        for operation in operations {
            let request: CompareAndSetRegister.Input
            let output: RegisterMap.Output?
            switch operation.function {
            case .cas:
                guard let (old, new) = operation.argument.pair else {
                    throw operation.error("cas has the value \(quoted(operation.argument.edn)); write [old new].")
                }
                request = .compareAndSet(old: number(old), new: number(new))
                output = if case .bool(let hasMatched) = operation.result { .matched(hasMatched) } else { nil }
            case .write:
                request = .write(number(operation.argument))
                output = operation.result.map { _ in .done }
            default:
                if options.nilReads == .unknown, operation.result?.isNull == true { continue }
                request = .read
                output = operation.result.map { .value(number($0)) }
            }
            let key = operation.key.map { keys.number(of: ByteString($0.edn)) }
            history.append(operation.entry(RegisterMap.Input(key: key, request: request), output))
        }
        return .registers(history, RegisterMap(keys: keys.values.map(\.text), values: values.values.map(\.text)))
    }

    private static func keyValue(
        _ operation: FileOperation
    ) throws(HistoryFileError) -> ClientOperation<KeyValueModel.Input, KeyValueModel.Output> {
        let key = try operation.keyText()
        guard operation.function.isRead else {
            let value = try operation.text(operation.argument, "value")
            return operation.entry(
                operation.function == .put ? .put(key: key, value: value) : .append(key: key, value: value),
                operation.result.map { _ in .done })
        }
        guard let result = operation.result else { return operation.entry(.get(key: key), nil) }
        return operation.entry(.get(key: key), .value(result.isNull ? "" : try operation.text(result, "result")))
    }

    private static func versioned(_ operation: FileOperation) throws(HistoryFileError) -> VersionedRegisterModel.Entry {
        let key = try operation.keyText()
        if operation.function.isRead {
            guard let result = operation.result else { return operation.entry(.get(key: key), nil) }
            if result.isNull { return operation.entry(.get(key: key), .noKey) }
            let (value, version) = try operation.valueAndVersion(result)
            return operation.entry(.get(key: key), .value(value, version: version))
        }
        let (value, version) = try operation.valueAndVersion(operation.argument)
        let input = VersionedRegisterModel.Input.put(key: key, value: value, version: version)
        guard let result = operation.result else { return operation.entry(input, nil) }
        if case .bool(true) = result { return operation.entry(input, .done) }
        guard let output = outcomesOfPut[result.name ?? ""] else {
            throw operation.error(
                "the 'output' of versioned-put is \(quoted(result.edn)); write ok, no-key, wrong-version or maybe.")
        }
        return operation.entry(input, output)
    }

    private static let outcomesOfPut: [String: VersionedRegisterModel.Output] = [
        "ok": .done, "no-key": .noKey, "wrong-version": .wrongVersion, "maybe": .maybe,
    ]

    private static func lock(
        _ operation: FileOperation
    ) throws(HistoryFileError) -> ClientOperation<LockModel.Input, LockModel.Output> {
        let name = try operation.keyText()
        return operation.entry(
            operation.function == .acquire ? .acquire(name: name) : .release(name: name),
            operation.result.map { _ in .done })
    }
}

extension FileOperation {
    fileprivate func text(_ datum: Datum, _ role: String) throws(HistoryFileError) -> String {
        guard let text = datum.scalarText else {
            throw error("the \(role) of this \(function) is \(quoted(datum.edn)); use a string or a number.")
        }
        return text
    }

    /// Empty if the history has no keys.
    fileprivate func keyText() throws(HistoryFileError) -> String {
        guard let key, !key.isNull else { return "" }
        return try text(key, "key")
    }

    fileprivate func valueAndVersion(_ datum: Datum) throws(HistoryFileError) -> (value: String, version: Int) {
        guard let (value, version) = datum.pair else {
            throw error("this \(function) has \(quoted(datum.edn)); write a pair of the value and its version.")
        }
        guard case .integer(let number) = version, number >= 0 else {
            throw error("the version of this \(function) is \(quoted(version.edn)); write an integer of at least 0.")
        }
        return (try text(value, "value"), number)
    }

    fileprivate func entry<Input, Output>(_ input: Input, _ output: Output?) -> ClientOperation<Input, Output> {
        ClientOperation(client: client, input: input, output: output, call: call, end: end)
    }
}
