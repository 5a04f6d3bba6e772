import Foundation
import RunRecord
import SimulatedWorld
import Wire

/// The contents of a message or a command, which are decoded only when needed.
final class Payload {
    let bytes: [UInt8]

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    /// Nil if the solution has an encoding of its own.
    private(set) lazy var value: RecordValue? = {
        if bytes.first == UInt8(ascii: "{"), let json = RecordParser.value(of: bytes[...]) { return json }
        let json: JSONText = JSONText()
        json.append(wire: bytes)
        let value: RecordValue? = RecordParser.value(of: json.bytes[...])
        return value?.text?.hasSuffix("can't be read") == true ? nil : value
    }()

    /// Its numbers and texts, written as in a `Value`, each with the name of its field.
    private(set) lazy var scalars: [(name: String, text: String)] = Self.scalars(in: value ?? .none, named: "")
    private(set) lazy var texts: Set<String> = Set(scalars.map(\.text))

    var text: String { text(length: 100) }

    /// Leaves out unused fields, and then inner levels, until it fits.
    func text(length: Int) -> String {
        guard let value else { return oneLine(bytes: bytes) }
        var text: String = ""
        for levels in [Int.max, 6, 5, 4, 3, 2, 1] {
            text =
                Self.shortened(value, levels: levels).literal().replacingOccurrences(of: "\"…\"", with: "…")
                .withShortIDs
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
        if fields.map(\.0) == ["number", "shards", "groups"] { return .fields([fields[0], ("_0", .text("…"))]) }
        guard levels > 0 else { return .text("…") }
        let used: [(String, RecordValue)] = fields.filter { name, field in
            levels > 6 || fields.count < 5 || name == "shard"
                || ![.number(0), .text(""), .list([]), .fields([])].contains(field)
        }
        return .fields(used.map { ($0, shortened($1, levels: fields.count == 1 ? levels : levels - 1)) })
    }

    var isStructured: Bool { if case .fields? = value { true } else { false } }

    /// Tells apart the cases of an enum that one RPC carries. A case is encoded as a structure with a single field.
    var caseName: String {
        var (inner, name): (RecordValue?, String) = (value, "")
        while case .fields(let fields)? = inner, fields.count == 1 { (inner, name) = (fields[0].1, name + fields[0].0) }
        return name
    }

    /// Whether it is about a shard; nil if no field is named after shards.
    func names(shard: Int) -> Bool? {
        let named: [String] = scalars.filter { $0.name.hasPrefix("shard") && Int($0.text) ?? .max < 100 }.map(\.text)
        return named.isEmpty ? nil : named.contains("\(shard)")
    }

    private static func scalars(in value: RecordValue, named name: String) -> [(name: String, text: String)] {
        switch value {
        case .none, .flag: []
        case .number(let number): [(name, "\(number)")]
        case .text(let text): [(name, text.hasPrefix("0x") ? text : "\"\(text)\"")]
        case .list(let values): values.flatMap { scalars(in: $0, named: name) }
        case .fields(let fields): fields.flatMap { scalars(in: $1, named: $0) }
        }
    }
}
