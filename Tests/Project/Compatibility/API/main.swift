// Compares public declarations, as symbol graphs list them, with those of earlier releases.
//   declarations GRAPHS              prints the declarations, one a line
//   declarations GRAPHS LIST...      prints those in the lists that code can no longer use as it did

import Foundation

struct Graph: Decodable {
    struct Fragment: Decodable { let kind, spelling: String }
    struct Availability: Decodable { let renamed: String? }
    struct Symbol: Decodable {
        let availability: [Availability]?
        let pathComponents: [String]
        let declarationFragments: [Fragment]
    }

    let symbols: [Symbol]
}

/// Splits a text at the commas outside brackets and strings, up to a bracket that closes an earlier one.
func split(_ text: Substring) -> (items: [String], rest: Substring) {
    var (items, depth, isQuoted, previous) = ([""], 0, false, Character(" "))
    for (index, character) in zip(text.indices, text) {
        if character == "\"" { isQuoted.toggle() }
        if !isQuoted, "([<".contains(character) { depth += 1 }
        if !isQuoted, ")]>".contains(character), previous != "-" { depth -= 1 }
        if depth < 0 { return (items.filter { !$0.isEmpty }, text[index...].dropFirst()) }
        if character == ",", depth == 0, !isQuoted {
            items.append("")
        } else {
            items[items.count - 1].append(character)
        }
        previous = character
    }
    return (items, "")
}

struct Declaration {
    /// Such as `World.sleep`.
    var name: String
    /// Each as `label: Type`, followed by ` = _` if it has a default.
    var parameters: [String] = []
    /// The effects and the result, a property's type, or what an alias stands for.
    var result: String

    var line: String { ([name, result] + parameters).joined(separator: " | ") }

    init(line: String) {
        let fields = line.components(separatedBy: " | ")
        (name, result, parameters) = (fields[0], fields[1], Array(fields.dropFirst(2)))
    }

    init(_ symbol: Graph.Symbol) {
        name = String(symbol.pathComponents.joined(separator: ".").prefix { $0 != "(" })
        let keywords = symbol.declarationFragments.filter { $0.kind == "keyword" }.map(\.spelling)
        var text = symbol.declarationFragments.filter { $0.kind != "internalParam" }.map(\.spelling).joined()
        // A nested type can be spelled with or without its parents.
        text = text.replacing(/\w+<[\w, ]+>\./, with: "").replacing(/nonisolated\(\w+\)\s/, with: "")
        if symbol.pathComponents.last?.contains("(") == true, let start = text.firstIndex(of: "(") {
            let (items, rest) = split(text[start...].dropFirst())
            parameters = items.map { $0.trimmed.replacing(/\s+:/, with: ":").replacing(/(?s) = .*/, with: " = _") }
            result = rest.trimmed
        } else if keywords.contains("let") || keywords.contains("var") {
            let isConstant = keywords.contains("let") || text.hasSuffix("{ get }")
            result = text.drop { $0 != ":" }.dropFirst().prefix { $0 != "{" }.trimmed + (isConstant ? "" : " { set }")
        } else {
            result = keywords.contains("typealias") ? "= " + text.drop { $0 != "=" }.dropFirst().trimmed : "type"
        }
        if keywords.contains("static") { name += " (static)" }
    }

    /// Whether every use of an earlier declaration still compiles.
    func replaces(_ old: Declaration) -> Bool {
        guard [old.result, old.result + " { set }"].contains(result) || old.result == "type" && result.hasPrefix("= ")
        else { return false }
        var wanted = old.parameters[...]
        for parameter in parameters {
            if let next = wanted.first, [next, next + " = _"].contains(parameter) {
                wanted.removeFirst()
            } else if !parameter.hasSuffix(" = _") {
                return false
            }
        }
        return wanted.isEmpty
    }
}

extension StringProtocol {
    var trimmed: String { trimmingCharacters(in: .whitespaces) }
}

let folder = CommandLine.arguments[1]
let symbols = try FileManager.default.contentsOfDirectory(atPath: folder).flatMap { file in
    try JSONDecoder().decode(Graph.self, from: Data(contentsOf: URL(filePath: "\(folder)/\(file)"))).symbols
}
let current = symbols.map(Declaration.init)
let lists = CommandLine.arguments.dropFirst(2)
if lists.isEmpty { print(Set(current.map(\.line)).sorted().joined(separator: "\n")) }

/// The new name of each type that has been renamed.
let aliases = Dictionary(
    symbols.filter { Declaration($0).result.hasPrefix("= ") }.compactMap { alias in
        alias.availability?.compactMap(\.renamed).first.map {
            (alias.pathComponents[alias.pathComponents.count - 1], $0)
        }
    }
) { first, _ in first }
let byName = Dictionary(grouping: current, by: \.name)
for list in lists {
    for line in try String(contentsOfFile: list, encoding: .utf8).split(separator: "\n").map(String.init) {
        let renamed = line.replacing(/\w+/) { aliases[String($0.output)] ?? String($0.output) }
        let isKept = [line, renamed].map(Declaration.init(line:)).contains { old in
            byName[old.name, default: []].contains { $0.replaces(old) }
        }
        if !isKept { print(line) }
    }
}
