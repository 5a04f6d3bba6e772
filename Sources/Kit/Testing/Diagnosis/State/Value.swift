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
    /// Roughly its length as text.
    let size: Int

    private lazy var byLabel: [String: Value] = Dictionary(children.map { ($0.label, $0.value) }) { first, _ in first }

    init(_ kind: Kind, _ text: String = "", children: [Child] = []) {
        self.kind = kind
        self.text = text
        self.children = children
        var fingerprint: Int = text.hashValue
        var size: Int = text.utf8.count + 1
        for (label, value) in children {
            fingerprint &+= (label.hashValue ^ value.fingerprint).hashValue
            size += value.size
        }
        self.fingerprint = fingerprint
        self.size = size
    }

    var isCollection: Bool { kind == .table || kind == .list }
    var isStructure: Bool { kind == .fields && text.isEmpty }

    var isConfiguration: Bool { children.map(\.label) == [".number", ".shards", ".groups"] }

    subscript(path: [String]) -> Value? { path.reduce(self as Value?) { $0?.byLabel[$1] } }

    /// The stored properties, with nested structures and objects opened.
    var properties: [(path: [String], value: Value)] {
        guard isStructure else { return [([], self)] }
        return children.flatMap { label, child in child.properties.map { ([label] + $0.path, $0.value) } }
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
        // A short list of numbers is often used as a set, whose indexes mean nothing.
        let isShortList: Bool =
            kind == .list && max(children.count, other.children.count) <= 12
            && (children + other.children).allSatisfy { Int($0.value.text) != nil }
        guard kind != .scalar, kind == other.kind, text == other.text, !isShortList else {
            return [Change(path: path, old: self, new: other)]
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
        guard isCollection else { return changes }
        return changes
            + other.children.filter { byLabel[$0.label] == nil }
            .map { Change(path: path + [$0.label], old: nil, new: $0.value) }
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
