import Foundation
import SimulatedWorld

/// Copies a server's variables by reflection, without those of its Raft.
final class StateReader {
    /// The label under which a state holds the result of `inspect()`.
    static let inspection: String = ".inspect()"

    private enum Shape {
        case text, number, plain, bytes, peer, optional, structure, object, enumeration, opaque
        case collection(Mirror.DisplayStyle, hasBuffer: Bool)
    }

    private struct Buffer: Hashable {
        let type: ObjectIdentifier
        let address: UInt
    }

    /// How many values have been read. It measures the cost without a clock.
    private(set) var cost: Int = 0
    private var shapes: [ObjectIdentifier: Shape] = [:]
    /// Keeping a collection makes its owner copy it before a change, so the same address means the same contents.
    private var buffers: [Buffer: (original: Any, copy: Value)] = [:]
    private var visited: Set<ObjectIdentifier> = []
    private var references: Int = 0
    private var module: String?

    private static let mostLevels: Int = 24
    private let opaque: Value = Value(.scalar, "…")

    func state(of server: Any, without raft: AnyObject, inspected: Any) -> Value {
        module = module ?? Self.module(of: server)
        visited = [ObjectIdentifier(raft)]
        let own: [Value.Child] = read(server, level: 0)?.children ?? []
        return Value(.fields, children: own + [(Self.inspection, read(inspected, level: 0) ?? opaque)])
    }

    /// Nil for a value with nothing to compare, such as a closure, a task or the node.
    private func read(_ value: Any, level: Int) -> Value? {
        cost += 1
        guard level < Self.mostLevels else { return nil }
        switch shape(of: value) {
        case .opaque: return nil
        case .text: return Value(.scalar, "\"" + (value as? String ?? "") + "\"")
        case .number: return Value(.scalar, Self.text(ofNumber: value))
        case .plain: return Value(.scalar, "\(value)")
        case .bytes: return Value(.scalar, oneLine(value))
        case .peer: return Value(.scalar, (value as? Peer)?.name ?? "")
        case .optional:
            guard let wrapped = Mirror(reflecting: value).children.first else { return Value(.scalar, "nil") }
            return read(wrapped.value, level: level + 1) ?? opaque
        case .structure: return fields(of: value, level: level + 1)
        case .object:
            references += 1
            let object: ObjectIdentifier = ObjectIdentifier(value as AnyObject)
            guard visited.insert(object).inserted else { return nil }
            // Only cycles are cut. Two tables may share an object on one server, and hold copies on another.
            defer { visited.remove(object) }
            return fields(of: value, level: level + 1)
        case .enumeration:
            guard let payload = Mirror(reflecting: value).children.first else { return Value(.scalar, "\(value)") }
            let inner: Value = read(payload.value, level: level + 1) ?? opaque
            return Value(.fields, payload.label ?? "", children: inner.isStructure ? inner.children : [(".0", inner)])
        case .collection(let style, let hasBuffer):
            guard hasBuffer else { return rows(of: value, style, level: level + 1) }
            func address<Whole>(of whole: Whole) -> UInt { withUnsafeBytes(of: whole) { $0.load(as: UInt.self) } }
            let buffer: Buffer = Buffer(
                type: ObjectIdentifier(type(of: value)), address: _openExistential(value, do: address))
            if let known = buffers[buffer] { return known.copy }
            let before: Int = references
            let copy: Value = rows(of: value, style, level: level + 1)
            // An object can change inside an unchanged collection.
            if references == before { buffers[buffer] = (value, copy) }
            return copy
        }
    }

    private func fields(of value: Any, level: Int) -> Value? {
        var children: [Value.Child] = []
        var mirror: Mirror? = Mirror(reflecting: value)
        while let current = mirror {
            for (label, child) in current.children {
                guard let label, let copy = read(child, level: level) else { continue }
                children.append((label.utf8.first == UInt8(ascii: ".") ? label : "." + label, copy))
            }
            mirror = current.superclassMirror
        }
        return children.isEmpty ? nil : Value(.fields, children: children)
    }

    private func rows(of value: Any, _ style: Mirror.DisplayStyle, level: Int) -> Value {
        func copy(_ value: Any) -> Value { read(value, level: level) ?? opaque }
        if let table = value as? any Table {
            return Value(.table, children: table.rows.map { ("[\(copy($0).inFull)]", copy($1)) })
        }
        let elements: [Value] = Mirror(reflecting: value).children.map { copy($0.value) }
        return style == .set
            ? Value(.table, children: elements.map { ("[\($0.inFull)]", Value(.scalar)) })
            : Value(.list, children: elements.enumerated().map { ("[\($0)]", $1) })
    }

    /// A random ID is written as in the record of a message, so that the two can be matched.
    private static func text(ofNumber value: Any) -> String {
        guard
            let number = value as? Int ?? (value as? UInt64).flatMap(Int.init(exactly:))
                ?? (value as? Int64).map(Int.init)
        else { return "0x" + String(value as? UInt64 ?? 0, radix: 16) }
        return number >> 53 > 0 ? "0x" + String(number, radix: 16) : String(number)
    }

    private func shape(of value: Any) -> Shape {
        let type: ObjectIdentifier = ObjectIdentifier(type(of: value))
        if let known = shapes[type] { return known }
        let shape: Shape = classify(value)
        shapes[type] = shape
        return shape
    }

    private func classify(_ value: Any) -> Shape {
        let style: Mirror.DisplayStyle? = Mirror(reflecting: value).displayStyle
        if style == .optional { return .optional }
        if value is String { return .text }
        if value is Int || value is UInt64 || value is Int64 { return .number }
        if value is any Numeric || value is Bool || value is Duration || value is UUID { return .plain }
        if type(of: value) == [UInt8].self || value is Data { return .bytes }
        if value is Peer { return .peer }
        // Each server has its own clock.
        if value is NodeClock.Instant || value is NodeClock || value is NodeRandom || value is Disk { return .opaque }
        let owner: String = Self.module(of: value)
        let isOwn: Bool = owner == module || LabName(startOf: owner) != nil
        switch style {
        case .collection, .dictionary, .set:
            let name: Substring = String(reflecting: type(of: value)).prefix { $0 != "<" }
            return .collection(
                style ?? .set, hasBuffer: ["Swift.Array", "Swift.Dictionary", "Swift.Set"].contains(name))
        case .tuple: return .structure
        case .enum: return .enumeration
        case .struct: return isOwn || ["LabKit", "MITKit"].contains(owner) ? .structure : .opaque
        case .class: return isOwn ? .object : .opaque
        default: return .opaque
        }
    }

    private static func module(of value: Any) -> String {
        String(String(reflecting: type(of: value)).prefix { $0 != "." })
    }
}

/// Reads a dictionary without a mirror for each row.
protocol Table {
    var rows: [(Any, Any)] { get }
    func row(_ key: Int) -> Any?
}

extension Dictionary: Table {
    var rows: [(Any, Any)] { map { ($0.key, $0.value) } }
    func row(_ key: Int) -> Any? { (key as? Key).flatMap { self[$0] }.map { $0 } }
}
