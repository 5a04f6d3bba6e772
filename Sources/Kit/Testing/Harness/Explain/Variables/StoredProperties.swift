import GradePolicy

/// The stored properties of a solution's object, including nested ones. The labs' protocols do not expose a server's
/// store or its `matchIndex`, so reports and `labs play` find them by reflection.
package struct StoredProperties {
    package typealias Property = (name: String, value: Any)

    private let root: Any
    private let module: String
    private var visited: Set<ObjectIdentifier>

    /// A collection with more elements is a log or a table, and not a list of peers.
    static let mostElements: Int = 10
    static let mostLevels: Int = 8

    /// - Parameter other: an object whose properties are left out.
    package init(of object: Any, without other: AnyObject? = nil) {
        root = object
        module = Self.module(of: object)
        visited = Set([other].compactMap { $0.map(ObjectIdentifier.init) })
    }

    /// The properties at all levels, apart from those in logs and tables.
    package var all: [Property] {
        var walk: StoredProperties = self
        return walk.descendants(of: root, level: 0).filter { !$0.name.isEmpty }
    }

    private mutating func descendants(of value: Any, level: Int) -> [Property] {
        guard level < Self.mostLevels, !(value is Int), !(value is [UInt8]) else { return [] }
        let mirror: Mirror = Mirror(reflecting: value)
        let children: [Property] =
            switch mirror.displayStyle {
            case .optional, .tuple: Self.properties(in: mirror)
            case .collection where mirror.children.count <= Self.mostElements: Self.properties(in: mirror)
            case .struct, .class, .enum: open(value) ?? []
            default: []
            }
        return children.flatMap { [$0] + descendants(of: $0.value, level: level + 1) }
    }

    /// The direct properties of a value. Nil if its type is not the solution's, or if the object was already visited.
    mutating func open(_ value: Any) -> [Property]? {
        let owner: String = Self.module(of: value)
        guard owner == module || LabName(startOf: owner) != nil else { return nil }
        if type(of: value) is AnyClass, !visited.insert(ObjectIdentifier(value as AnyObject)).inserted { return nil }
        return Self.properties(in: Mirror(reflecting: value))
    }

    /// A value without a label has an empty name.
    static func properties(in mirror: Mirror) -> [Property] {
        sequence(first: mirror, next: \.superclassMirror).flatMap(\.children).compactMap { label, value in
            guard let label, !label.hasPrefix(".") else { return ("", value) }
            return label == "$defaultActor" ? nil : (String(label.trimmingPrefix("$__lazy_storage_$_")), value)
        }
    }

    static func module(of value: Any) -> String { String(String(reflecting: type(of: value)).prefix { $0 != "." }) }
}
