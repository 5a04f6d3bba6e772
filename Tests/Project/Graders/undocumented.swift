// undocumented GRAPHS WORDS: prints each public declaration in a folder of symbol graphs that no page shows or needs.
// The file WORDS holds the code that the pages quote. api.sh writes both.

import Foundation

struct Graph: Decodable {
    struct Module: Decodable { let name: String }
    struct Relationship: Decodable {
        struct Origin: Decodable { let identifier: String }

        let kind, source, target: String
        /// The requirement that the source satisfies, or the member that it overrides.
        let sourceOrigin: Origin?
    }

    let module: Module
    let symbols: [Symbol]
    let relationships: [Relationship]
}

struct Symbol: Decodable {
    struct Identifier: Decodable { let precise: String }
    struct Kind: Decodable { let identifier: String }
    struct Fragment: Decodable { let preciseIdentifier: String? }
    struct Location: Decodable {
        struct Position: Decodable { let line: Int }

        let uri: URL
        let position: Position
    }

    let identifier: Identifier
    let kind: Kind
    let pathComponents: [String]
    let declarationFragments: [Fragment]
    /// Nil if the compiler wrote the declaration.
    let location: Location?

    var id: String { identifier.precise }

    /// A page names an initialiser or a subscript by its type.
    var word: Substring? {
        pathComponents.map { $0.prefix { $0 != "(" } }.last { $0 != "init" && $0 != "subscript" }
    }
}

/// A solution has no package access, and `make docs` shows all of these modules.
let interface: Set<String> = ["LabKit", "MITKit", "Wire"]

let folder = URL(filePath: CommandLine.arguments[1])
let graphs: [Graph] = try FileManager.default.contentsOfDirectory(at: folder, includingPropertiesForKeys: nil)
    .map { try JSONDecoder().decode(Graph.self, from: Data(contentsOf: $0)) }
let quoted: String = try String(contentsOfFile: CommandLine.arguments[2], encoding: .utf8)
let words: Set<Substring> = Set(quoted.split { !$0.isLetter && !$0.isNumber && $0 != "_" })
let symbols: [String: Symbol] = Dictionary(graphs.flatMap(\.symbols).map { ($0.id, $0) }) { first, _ in first }
/// A type that a catalogue links to has a page in `make docs`, which shows all of its members.
let linked: Set<Substring> = Set(quoted.matches(of: /``(\w+)``/).map(\.1))

func isShown(_ symbol: Symbol) -> Bool {
    linked.contains(symbol.pathComponents[0][...]) || symbol.word.map(words.contains) ?? false
}

/// For each declaration, those that must be public if it is.
var needs: [String: [String]] = symbols.mapValues { $0.declarationFragments.compactMap(\.preciseIdentifier) }
/// The members of the kit's own types.
var members: Set<String> = []

for relationship in graphs.flatMap(\.relationships) {
    let (source, target): (String, String) = (relationship.source, relationship.target)
    guard let symbol = symbols[source], symbols[target] != nil else { continue }
    needs[source, default: []].append(target)
    let isRequirement: Bool = ["requirementOf", "defaultImplementationOf"].contains(relationship.kind)
    guard isRequirement || relationship.kind == "memberOf" else { continue }
    members.insert(source)
    let isCase: Bool = symbol.kind.identifier == "swift.enum.case"
    if isRequirement || isCase || relationship.sourceOrigin != nil || isShown(symbol) {
        needs[target, default: []].append(source)
    }
}

var pending: [String] = symbols.values.filter { !members.contains($0.id) && isShown($0) }.map(\.id)
pending += graphs.filter { interface.contains($0.module.name) }.flatMap(\.symbols).map(\.id)
var needed: Set<String> = []
while let id = pending.popLast() {
    if needed.insert(id).inserted { pending += needs[id, default: []] }
}

let lines: [String] = symbols.values.filter { !needed.contains($0.id) }.compactMap { symbol in
    symbol.location.map { "\($0.uri.path):\($0.position.line + 1): \(symbol.pathComponents.joined(separator: "."))" }
}
for line in lines.sorted() { print(line) }
