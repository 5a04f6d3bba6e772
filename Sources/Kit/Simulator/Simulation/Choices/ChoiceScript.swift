/// The choices of a run, as one list of numbers for each topic. Zero is always the default choice: no fault, the
/// shortest delay, the job that has waited longest, or the random number that lab code would have drawn anyway. Choices
/// beyond the end of a list are zero.
///
/// A file stores a list as text. For example, `"3:1 1 17:2"` means that the choices at indexes 3 and 4 are 1, and the
/// choice at index 17 is 2.
public struct ChoiceScript: Hashable, Sendable {
    /// The lists, keyed by names such as `network lost 0 1`. No list ends with a zero.
    public private(set) var lists: [String: [UInt64]]

    /// Creates a script in which every choice is the default.
    public init() { lists = [:] }

    /// The list with this name. It is empty if all its choices are zero.
    public subscript(name: String) -> [UInt64] {
        get { lists[name] ?? [] }
        set {
            let length = newValue.lastIndex { $0 != 0 }.map { $0 + 1 } ?? 0
            lists[name] = length == 0 ? nil : Array(newValue[..<length])
        }
    }

    /// The choice at one index of a list.
    public subscript(name: String, place: Int) -> UInt64 {
        let list = lists[name] ?? []
        return place < list.count ? list[place] : 0
    }

    /// The number of choices that differ from the default.
    public var oddChoices: Int {
        lists.values.reduce(0) { sum, list in sum + list.reduce(0) { $1 == 0 ? $0 : $0 + 1 } }
    }
}

extension ChoiceScript: Codable {
    /// Decodes the lists from an object whose values are strings.
    /// - Throws: `DecodingError` if a list does not have the form `3:1 1 17:2`.
    @_optimize(none)
    public init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        self.init()
        for (name, text) in try container.decode([String: String].self) {
            guard let list = Self.list(in: text) else {
                throw DecodingError.dataCorruptedError(
                    in: container, debugDescription: "the choices '\(name)' are not of the form \"3:1 1 17:2\"")
            }
            self[name] = list
        }
    }

    /// Encodes the lists as an object whose values are strings.
    @_optimize(none)
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(lists.mapValues(Self.text))
    }

    /// A limit on a list's length that no real run reaches. It keeps a malformed file from exhausting memory.
    private static let longest: UInt64 = 100_000_000

    private static func list(in text: String) -> [UInt64]? {
        var list: [UInt64] = []
        var number = UInt64(0)
        var hasDigits = false
        for byte in Array(text.utf8) + [UInt8(ascii: " ")] {
            switch byte {
            case UInt8(ascii: "0")...UInt8(ascii: "9"):
                let (tens, isTooLarge) = number.multipliedReportingOverflow(by: 10)
                let (sum, isStillTooLarge) = tens.addingReportingOverflow(UInt64(byte - UInt8(ascii: "0")))
                guard !isTooLarge, !isStillTooLarge else { return nil }
                number = sum
                hasDigits = true
            case UInt8(ascii: ":"):
                guard hasDigits, number >= list.count, number < longest else { return nil }
                list.append(contentsOf: repeatElement(0, count: Int(number) - list.count))
                number = 0
                hasDigits = false
            case UInt8(ascii: " "):
                if hasDigits { list.append(number) }
                number = 0
                hasDigits = false
            default: return nil
            }
        }
        return list
    }

    private static func text(of list: [UInt64]) -> String {
        var text = ""
        var next = 0
        for (place, number) in list.enumerated() where number != 0 {
            if !text.isEmpty { text += " " }
            if place != next || place == 0 { text += "\(place):" }
            text += "\(number)"
            next = place + 1
        }
        return text
    }
}
