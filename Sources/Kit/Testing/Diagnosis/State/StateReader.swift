import Foundation
import SimulatedWorld

/// Copies a server's variables, without those of its Raft.
final class StateReader {
    /// The label under which a state holds the result of `inspect()`.
    static let inspection: String = ".inspect()"

    private struct Buffer: Hashable {
        let type: ObjectIdentifier
        let address: UInt
    }

    /// How many values have been read. It measures the cost without a clock.
    private(set) var cost: Int = 0
    /// The names of the variables that have been too large to copy.
    private(set) var unread: Set<String> = []
    private var isInCollection: Bool = false
    private var isTooLarge: Bool = false
    private let traversal: Traversal
    private var hasBuffer: [ObjectIdentifier: Bool] = [:]
    /// Keeping a collection makes its owner copy it before a change, so the same address means the same contents.
    private var buffers: [Buffer: (original: Any, copy: Value)] = [:]
    /// This sample's objects that hold no others. Two tables may share one on this server, and hold copies on another.
    private var leaves: [ObjectIdentifier: Value] = [:]
    private var references: Int = 0

    /// All small samples cost the same, so that one more variable does not change when they are taken.
    private static let costs: ClosedRange<Int> = 150...10_000
    private static let mostLevels: Int = 24
    private let opaque: Value = Value(.scalar, "…")

    init(of server: Any) { traversal = Traversal(of: server, budget: 0) }

    /// A collection that is too large is left out whole, since a part of it would seem to lack rows.
    func state(of server: Any, without raft: AnyObject, inspected: Any) -> Value? {
        traversal.visited = [ObjectIdentifier(raft)]
        traversal.budget = Self.costs.upperBound
        leaves = [:]
        let before: Int = cost
        let own: [Value.Child] = read(server, level: 0)?.children ?? []
        let state: Value = Value(.fields, children: own + [(Self.inspection, read(inspected, level: 0) ?? opaque)])
        cost = max(before + Self.costs.lowerBound, cost + Self.costs.upperBound - max(0, traversal.budget))
        return traversal.budget < 0 ? nil : state
    }

    /// Nil for a value with nothing to compare.
    private func read(_ value: Any, level: Int) -> Value? {
        guard level < Self.mostLevels else { return nil }
        func copy(_ inner: Any) -> Value { read(inner, level: level + 1) ?? opaque }
        switch traversal.open(value) {
        case .opaque, .overBudget: return nil
        case .scalar: return Self.text(of: value).map { Value(.scalar, $0) }
        case .optional(let wrapped): return wrapped.map(copy) ?? Value(.scalar, "nil")
        case .visited:
            references += 1
            return leaves[ObjectIdentifier(value as AnyObject)]
        case .fields(let properties, _): return fields(properties, of: value, level: level + 1)
        case .enumeration(let name, let payload):
            let inner: Value = copy(payload)
            return Value(.fields, name, children: inner.isStructure ? inner.children : [(".0", inner)])
        case .list(let elements):
            return collection(value, count: elements.count) {
                Value(.list, children: elements.enumerated().map { ("[\($0)]", copy($1.value)) })
            }
        case .table(let count, let rows):
            return collection(value, count: count) {
                Value(.table, children: rows().map { ("[\(copy($0).inFull)]", $1.map(copy) ?? Value(.scalar)) })
            }
        }
    }

    private func fields(_ properties: [Traversal.Property], of value: Any, level: Int) -> Value? {
        let before: Int = references
        var children: [Value.Child] = []
        for (name, child) in properties {
            guard isInCollection || !unread.contains(name) else { continue }
            let copy: Value? = read(child, level: level)
            if isTooLarge, !name.isEmpty {
                unread.insert(name)
                isTooLarge = false
                continue
            }
            guard let copy else { continue }
            children.append((name.isEmpty ? ".\(children.count)" : "." + name, copy))
        }
        let copy: Value? = children.isEmpty ? nil : Value(.fields, children: children)
        guard type(of: value) is AnyClass else { return copy }
        if references == before { leaves[ObjectIdentifier(value as AnyObject)] = copy }
        references += 1
        return copy
    }

    /// Each outermost collection has a budget of its own.
    private func collection(_ value: Any, count: Int, read: () -> Value) -> Value? {
        guard !isInCollection else { return cachedCollection(value, count: count, read: read) }
        let remaining: Int = traversal.budget
        traversal.budget = Self.costs.upperBound
        isInCollection = true
        defer {
            isInCollection = false
            isTooLarge = isTooLarge || traversal.budget < 0
            cost += Self.costs.upperBound - max(0, traversal.budget)
            traversal.budget = remaining
        }
        return cachedCollection(value, count: count, read: read)
    }

    private func cachedCollection(_ value: Any, count: Int, read: () -> Value) -> Value? {
        func address<Whole>(of whole: Whole) -> UInt { withUnsafeBytes(of: whole) { $0.load(as: UInt.self) } }
        let kind: ObjectIdentifier = ObjectIdentifier(type(of: value))
        if hasBuffer[kind] == nil {
            let name: Substring = String(reflecting: type(of: value)).prefix { $0 != "<" }
            hasBuffer[kind] = ["Swift.Array", "Swift.Dictionary", "Swift.Set"].contains(name)
        }
        let buffer: Buffer? =
            hasBuffer[kind] == true ? Buffer(type: kind, address: _openExistential(value, do: address)) : nil
        if let buffer, let known = buffers[buffer] { return known.copy }
        if count > traversal.budget { traversal.budget = -1 }
        guard traversal.budget >= 0 else { return nil }
        let before: Int = references
        let copy: Value = read()
        // An object can change inside an unchanged collection.
        if let buffer, references == before, traversal.budget >= 0 { buffers[buffer] = (value, copy) }
        return copy
    }

    private static func text(of scalar: Any) -> String? {
        // A random ID is written as in the record of a message, so that the two can be matched.
        switch scalar {
        case let number as Int: number >> 53 > 0 ? "0x" + String(number, radix: 16) : String(number)
        case let text as String: "\"" + text + "\""
        case let number as UInt64: number >> 53 > 0 ? "0x" + String(number, radix: 16) : String(number)
        case let number as Int64: text(of: Int(number))
        case let peer as Peer: peer.name
        case is [UInt8], is Data: oneLine(scalar)
        // Each server has its own clock.
        case is NodeClock.Instant: nil
        default: "\(scalar)"
        }
    }
}
