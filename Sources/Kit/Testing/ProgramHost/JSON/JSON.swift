import Foundation
import Wire

/// A value that a program reads or writes. Unlike Foundation's, it keeps the order of an object's fields.
package enum JSON: Sendable {
    package typealias Field = (name: String, value: JSON)

    case null
    case flag(Bool)
    case integer(Int)
    case fraction(Double)
    case text(String)
    /// A string in base64.
    case bytes([UInt8])
    case list([JSON])
    case object([Field])

    package subscript(name: String) -> JSON? {
        guard case .object(let fields) = self else { return nil }
        return fields.first { $0.name == name }?.value
    }

    package var isNull: Bool { if case .null = self { true } else { false } }
    package var integer: Int? { if case .integer(let number) = self { number } else { nil } }
    package var list: [JSON]? { if case .list(let values) = self { values } else { nil } }
    package var fields: [Field]? { if case .object(let fields) = self { fields } else { nil } }

    package var text: String? {
        switch self {
        case .text(let text): text
        case .bytes(let bytes): Data(bytes).base64EncodedString()
        default: nil
        }
    }

    package var bytes: [UInt8]? {
        switch self {
        case .bytes(let bytes): bytes
        case .text(let text): Self.bytes(inBase64: text)
        default: nil
        }
    }

    /// Nil unless encoding the bytes gives the same text again, so that a program always gets back what it wrote.
    static func bytes(inBase64 text: String) -> [UInt8]? {
        guard text.utf8.count.isMultiple(of: 4), let data = Data(base64Encoded: text),
            data.base64EncodedString() == text
        else { return nil }
        return [UInt8](data)
    }

    func write(to output: JSONText) {
        switch self {
        case .null: output.raw("null")
        case .flag(let flag): output.raw(flag ? "true" : "false")
        case .integer(let number): output.append(number)
        case .fraction(let number): output.append(json: "\(number)", "\(number)".utf8.count)
        case .text, .bytes: output.append(text ?? "")
        case .list(let values):
            output.raw("[")
            for (index, value) in values.enumerated() {
                if index > 0 { output.raw(",") }
                value.write(to: output)
            }
            output.raw("]")
        case .object(let fields):
            output.raw("{")
            for (index, field) in fields.enumerated() {
                if index > 0 { output.raw(",") }
                output.append(field.name)
                output.raw(":")
                field.value.write(to: output)
            }
            output.raw("}")
        }
    }
}

extension JSON: CustomStringConvertible {
    package var description: String {
        let output: JSONText = JSONText()
        write(to: output)
        return String(decoding: output.bytes, as: UTF8.self)
    }
}
