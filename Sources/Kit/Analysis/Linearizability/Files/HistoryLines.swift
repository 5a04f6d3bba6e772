import Foundation

/// Histories as JSON lines: one object for each operation, in any order.
///
/// ```json
/// {"client":3,"op":"append","key":"x","value":"a","call":10,"end":25}
/// {"client":1,"op":"get","key":"x","output":"a","call":12,"end":30}
/// {"client":2,"op":"put","key":"x","value":"b","call":14}
/// ```
/// Sources/Docs/histories.md describes the fields.
public enum HistoryLines {
    /// Reads a whole history.
    /// - Throws: `HistoryFileError` for the first line that is invalid or describes an impossible operation.
    public static func read(_ text: String) throws(HistoryFileError) -> HistoryFile {
        let file = try HistoryFile(Data(text.utf8))
        return file.model == nil ? .keyValue([], times: .plain) : file
    }

    /// Writes a history of a key/value store in the format that `read` accepts.
    public static func write(_ history: [ClientOperation<KeyValueModel.Input, KeyValueModel.Output>]) -> String {
        text(history) { operation in
            switch operation.input {
            case .get(let key):
                var fields: [String: JSONScalar] = ["op": .string("get"), "key": .string(key)]
                if case .value(let value) = operation.output { fields["output"] = .string(value) }
                return fields
            case .put(let key, let value):
                return ["op": .string("put"), "key": .string(key), "value": .string(value)]
            case .append(let key, let value):
                return ["op": .string("append"), "key": .string(key), "value": .string(value)]
            }
        }
    }

    /// Writes a history of a register in the format that `read` accepts.
    public static func write(
        _ history: [ClientOperation<CompareAndSetRegister.Input, CompareAndSetRegister.Output>]
    ) -> String {
        text(history) { operation in
            switch operation.input {
            case .read:
                var fields: [String: JSONScalar] = ["op": .string("read")]
                if case .value(let value) = operation.output { fields["output"] = value.map { .int($0) } ?? .null }
                return fields
            case .write(let value):
                return ["op": .string("write"), "value": .int(value)]
            case .compareAndSet(let old, let new):
                var fields: [String: JSONScalar] = ["op": .string("cas"), "old": .int(old), "new": .int(new)]
                if case .matched(let isMatch) = operation.output { fields["output"] = .bool(isMatch) }
                return fields
            }
        }
    }

    private static func text<Input, Output>(
        _ history: [ClientOperation<Input, Output>],
        _ fields: (ClientOperation<Input, Output>) -> [String: JSONScalar]
    ) -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return history.map { operation in
            var object = fields(operation)
            object["client"] = .int(operation.client)
            object["call"] = .int(operation.call)
            if let end = operation.end { object["end"] = .int(end) }
            // Encoding strings and integers cannot fail.
            return String(decoding: try! encoder.encode(object), as: UTF8.self) + "\n"
        }.joined()
    }
}

/// A value that `HistoryLines` writes.
private enum JSONScalar: Encodable {
    case string(String)
    case int(Int)
    case bool(Bool)
    case null

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .string(let value): try container.encode(value)
        case .int(let value): try container.encode(value)
        case .bool(let value): try container.encode(value)
        case .null: try container.encodeNil()
        }
    }
}
