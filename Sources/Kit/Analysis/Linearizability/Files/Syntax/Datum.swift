/// A value that was read from EDN or JSON.
package enum Datum: Sendable {
    case null
    case bool(Bool)
    case integer(Int)
    /// Any other number, in canonical form: a decimal, a ratio, an infinity, or an integer that does not fit.
    case number(String)
    case string(String)
    case character(Unicode.Scalar)
    /// A keyword's name, without its colon.
    case keyword(String)
    case symbol(String)
    /// A list or a vector, which EDN treats as equal.
    case sequence([Datum])
    case set([Datum])
    case map([(key: Datum, value: Datum)])
    indirect case tagged(String, Datum)

    package var isNull: Bool { if case .null = self { true } else { false } }

    var isNumber: Bool {
        switch self {
        case .integer, .number: true
        default: false
        }
    }

    /// The elements of a sequence of exactly two.
    var pair: (first: Datum, second: Datum)? {
        if case .sequence(let items) = self, items.count == 2 { (items[0], items[1]) } else { nil }
    }

    /// The name of a keyword, or of the string that stands for a keyword in JSON, with or without a colon.
    package var name: String? {
        switch self {
        case .keyword(let name): name
        case .string(let text): text.utf8.first == .ascii(":") ? String(text.unicodeScalars.dropFirst()) : text
        default: nil
        }
    }

    /// The value as a key or value of a key/value store: a string's content, or the spelling of another scalar.
    var scalarText: String? {
        switch self {
        case .string(let text): text
        case .bool, .integer, .number, .character, .keyword, .symbol: edn
        case .null, .sequence, .set, .map, .tagged: nil
        }
    }

    /// Whether both are the same value, with strings compared as bytes.
    func isSame(as other: Datum) -> Bool {
        switch (self, other) {
        case (.integer(let a), .integer(let b)): a == b
        case (.sequence(let a), .sequence(let b)): a.elementsEqual(b) { $0.isSame(as: $1) }
        default: ByteString(edn) == ByteString(other.edn)
        }
    }

    /// The value in canonical EDN: two values are equal if and only if these strings have the same bytes.
    package var edn: String {
        switch self {
        case .null: "nil"
        case .bool(let value): String(value)
        case .integer(let value): String(value)
        case .number(let text), .symbol(let text): text
        case .string(let text): Self.literal(text)
        case .character(let scalar): "\\" + (scalar.value > 0xffff ? String(scalar) : Self.escape(scalar))
        case .keyword(let name): ":" + name
        case .sequence(let items): "[" + items.map(\.edn).joined(separator: " ") + "]"
        case .set(let items): "#{" + Self.sorted(items.map(\.edn)).joined(separator: " ") + "}"
        case .map(let entries):
            "{" + Self.sorted(entries.map { "\($0.key.edn) \($0.value.edn)" }).joined(separator: ", ") + "}"
        case .tagged(let tag, let value): "#\(tag) \(value.edn)"
        }
    }

    private static func sorted(_ texts: [String]) -> [String] { texts.sorted { ByteString($0) < ByteString($1) } }

    private static func literal(_ text: String) -> String {
        var literal = "\""
        for scalar in text.unicodeScalars {
            switch scalar.value {
            case 0x22, 0x5c: literal += "\\" + String(scalar)
            // Combining accents are spelled out too, so that strings with different bytes look different.
            case 0..<0x20, 0x7f..<0xa0, 0x300..<0x370: literal += "\\" + escape(scalar)
            default: literal.unicodeScalars.append(scalar)
            }
        }
        return literal + "\""
    }

    private static func escape(_ scalar: Unicode.Scalar) -> String {
        "u" + String(0x10000 + scalar.value, radix: 16).dropFirst()
    }
}
