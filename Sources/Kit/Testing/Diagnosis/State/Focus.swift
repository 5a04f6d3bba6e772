import RunRecord
import Foundation

/// The key, clients and shard that a failure is about. It shortens values to the parts that concern them.
struct Focus {
    var key: String?
    /// The IDs that the clerks send.
    var clients: [String] = []
    var shard: Int?
    var columns: ShardColumns?
    /// The number of a configuration.
    var configuration: Int?

    func isKey(_ label: String) -> Bool { key.map { label == "[\"\($0)\"]" } == true }

    func isClient(_ label: String) -> Bool {
        clients.contains { label.utf8.count > $0.utf8.count && label.hasPrefix("[") && label.contains($0) }
    }

    /// The start of a path that leads to the row of the key or of a client.
    func row(in path: [String]) -> [String]? {
        path.firstIndex { isKey($0) || isClient($0) }.map { Array(path[...$0]) }
    }

    func concerns(_ change: Change, in state: Value) -> Bool {
        row(in: change.path) != nil || shard.flatMap { columns?.isChange(change, of: $0, in: state) } == true
            || change.new?.find { isKey($0.label) }.isEmpty == false
    }

    func concerns(_ payload: Payload) -> Bool {
        key.map { payload.texts.contains("\"\($0)\"") } == true
            || shard.flatMap { columns?.likelyShards(in: payload).contains($0) } == true
    }

    // MARK: - Text

    /// The value much as Swift would write it, with as many rows and levels as fit.
    func text(of value: Value?, length: Int = 110) -> String {
        guard let value else { return "absent" }
        var text: String = ""
        for (rows, levels) in [(6, 9), (2, 9), (1, 9), (1, 4), (1, 3), (1, 2), (1, 1)] {
            text = self.text(of: value, rows: rows, levels: levels).withShortIDs
            if text.count <= length { break }
        }
        return text.isEmpty ? "present" : text.clipped(to: length)
    }

    private func text(of value: Value, rows: Int, levels: Int) -> String {
        func text(_ child: Value) -> String { self.text(of: child, rows: rows, levels: levels - 1) }
        if value.kind == .scalar { return value.text.clipped(to: rows > 2 ? 60 : 32).escaped }
        if value.kind == .fields {
            if value.isConfiguration, levels < 9 {
                return "(number: \(value.children[0].value.text), shards: \(text(value.children[1].value)), …)"
            }
            // A wrapper adds nothing but its name.
            if value.isStructure, value.children.count == 1, value.children[0].value.kind != .scalar {
                return self.text(of: value.children[0].value, rows: rows, levels: levels)
            }
            return levels > 0 ? value.joiningFields(by: text) : value.text + "(…)"
        }
        guard levels > 0 || value.children.isEmpty else { return "[\(value.children.count) in all]" }
        let isFlat: Bool =
            value.children.count <= 12 && value.children.allSatisfy { $1.text.utf8.count <= 8 && $1.kind == .scalar }
        if value.kind == .list, isFlat { return "[\(value.children.map(\.value.text).joined(separator: ", "))]" }
        let all: [Value.Child] = value.children.sorted { ($0.label.count, $0.label) < ($1.label.count, $1.label) }
        let wanted: [Value.Child] = all.filter { label, child in
            row(in: [label]) != nil || label.numbers.contains(shard ?? -1)
                || child.isConfiguration && Int(child.children[0].value.text) == configuration ?? -1
        }
        let shown: [Value.Child] =
            wanted.isEmpty || isFlat && rows > 2 ? all.suffix(isFlat ? 2 * rows : rows) : wanted.suffix(rows + 1)
        let items: [String] = shown.map { label, child in
            let key: String = String(label.dropFirst().dropLast()).clipped(to: 60).escaped
            return [key, text(child)].filter { !$0.isEmpty }.joined(separator: ": ")
        }
        let rest: [String] = shown.count < all.count ? ["\(all.count - shown.count) more"] : []
        return "[\((items + rest).joined(separator: ", "))]"
    }

    /// Both values, without most of the beginning that two long texts share.
    func texts(of change: Change, length: Int = 90) -> (old: String, new: String) {
        guard let old = change.old?.text, let new = change.new?.text, max(old.count, new.count) > 40 else {
            return (text(of: change.old, length: length), text(of: change.new, length: length))
        }
        let skipped: Int = max(0, zip(old, new).prefix { $0 == $1 }.count - 12)
        func rest(_ text: String) -> String {
            ((skipped > 0 ? "\"…" : "") + text.dropFirst(skipped)).clipped(to: 60).escaped
        }
        return (rest(old), rest(new))
    }

    func text(of changes: [Change]) -> String {
        func rank(_ change: Change) -> Int { change.path.contains(where: isKey) ? 0 : change.new == nil ? 2 : 1 }
        let all: [Change] = changes.sorted { rank($0) < rank($1) }
        let shown: [String] = all.prefix(3).map(text) + (all.count > 3 ? ["\(all.count - 3) more"] : [])
        return all.isEmpty ? "no change seen" : shown.joined(separator: "; ")
    }

    /// For example `values["k"] "a" -> "ab"`.
    func text(of change: Change) -> String {
        if change.new == nil { return "removes \(change.path.name) = \(text(of: change.old, length: 60))" }
        if change.old == nil { return "adds \(change.path.name) = \(text(of: change.new, length: 110))" }
        let (old, new): (String, String) = texts(of: change, length: 70)
        // Two large values can be shortened to the same text.
        if old == new, let before = change.old, let after = change.new {
            let parts: [Change] = before.changes(to: after, at: change.path)
            if parts.first?.path.count ?? 0 > change.path.count { return text(of: parts) }
        }
        return "\(change.path.name) \(old) -> \(new)"
    }
}

extension Value {
    /// The text of a dictionary's key.
    var inFull: String { kind == .scalar ? text : joiningFields(by: \.inFull) }

    fileprivate func joiningFields(by describe: (Value) -> String) -> String {
        let parts: [String] = children.map { label, value in
            if kind == .table { return label + describe(value) }
            return (label.dropFirst().first?.isNumber == true ? "" : "\(label.dropFirst()): ") + describe(value)
        }
        return "\(text)(\((kind == .table ? parts.sorted() : parts).joined(separator: ", ")))"
    }
}

extension [String] {
    /// A path as a Swift expression, without the outer objects that hold the whole state.
    var name: String {
        let outer: Int = first == StateReader.inspection ? 0 : prefix { $0.hasPrefix(".") }.count - 2
        return String(dropFirst(Swift.max(0, outer)).map { $0.clipped(to: 60) }.joined().dropFirst()).withShortIDs
            .escaped
    }
}

extension String {
    /// The numbers in the label of a row.
    var numbers: [Int] { split { "[](), ".contains($0) }.compactMap { Int($0) } }

    /// Leaves out the middle of a long text.
    func clipped(to length: Int) -> String {
        count <= length ? self : "\(prefix(length / 2))…\(suffix(length / 2 - 3))"
    }

    /// The last digits of a random ID are enough to tell it from others.
    var withShortIDs: String {
        let pieces: [String] = components(separatedBy: "0x")
        return pieces.dropFirst().reduce(pieces[0]) { text, piece in
            let digits: Int = piece.prefix(while: \.isHexDigit).count
            return text + (digits > 12 ? "0x…" + piece.dropFirst(digits - 4) : "0x" + piece)
        }
    }
}
