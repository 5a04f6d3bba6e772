import Foundation
import SimulatedWorld

/// Takes a solution's variables apart by reflection. It opens each object once, and stops when its budget is spent.
package final class Traversal {
    /// A value without a label has an empty name.
    package typealias Property = (name: String, value: Any)

    package enum Contents {
        case scalar
        case optional(Any?)
        /// `isOwn` is false for a tuple, and for a type of the kit.
        case fields([Property], isOwn: Bool)
        case enumeration(String, payload: Any)
        case list(Mirror.Children)
        /// The rows of a set have no value.
        case table(count: Int, rows: () -> [(key: Any, value: Any?)])
        /// Something with nothing to show, such as a closure, a task or the node.
        case opaque
        case visited, overBudget
    }

    private enum Shape { case scalar, optional, own, foreign, object, enumeration, list, table, opaque }

    /// How many more values may be opened. It is negative once one has been refused.
    package var budget: Int
    /// The objects that are not opened again.
    package var visited: Set<ObjectIdentifier> = []
    private let module: String
    private var shapes: [ObjectIdentifier: Shape] = [:]

    package init(of root: Any, budget: Int) {
        module = Self.module(of: root)
        self.budget = budget
    }

    package func open(_ value: Any) -> Contents {
        budget -= 1
        guard budget >= 0 else { return .overBudget }
        let type: ObjectIdentifier = ObjectIdentifier(type(of: value))
        let shape: Shape = shapes[type] ?? classify(value)
        shapes[type] = shape
        switch shape {
        case .scalar: return .scalar
        case .opaque: return .opaque
        case .optional: return .optional(Mirror(reflecting: value).children.first?.value)
        case .list: return .list(Mirror(reflecting: value).children)
        case .table: return (value as? any KeyedRows).map { .table(count: $0.count, rows: $0.rows) } ?? .opaque
        case .enumeration:
            return Mirror(reflecting: value).children.first.map { .enumeration($0 ?? "", payload: $1) } ?? .scalar
        case .own, .foreign, .object:
            if shape == .object, !visited.insert(ObjectIdentifier(value as AnyObject)).inserted { return .visited }
            return .fields(Self.properties(in: Mirror(reflecting: value)), isOwn: shape != .foreign)
        }
    }

    private static func properties(in mirror: Mirror) -> [Property] {
        var all: [Property] = []
        for (label, value) in mirror.children where label != "$defaultActor" {
            let name: String = label?.hasPrefix(".") == true ? "" : label ?? ""
            all.append((name.hasPrefix("$") ? String(name.trimmingPrefix("$__lazy_storage_$_")) : name, value))
        }
        return mirror.superclassMirror.map { all + properties(in: $0) } ?? all
    }

    private func classify(_ value: Any) -> Shape {
        let style: Mirror.DisplayStyle? = Mirror(reflecting: value).displayStyle
        if style == .optional { return .optional }
        if value is NodeClock || value is NodeRandom || value is Disk { return .opaque }
        let scalars: [Any.Type] = [
            String.self, Bool.self, Duration.self, UUID.self, [UInt8].self, Data.self, Peer.self,
            NodeClock.Instant.self,
        ]
        if scalars.contains(where: { $0 == type(of: value) }) || value is any Numeric || value is any RangeExpression {
            return .scalar
        }
        let owner: String = Self.module(of: value)
        let isOwn: Bool = owner == module || LabName(startOf: owner) != nil
        switch style {
        case .collection: return .list
        case .dictionary, .set: return .table
        case .tuple: return .foreign
        case .enum: return .enumeration
        case .struct: return isOwn ? .own : ["LabKit", "MITKit"].contains(owner) ? .foreign : .opaque
        case .class: return isOwn ? .object : .opaque
        default: return .opaque
        }
    }

    package static func module(of value: Any) -> String {
        String(String(reflecting: type(of: value)).prefix { $0 != "." })
    }
}

/// Reads a dictionary or a set without a mirror for each row.
package protocol KeyedRows {
    var count: Int { get }
    func rows() -> [(key: Any, value: Any?)]
    func row(_ key: Int) -> Any?
}

extension Dictionary: KeyedRows {
    package func rows() -> [(key: Any, value: Any?)] { map { ($0.key, .some($0.value)) } }
    package func row(_ key: Int) -> Any? {
        let index: Key? = (Key.self as? any BinaryInteger.Type)?.init(clamping: key) as? Key
        return index.flatMap { self[$0] }.map { $0 }
    }
}

extension Set: KeyedRows {
    package func rows() -> [(key: Any, value: Any?)] { map { ($0, nil) } }
    package func row(_ key: Int) -> Any? { nil }
}

extension Int {
    /// Reads a solution's variable of any integer type.
    package init?(integer value: Any) {
        guard let number = value as? Int ?? (value as? any BinaryInteger).map({ Int(clamping: $0) }) else { return nil }
        self = number
    }
}
