import Foundation

/// A type with its own short form for traces.
package protocol OneLineConvertible {
    var oneLine: String { get }
}

/// Formats a value for one line of a trace. Printable bytes are shown as text, and long lists are shortened to their
/// ends.
package func oneLine(_ value: Any) -> String {
    // `as? [UInt8]` alone would match any empty array.
    if type(of: value) == [UInt8].self, let bytes = value as? [UInt8] { return oneLine(bytes: bytes) }
    if let data = value as? Data { return oneLine(bytes: Array(data)) }
    if let value = value as? any OneLineConvertible { return value.oneLine }
    if let text = value as? String { return clipped(text).debugDescription }
    let mirror = Mirror(reflecting: value)
    switch mirror.displayStyle {
    case .optional:
        return mirror.children.first.map { oneLine($0.value) } ?? "nil"
    case .dictionary:
        return list(mirror.children.map { entry($0.value) }.sortedUnspecialised())
    case .collection, .set:
        return list(mirror.children.map { oneLine($0.value) })
    case .struct, .class, .tuple:
        let name = mirror.displayStyle == .tuple ? "" : String(describing: type(of: value))
        return "\(name)(\(fields(mirror)))"
    case .enum:
        guard let payload = mirror.children.first else { return String(describing: value) }
        let values = Mirror(reflecting: payload.value)
        let inner = values.displayStyle == .tuple ? fields(values) : oneLine(payload.value)
        return "\(payload.label ?? "")(\(inner))"
    default:
        return clipped(String(describing: value))
    }
}

/// A key and its value.
@_optimize(none)
private func entry(_ entry: Any) -> String {
    Mirror(reflecting: entry).children.map { oneLine($0.value) }.joined(separator: ": ")
}

private func fields(_ mirror: Mirror) -> String {
    mirror.children
        .map { child in
            guard let label = child.label, !label.hasPrefix(".") else { return oneLine(child.value) }
            return "\(label): \(oneLine(child.value))"
        }
        .joined(separator: ", ")
}

@_optimize(none)
private func list(_ items: [String]) -> String {
    guard items.count > 3 else { return "[\(items.joined(separator: ", "))]" }
    return "[\(items[0]), … \(items.count - 2) more …, \(items[items.count - 1])]"
}

/// Formats bytes on one line, as text if they are printable.
package func oneLine(bytes: [UInt8]) -> String {
    let isText = !bytes.isEmpty && bytes.allSatisfy { (0x20..<0x7f).contains($0) }
    guard isText else { return "\(bytes.count) bytes" }
    // Each character is one byte here. Counting a string's characters would be the slowest part of recording.
    guard bytes.count > 40 else { return "'\(String(decoding: bytes, as: UTF8.self))'" }
    return "'\(String(decoding: bytes.prefix(30), as: UTF8.self))… (\(bytes.count) characters)'"
}

private func clipped(_ text: String) -> String {
    text.utf8.count > 40 && text.count > 40 ? "\(text.prefix(30))… (\(text.count) characters)" : text
}
