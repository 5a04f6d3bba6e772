/// An immutable copy of a solution's variable. Copies from different moments share their unchanged parts.
final class Value {
    enum Kind { case scalar, fields, table, list }
    /// A label is `.name` for a field, and `[key]` for a row of a table or a list.
    typealias Child = (label: String, value: Value)

    let kind: Kind
    /// A scalar's text, or the name of an enum's case.
    let text: String
    let children: [Child]
    /// Equal for equal values, whatever the order of a dictionary or a set.
    let fingerprint: Int

    private lazy var byLabel: [String: Value] = Dictionary(children.map { ($0.label, $0.value) }) { first, _ in first }

    init(_ kind: Kind, _ text: String = "", children: [Child] = []) {
        self.kind = kind
        self.text = text
        self.children = children
        var fingerprint: Int = text.hashValue
        for (label, value) in children { fingerprint &+= (label.hashValue ^ value.fingerprint).hashValue }
        self.fingerprint = fingerprint
    }

    var isCollection: Bool { kind == .table || kind == .list }
    var holdsTable: Bool { kind == .table || children.contains(where: \.value.holdsTable) }
    var isStructure: Bool { kind == .fields && text.isEmpty }
    var isConfiguration: Bool { children.count == 3 && children.map(\.label) == [".number", ".shards", ".groups"] }

    /// The first text that it holds, without its quotation marks.
    var string: String? {
        text.hasPrefix("\"")
            ? String(text.dropFirst().dropLast()) : isCollection ? nil : children.lazy.compactMap(\.value.string).first
    }

    subscript(path: [String]) -> Value? { path.reduce(self as Value?) { $0?.byLabel[$1] } }

    /// The stored properties, with nested structures and objects opened.
    var properties: [(path: [String], value: Value)] {
        guard isStructure else { return [([], self)] }
        return children.flatMap { label, child in child.properties.map { ([label] + $0.path, $0.value) } }
    }

    func omitting(_ properties: Set<String>) -> Value {
        guard kind == .fields else { return self }
        let kept: [Child] = children.filter { !properties.contains(String($0.label.dropFirst())) }
        return Value(kind, text, children: kept.map { ($0, $1.omitting(properties)) })
    }

    /// The outermost descendants that meet a condition.
    func find(where isWanted: (Child) -> Bool) -> [(path: [String], value: Value)] {
        children.flatMap { child -> [(path: [String], value: Value)] in
            if isWanted(child) { return [([child.label], child.value)] }
            return child.value.find(where: isWanted).map { ([child.label] + $0.path, $0.value) }
        }
    }

    /// The smallest parts in which another value differs.
    func changes(to other: Value, at path: [String] = []) -> [Change] {
        guard fingerprint != other.fingerprint else { return [] }
        guard kind != .scalar, kind == other.kind, text == other.text else {
            return [Change(path: path, old: self, new: other)]
        }
        // Removing an element from a list shifts the others, which is no change of theirs.
        if kind == .list, children.count != other.children.count {
            return other.children.map(\.value.fingerprint).difference(from: children.map(\.value.fingerprint)).map {
                switch $0 {
                case .remove(let index, _, _): Change(path: path + ["[\(index)]"], old: children[index].value, new: nil)
                case .insert(let index, _, _):
                    Change(path: path + ["[\(index)]"], old: nil, new: other.children[index].value)
                }
            }
        }
        var changes: [Change] = []
        for (index, child) in children.enumerated() {
            let isAligned: Bool = index < other.children.count && other.children[index].label == child.label
            if let new = isAligned ? other.children[index].value : other.byLabel[child.label] {
                if new.fingerprint == child.value.fingerprint { continue }
                changes += child.value.changes(to: new, at: path + [child.label])
            } else {
                changes.append(Change(path: path + [child.label], old: child.value, new: nil))
            }
        }
        guard kind == .table else { return changes }
        changes += other.children.filter { byLabel[$0.label] == nil }
            .map { Change(path: path + [$0.label], old: nil, new: $0.value) }
        return changes.sorted { $0.path[path.count] < $1.path[path.count] }
    }
}

/// A difference between two states. A value is nil if its collection has no such row.
struct Change {
    let path: [String]
    let old, new: Value?

    /// The stored property that holds the value.
    var property: [String] { Array(path.prefix { $0.utf8.first != UInt8(ascii: "[") }) }
    /// Whether it is in the result of `inspect()`.
    var isInspected: Bool { path.first == StateReader.inspection }
}
