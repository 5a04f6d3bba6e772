import Foundation
import JSONSyntax

/// The values, limits and errors of a program's lines.
enum ProgramDialect: Dialect {
    struct Mistake: Error {
        /// Completes the sentence "The line …".
        let clause: String
    }

    static var depthLimit: Int { 32 }
    static var numberLimit: Int { .max }
    static var allowsControlCharacters: Bool { false }
    /// JavaScript writes one for a string that was cut within an emoji.
    static var replacesLoneSurrogates: Bool { true }
    /// A string of this length is taken for bytes if it is valid base64, whatever its field is called.
    static let shortestUnnamedBytes: Int = 64

    /// Builds a tree. `JSON.wire(ofLine:)` is several times quicker, and leaves only mistakes and rare forms to this.
    /// - Parameter name: that of its field, if `line` is only a part of a line.
    static func value(of line: UnsafeBufferPointer<UInt8>, named name: String = "") throws(Mistake) -> JSON {
        var parser = JSONParser(ByteScanner<Self>(Array(line), range: line.indices, line: 1, operationLimit: .max))
        let value: JSON = try parser.value(depth: 0, named: name)
        guard parser.isAtEnd() else { throw parser.scanner.unexpected("the end of the line") }
        if let key = repeatedKey(in: value) { throw Mistake(clause: "repeats the key \(quotation(of: key))") }
        return value
    }

    private static func repeatedKey(in value: JSON) -> String? {
        for element in value.list ?? [] { if let key = repeatedKey(in: element) { return key } }
        guard let fields = value.fields else { return nil }
        var names: Set<[UInt8]> = []
        for (index, field) in fields.enumerated() {
            // A set is slower for the usual few fields. Both compare bytes, as `==` equates spellings of an accent.
            let isRepeated: Bool =
                fields.count > 16
                ? !names.insert(Array(field.name.utf8)).inserted
                : fields[..<index].contains { $0.name == field.name && $0.name.utf8.elementsEqual(field.name.utf8) }
            if let key = isRepeated ? field.name : repeatedKey(in: field.value) { return key }
        }
        return nil
    }

    static func failure(_ reason: String, line: Int, offset: Int) -> Mistake {
        // The report quotes the line next, so only the cause fits, without the remedy after the last semicolon.
        let cause: Substring = reason[..<(reason.lastIndex(of: ";") ?? reason.endIndex)]
        return Mistake(clause: offset == 0 ? "is not JSON" : "cannot be read at column \(offset + 1) (\(cause))")
    }

    static func quotation(of text: String) -> String { JSON.text(String(text.prefix(24))).description }

    static var null: JSON { .null }
    static func bool(_ value: Bool) -> JSON { .flag(value) }
    static func integer(_ value: Int) -> JSON? { value.magnitude <= 1 << 53 ? .integer(value) : nil }
    static func array(_ elements: [JSON]) -> JSON { .list(elements) }
    static func field(_ name: String, _ value: JSON) -> JSON.Field { (name, value) }
    static func object(_ fields: [JSON.Field]) -> JSON { .object(fields) }

    static func number(_ text: String) -> JSON? {
        // `Double` also reads hexadecimal numbers.
        guard !isInteger(text), text.utf8.allSatisfy({ $0.isDigit || "+-.eE".utf8.contains($0) }) else { return nil }
        guard let number = Double(text), number.isFinite else { return nil }
        // JSON has one kind of number, and many libraries write 1 as 1.0. From 2^53 on, digits may be lost.
        return number == number.rounded() && number.magnitude < 0x1p53 ? .integer(Int(number)) : .fraction(number)
    }

    static func objection(toToken text: String) -> String {
        isInteger(text) ? "an integer needs more than 53 bits" : "\(quotation(of: text)) is not a JSON value"
    }

    static func string(_ text: String, named name: String) -> JSON {
        var name: String = name
        guard name.withUTF8(holdsBytes) || text.utf8.count >= shortestUnnamedBytes else { return .text(text) }
        return Base64.bytes(in: text).map(JSON.bytes) ?? .text(text)
    }

    /// Whether a field of this name is taken for bytes if it is valid base64.
    static func holdsBytes(_ name: UnsafeBufferPointer<UInt8>) -> Bool {
        @inline(__always) func spells(_ word: StaticString) -> Bool {
            name.count == word.utf8CodeUnitCount && memcmp(name.baseAddress!, word.utf8Start, name.count) == 0
        }
        return spells("command") || spells("data") || spells("Command") || spells("Data")
    }

    private static func isInteger(_ text: String) -> Bool {
        let digits: Substring = text.trimmingPrefix { $0 == "-" || $0 == "+" }
        return !digits.isEmpty && digits.utf8.allSatisfy(\.isDigit)
    }
}
