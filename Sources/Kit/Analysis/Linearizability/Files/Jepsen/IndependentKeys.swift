/// Splits each value into a key and a value, if the history uses Jepsen's `[key value]` tuples.
/// - Parameters:
///   - operations: the history; operations with a key of their own are left as they are.
///   - choice: the meaning of `[a b]`; nil to infer it from the operations.
/// - Throws: `HistoryFileError` if the operations are ambiguous or contradict the choice.
func separateKeys(_ operations: inout [FileOperation], as choice: ReadingOptions.Keys?) throws(HistoryFileError) {
    let keys = if let choice { choice } else { try inferKeys(operations) }
    guard keys == .independent else { return }
    for index in operations.indices where operations[index].key == nil { try operations[index].separateKey() }
}

private func inferKeys(_ operations: [FileOperation]) throws(HistoryFileError) -> ReadingOptions.Keys {
    let candidates = operations.lazy.filter { $0.key == nil }
    let remedy = "pass --keys independent if values are [key value], or --keys single if they are not."
    switch (candidates.first(where: \.needsTuples), candidates.first(where: \.rulesOutTuples)) {
    case (let keyed?, let plain?):
        throw HistoryFileError(
            line: max(keyed.line, plain.line),
            reason: "the operation on line \(keyed.line) has a [key value] tuple, but the one on line \(plain.line) "
                + "does not; \(remedy)")
    case (.some, nil): return .independent
    case (nil, .some): return .single
    case (nil, nil):
        for operation in candidates {
            guard let pair = [operation.argument, operation.result ?? .null].first(where: { $0.pair != nil }) else {
                continue
            }
            throw operation.error("\(quoted(pair.edn)) is ambiguous: it may be a key and a value; \(remedy)")
        }
        return .single
    }
}

extension FileOperation {
    /// Converts a flat argument `[key a b]` of a compare-and-set or a versioned put to `[key [a b]]`. Nil for any other
    /// argument.
    private var flatTuple: (key: Datum, value: Datum)? {
        guard function == .cas || function == .versionedPut, case .sequence(let items) = argument, items.count == 3
        else { return nil }
        return (items[0], .sequence([items[1], items[2]]))
    }

    /// Whether the operation makes sense only as `[key value]`.
    fileprivate var needsTuples: Bool {
        guard let (first, second) = argument.pair else { return flatTuple != nil }
        switch function {
        case .read, .versionedGet, .acquire, .release: return second.isNull
        case .cas, .versionedPut: return first.pair == nil && second.pair != nil
        case .write: return false
        // The values of a key/value store are never vectors.
        case .get, .put, .append: return true
        }
    }

    /// Whether the operation cannot be `[key value]`.
    fileprivate var rulesOutTuples: Bool {
        switch function {
        case .read, .get: [argument, result ?? .null].contains { !$0.isNull && $0.pair == nil }
        case .versionedGet: argument.isNull && result?.pair?.second.isNumber == true
        case .cas, .versionedPut: argument.pair?.second.pair == nil && flatTuple == nil
        case .write, .put, .append, .acquire, .release: argument.pair == nil
        }
    }

    fileprivate mutating func separateKey() throws(HistoryFileError) {
        if function.isRead, let found = result, !found.isNull {
            let (readKey, value) = try tuple(found)
            if let invoked = argument.pair?.first, !invoked.isSame(as: readKey) {
                throw error(
                    "this read of key \(quoted(invoked.edn)) returns key \(quoted(readKey.edn)); make the two agree.")
            }
            key = readKey
            result = value
        } else if function.isRead, result == nil, argument.isNull {
            // A read that never returned says nothing, so any key will do.
            key = .null
        } else if let flatTuple {
            (key, argument) = flatTuple
        } else {
            (key, argument) = try tuple(argument)
        }
    }

    private func tuple(_ value: Datum) throws(HistoryFileError) -> (first: Datum, second: Datum) {
        guard let pair = value.pair else {
            throw error("expected [key value], found \(quoted(value.edn)); add the key, or pass --keys single.")
        }
        return pair
    }
}
