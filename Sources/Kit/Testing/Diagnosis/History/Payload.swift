import Foundation
import RunRecord
import SimulatedWorld
import Wire

/// The contents of a message or a command, which are decoded only when needed.
final class Payload {
    /// The fields of the kit's own type for a configuration.
    private static let configuration: [String] = ["number", "shards", "groups"]

    let bytes: [UInt8]

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    /// Nil if the solution has an encoding of its own.
    private(set) lazy var value: RecordValue? = {
        if bytes.first == UInt8(ascii: "{"), let json = RecordParser.value(of: bytes[...]) { return json }
        let json: JSONText = JSONText()
        return json.append(wire: bytes) ? RecordParser.value(of: json.bytes[...]) : nil
    }()

    /// Its numbers and texts, written as in a `Value`, each with the path of its field.
    private(set) lazy var scalars: [(column: String, text: String)] = Self.scalars(in: value ?? .none, at: "")
    private(set) lazy var numbers: [(column: String, number: Int)] = scalars.compactMap { column, text in
        Int(text).map { (column, $0) }
    }
    private(set) lazy var texts: Set<String> = Set(scalars.map(\.text))

    private(set) lazy var text: String = text(length: 100)

    /// Leaves out unused fields, and then inner levels, until it fits.
    func text(length: Int) -> String {
        guard let value else { return oneLine(bytes: bytes) }
        var text: String = ""
        for levels in [Int.max, 6, 5, 4, 3, 2, 1] {
            text = Self.shortened(value, levels: levels).literal().replacing("\"…\"", with: "…").withShortIDs
            if text.count <= (levels == .max ? min(length, 60) : length) { break }
        }
        return text.clipped(to: length)
    }

    private static func shortened(_ value: RecordValue, levels: Int) -> RecordValue {
        if let list = value.list, !list.isEmpty {
            return levels > 1 ? .list(list.map { shortened($0, levels: levels - 1) }) : .text("…")
        }
        if let text = value.text, levels < 6, !text.hasPrefix("0x") { return .text(text.clipped(to: 20)) }
        guard case .fields(let fields) = value, !fields.isEmpty else { return value }
        // A configuration's number stands for the rest of it.
        if fields.map(\.0) == configuration { return .fields([fields[0], ("_0", .text("…"))]) }
        guard levels > 0 else { return .text("…") }
        let empty: [RecordValue] = levels > 6 || fields.count < 5 ? [] : [.text(""), .list([]), .fields([])]
        let used: [(String, RecordValue)] = fields.filter { !empty.contains($1) }
        return .fields(used.map { ($0, shortened($1, levels: fields.count == 1 ? levels : levels - 1)) })
    }

    var isStructured: Bool { if case .fields? = value { true } else { false } }

    private static func scalars(in value: RecordValue, at path: String) -> [(column: String, text: String)] {
        switch value {
        case .none, .flag: []
        case .number(let number): [(path, "\(number)")]
        case .text(let text): [(path, text.hasPrefix("0x") ? text : "\"\(text)\"")]
        case .list(let values): values.flatMap { scalars(in: $0, at: path) }
        case .fields(let fields) where fields.map(\.0) == configuration: []
        case .fields(let fields):
            fields.flatMap {
                (Int($0) == nil || $1.text != nil ? [] : [(path, $0)]) + scalars(in: $1, at: "\(path).\($0)")
            }
        }
    }
}
