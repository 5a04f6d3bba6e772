import Foundation

/// Reads one line of JSON. `JSONDecoder` would take longer than the rest of a step.
struct JSONParser {
    struct Mistake: Error {
        /// Completes the sentence "The line …".
        let clause: String
    }

    static let mostLevels: Int = 32
    /// A string of this length is taken for bytes if it is valid base64, whatever its field is called.
    private static let shortestUnnamedBytes: Int = 64

    private let line: UnsafeBufferPointer<UInt8>
    private var offset: Int = 0

    static func value(of line: UnsafeBufferPointer<UInt8>) throws(Mistake) -> JSON {
        var parser: JSONParser = JSONParser(line: line)
        let value: JSON = try parser.value(level: 0, holdsBytes: false)
        guard parser.peek() == nil else { throw parser.unexpected }
        return value
    }

    private var unexpected: Mistake {
        Mistake(clause: offset == 0 ? "is not JSON" : "is not valid JSON at column \(offset + 1)")
    }

    /// The next byte that is not white space.
    private mutating func peek() -> UInt8? {
        while offset < line.count, line[offset] == 0x20 || line[offset] == 0x09 || line[offset] == 0x0d { offset += 1 }
        return offset < line.count ? line[offset] : nil
    }

    private mutating func take(_ character: Unicode.Scalar) -> Bool {
        guard peek() == UInt8(ascii: character) else { return false }
        offset += 1
        return true
    }

    private mutating func take(word: String) -> Bool {
        guard line[offset...].starts(with: word.utf8) else { return false }
        offset += word.utf8.count
        return true
    }

    private mutating func value(level: Int, holdsBytes: Bool) throws(Mistake) -> JSON {
        guard level <= Self.mostLevels else { throw Mistake(clause: "has over \(Self.mostLevels) levels of nesting") }
        if take("{") { return try object(level: level) }
        if take("[") { return try list(level: level) }
        if take("\"") {
            let text: String = try text()
            guard holdsBytes || text.utf8.count >= Self.shortestUnnamedBytes else { return .text(text) }
            return JSON.bytes(inBase64: text).map(JSON.bytes) ?? .text(text)
        }
        if take(word: "null") { return .null }
        if take(word: "true") { return .flag(true) }
        return take(word: "false") ? .flag(false) : try number()
    }

    private mutating func object(level: Int) throws(Mistake) -> JSON {
        var fields: [JSON.Field] = []
        if take("}") { return .object(fields) }
        fields.reserveCapacity(8)
        repeat {
            guard take("\"") else { throw unexpected }
            let name: String = try text()
            guard take(":") else { throw unexpected }
            let holdsBytes: Bool = name == "command" || name == "data" || name == "Command" || name == "Data"
            fields.append((name, try value(level: level + 1, holdsBytes: holdsBytes)))
        } while take(",")
        guard take("}") else { throw unexpected }
        return .object(fields)
    }

    private mutating func list(level: Int) throws(Mistake) -> JSON {
        var values: [JSON] = []
        if take("]") { return .list(values) }
        repeat { values.append(try value(level: level + 1, holdsBytes: false)) } while take(",")
        guard take("]") else { throw unexpected }
        return .list(values)
    }

    /// The rest of a string whose opening quotation mark has been read.
    private mutating func text() throws(Mistake) -> String {
        let start: Int = offset
        var isPlain: Bool = true
        while offset < line.count, line[offset] != UInt8(ascii: "\"") {
            let byte: UInt8 = line[offset]
            if byte == UInt8(ascii: "\\") || byte < 0x20 || byte >= 0x80 { isPlain = false }
            offset += byte == UInt8(ascii: "\\") ? 2 : 1
        }
        guard offset < line.count else { throw Mistake(clause: "ends within a string") }
        offset += 1
        if isPlain { return String(decoding: UnsafeBufferPointer(rebasing: line[start..<offset - 1]), as: UTF8.self) }
        let quoted: [UInt8] = Array(line[start - 1..<offset])
        guard String(validating: quoted, as: UTF8.self) != nil,
            let text = try? JSONDecoder().decode(String.self, from: Data(quoted))
        else { throw Mistake(clause: "has a string with a wrong escape, or that is not UTF-8, at column \(start)") }
        return text
    }

    private mutating func number() throws(Mistake) -> JSON {
        let start: Int = offset
        while offset < line.count, (0x30...0x39).contains(line[offset]) || "+-.eE".utf8.contains(line[offset]) {
            offset += 1
        }
        let digits: String = String(decoding: UnsafeBufferPointer(rebasing: line[start..<offset]), as: UTF8.self)
        if let number = Int(digits), number.magnitude <= 1 << 53 { return .integer(number) }
        guard let number = Double(digits), number.isFinite else {
            offset = start
            throw unexpected
        }
        guard digits.contains(where: ".eE".contains) else {
            throw Mistake(clause: "has an integer that needs more than 53 bits, at column \(start + 1)")
        }
        return .fraction(number)
    }
}
