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
        }
    }

    private func registers() throws(HistoryFileError) -> ParsedHistory.Content {
        var (keys, values) = (Numbering<ByteString>(), Numbering<ByteString>())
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
            case .write: (request, output) = (.write(number(operation.argument)), operation.result.map { _ in .done })
            default:
                if options.nilReads == .unknown, operation.result?.isNull == true { continue }
                (request, output) = (.read, operation.result.map { .value(number($0)) })
            }
            let key = operation.key.map { keys.number(of: ByteString($0.edn)) }
            history.append(operation.entry(RegisterMap.Input(key: key, request: request), output))
        }
        return .registers(history, RegisterMap(keys: keys.values.map(\.text), values: values.values.map(\.text)))
    }

    private static func keyValue(
        _ operation: FileOperation
    ) throws(HistoryFileError) -> ClientOperation<KeyValueModel.Input, KeyValueModel.Output> {
        func text(_ datum: Datum, _ role: String) throws(HistoryFileError) -> String {
            guard let text = datum.scalarText else {
                throw operation.error(
                    "the \(role) of this \(operation.function) is \(quoted(datum.edn)); use a string or a number.")
            }
            return text
        }
        let key = try operation.key?.isNull == false ? text(operation.key!, "key") : ""
        guard operation.function.isRead else {
            let value = try text(operation.argument, "value")
            return operation.entry(
                operation.function == .put ? .put(key: key, value: value) : .append(key: key, value: value),
                operation.result.map { _ in .done })
        }
        guard let result = operation.result else { return operation.entry(.get(key: key), nil) }
        return operation.entry(.get(key: key), .value(result.isNull ? "" : try text(result, "result")))
    }
}

extension FileOperation {
    fileprivate func entry<Input, Output>(_ input: Input, _ output: Output?) -> ClientOperation<Input, Output> {
        ClientOperation(client: client, input: input, output: output, call: call, end: end)
    }
}
