// Wire uses the standard `EncodingError` and `DecodingError`, because other `Codable` code throws and catches those.
// All details are in the error's description.

extension WireInput {
    /// The path to the value at an offset.
    func codingPath(at offset: Int) -> [WireKey] {
        scanner.path(to: offset)
    }

    /// Says what was expected at an offset, and what was there.
    func context(_ expected: String, at offset: Int, found: String) -> DecodingError.Context {
        let path = codingPath(at: offset)
        let text = "expected \(expected) at \(path.text) (byte \(offset)), found \(found)"
        return DecodingError.Context(codingPath: path, debugDescription: text)
    }

    func corrupted(_ malformed: Malformed) -> DecodingError {
        corrupted(malformed.expected, at: malformed.offset, found: malformed.found)
    }

    func corrupted(_ expected: String, at offset: Int, found: String) -> DecodingError {
        .dataCorrupted(context(expected, at: offset, found: found))
    }

    /// The error for a value that is missing or does not have the requested type.
    func mismatch(_ type: Any.Type, _ tag: UInt8, at offset: Int) -> DecodingError {
        mismatch(type, "\(type)", tag, at: offset)
    }

    func mismatch(_ type: Any.Type, _ expected: String, _ tag: UInt8, at offset: Int) -> DecodingError {
        let context = context(expected, at: offset, found: Tag.name(of: tag))
        return tag == Tag.null || tag == Tag.end ? .valueNotFound(type, context) : .typeMismatch(type, context)
    }

    func keyNotFound(_ key: some CodingKey, in start: Int) -> DecodingError {
        var present: [String] = []
        forEachName(in: start) { present.append($0) }
        let names = present.joined(separator: ", ")
        let found = names.isEmpty ? "no fields" : "only \(names)"
        return .keyNotFound(key, context("the field \(key.stringValue)", at: start, found: found))
    }
}
