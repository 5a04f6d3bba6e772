/// The base solution to which bugs are added as branches that are selected at run time.
package struct WeavingBase {
    /// The files by path, such as `Lab2Raft/Raft.swift`.
    let texts: [String: String]
    /// The outlines of the files that could be parsed.
    let outlines: [String: SwiftOutline]
    /// The identifiers of each file.
    let words: [String: Set<String>]
    /// The names of protocol requirements. Outside code can call these even if the solution never refers to them.
    let requirements: Set<String>
    /// The types whose stored properties may be encoded, hashed or printed, because of a protocol that they adopt.
    let observableTypes: Set<String>
    /// Maps the name of each actor or protocol to its keyword, `actor` or `protocol`.
    let kinds: [String: String]

    private static let standardRequirements: Set<String> = [
        "encode", "hash", "hashValue", "description", "debugDescription", "customMirror", "rawValue", "allCases",
        "unownedExecutor", "callAsFunction", "makeIterator", "makeAsyncIterator",
    ]

    /// Uses the most common version of each file. Bugs change few files each, so this recovers their common base. Any
    /// other base would be correct too, but fewer bugs could be woven into it.
    /// - Parameter interfaces: the sources of the modules whose protocols the solutions adopt.
    package init(commonTo solutions: [[String: String]], interfaces: [String]) {
        texts = Dictionary(grouping: solutions.joined(), by: \.key).compactMapValues { versions in
            guard 2 * versions.count > solutions.count else { return nil }
            let counts = Dictionary(versions.map { ($0.value, 1) }, uniquingKeysWith: +)
            return counts.max { ($0.value, $0.key) < ($1.value, $1.key) }?.key
        }
        let tokens = texts.mapValues(SwiftToken.all)
        outlines = tokens.compactMapValues(SwiftOutline.init)
        words = tokens.mapValues { Set(($0 ?? []).filter(\.isWord).map(\.text)) }
        let protocols = interfaces.flatMap { SwiftOutline(SwiftToken.all(in: $0))?.flattened ?? [] }
            .filter { $0.keyword == "protocol" }
        requirements = Self.standardRequirements.union(protocols.flatMap(\.members).compactMap(\.name))
        let declarations = outlines.values.flatMap(\.flattened)
        let isolating = (protocols + declarations).filter { ["actor", "protocol"].contains($0.keyword) }
        kinds = Dictionary(isolating.map { ($0.typeName ?? "", $0.keyword) }, uniquingKeysWith: max)
        let adopters = declarations.filter { $0.isType || $0.keyword == "extension" }
            .filter { !Set($0.conformances).isSubset(of: ["Sendable", "Equatable"]) }
        observableTypes = Set(adopters.compactMap(\.typeName))
    }
}
