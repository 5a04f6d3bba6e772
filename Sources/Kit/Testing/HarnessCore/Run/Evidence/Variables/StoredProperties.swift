/// The stored properties of a solution's object, including nested ones. The labs' protocols do not expose a server's
/// store or its `matchIndex`, so reports and `labs play` find them by reflection.
package struct StoredProperties {
    package typealias Property = (name: String, value: Any)

    /// The properties at all levels, apart from those in logs and tables.
    package let all: [Property]

    /// A collection with more elements is a log or a table, and not a list of peers.
    static let mostElements: Int = 10
    static let mostLevels: Int = 8

    /// - Parameter other: an object whose properties are left out.
    package init(of object: Any, without other: AnyObject? = nil) {
        let traversal: Traversal = Traversal(of: object, budget: 10_000)
        if let other { traversal.visited = [ObjectIdentifier(other)] }
        func descendants(of value: Any, level: Int) -> [Property] {
            guard level < Self.mostLevels else { return [] }
            let children: [Property] =
                switch traversal.open(value) {
                case .optional(let wrapped?): [("", wrapped)]
                case .fields(let properties, _): properties
                case .enumeration(let name, let payload): [(name, payload)]
                case .list(let elements) where elements.count <= Self.mostElements: elements.map { ("", $0.value) }
                default: []
                }
            return children.flatMap { [$0] + descendants(of: $0.value, level: level + 1) }
        }
        all = descendants(of: object, level: 0).filter { !$0.name.isEmpty }
    }
}
