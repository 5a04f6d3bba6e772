/// A bug, written as additions to its base that have no effect unless the bug is selected.
///
/// Each declaration that the bug adds, removes or redeclares is renamed throughout the bug's source, for example to
/// `heartbeat_bug17`, which preserves behaviour. The source then differs from the base only in declarations that no
/// other code refers to, and in function bodies, which become branches.
package struct WovenBug {
    /// Why a bug must be built alone.
    package struct Obstacle: Error, Equatable {
        package let reason: String
    }

    enum Change {
        /// A replacement body for a function, a computed property or an initialiser of the base. `hops` says whether it
        /// begins with a hop to its actor.
        case body(of: SwiftDeclaration, hops: Bool, statements: String)
        /// A declaration that goes before the token at a position.
        case addition(before: Int, source: String)
    }

    /// The positive value of `LAB_BUG` that selects this bug.
    package let number: Int
    /// The changes to each file, by path.
    private(set) var changes: [String: [Change]] = [:]

    private let base: WeavingBase
    /// The files that the bug changes, before any renaming.
    private var edited: [String: SwiftOutline] = [:]
    private var renamed: Set<Name> = []

    private struct Name: Hashable {
        let word: String
        /// The only file in which it is visible; nil if it is not private.
        let file: String?
    }

    /// Tokens that suggest a side effect in a property's initial value, such as starting a task or drawing a random
    /// number. The node's methods are not listed, because an initial value cannot access the node.
    private static let effects: Set<String> = ["{", "Task", "random", "shuffled", "UUID", "Date", "now"]

    private var suffix: String { "_bug\(number)" }

    /// - Parameter texts: the whole solution with the bug.
    package init(number: Int, texts: [String: String], base: WeavingBase) throws(Obstacle) {
        self.number = number
        self.base = base
        guard Set(texts.keys) == Set(base.texts.keys) else { throw Obstacle(reason: "it adds or removes a file") }
        for (path, text) in texts where text != base.texts[path] {
            edited[path] = try Self.understood(SwiftOutline(SwiftToken.all(in: text)), path)
        }
        // Renaming changes the declarations that use the name, which may then need renaming too. Repeat until nothing
        // changes.
        var count: Int
        repeat {
            count = renamed.count
            changes = [:]
            let names = renamed
            for path in texts.keys.sorted() { try compare(path, renaming: names) }
        } while renamed.count > count
    }

    private static func understood(_ outline: SwiftOutline?, _ path: String) throws(Obstacle) -> SwiftOutline {
        guard let outline else { throw Obstacle(reason: "\(path) is not understood") }
        return outline
    }

    private mutating func compare(_ path: String, renaming names: Set<Name>) throws(Obstacle) {
        let words = Set(names.filter { $0.file == nil || $0.file == path }.map(\.word))
        guard edited[path] != nil || !words.isDisjoint(with: base.words[path] ?? []) else { return }
        let old = try Self.understood(base.outlines[path], path)
        // If the bug adds a private `name`, leave `other.name` alone: it is probably another type's member. A wrong
        // guess fails the build.
        let local = words.subtracting(names.filter { $0.file == nil }.map(\.word))
            .subtracting(old.flattened.compactMap(\.name))
        var tokens = (edited[path] ?? old).tokens
        for index in tokens.indices where tokens[index].isWord && words.contains(tokens[index].text) {
            let before = tokens[..<index].suffix(2).map(\.text)
            let isForeign = before.last == "." && !["self", "Self", "."].contains(before[0])
            if !isForeign || !local.contains(tokens[index].text) { tokens[index].text += suffix }
        }
        let new = try Self.understood(SwiftOutline(tokens), path)
        changes[path] = try compare(old.declarations, new.declarations, in: nil, path, end: old.tokens.count)
    }

    /// - Parameter end: the position at which new declarations are added.
    private mutating func compare(
        _ old: [SwiftDeclaration], _ new: [SwiftDeclaration], in owner: SwiftDeclaration?, _ path: String, end: Int
    ) throws(Obstacle) -> [Change] {
        var removed: [SwiftDeclaration] = old
        var changes: [Change] = []
        for declaration in new {
            let isOpen = declaration.hasStatements || declaration.isType || declaration.keyword == "extension"
            let match = removed.firstIndex { isOpen ? $0.head == declaration.head : $0.tokens == declaration.tokens }
            guard let match, removed[match].hasStatements == declaration.hasStatements else {
                changes.append(.addition(before: end, source: try add(declaration, to: owner, path)))
                continue
            }
            let original = removed.remove(at: match)
            if original.tokens == declaration.tokens { continue }
            if declaration.hasStatements {
                let hops = try hops(original, in: owner)
                changes.append(.body(of: original, hops: hops, statements: declaration.statements))
            } else {
                changes += try compare(
                    original.members, declaration.members, in: original, path, end: original.tokens.endIndex - 1)
            }
        }
        // The order of stored properties and of cases shows in encodings and in comparisons.
        let before = Self.layout(of: old, within: new)
        let after = Self.layout(of: new, within: old)
        guard before == after else { throw Obstacle(reason: "it reorders stored properties or cases") }
        for declaration in removed where declaration.keyword != "import" {
            guard !declaration.isType, declaration.keyword != "typealias" else {
                throw Obstacle(reason: "it changes or removes the type \(declaration.name ?? "")")
            }
            _ = try add(declaration, to: owner, path)
        }
        return changes
    }

    /// Whether a function is async and isolated to its actor.
    private func hops(_ function: SwiftDeclaration, in owner: SwiftDeclaration?) throws(Obstacle) -> Bool {
        let depth = function.tokens.first?.depth
        guard function.head.contains(where: { $0.text == "async" && $0.depth == depth }) else { return false }
        let kind = owner?.keyword == "extension" ? base.kinds[owner?.typeName ?? ""] : owner?.keyword
        let modifiers = function.modifiers.map(\.text)
        let attributes = (modifiers + (owner?.modifiers.map(\.text) ?? [])).count { $0 == "@" }
        guard kind != "protocol", function.keyword != "init", !function.head.contains(where: { $0.text == "isolated" }),
            attributes == modifiers.count(where: { $0 == "discardableResult" })
        else { throw Obstacle(reason: "the isolation of '\(function.head.source)' is not known") }
        return kind == "actor" && !modifiers.contains("nonisolated") && !modifiers.contains("static")
    }

    private static func layout(of members: [SwiftDeclaration], within others: [SwiftDeclaration]) -> [[SwiftToken]] {
        members.filter { member in
            (member.isStored || member.keyword == "case") && others.contains { $0.tokens == member.tokens }
        }
        .map { Array($0.tokens) }
    }

    /// Makes sure that a declaration can be present without affecting the code that does not mention it.
    /// - Returns: its source.
    private mutating func add(
        _ declaration: SwiftDeclaration, to owner: SwiftDeclaration?, _ path: String
    ) throws(Obstacle) -> String {
        var tokens = declaration.tokens
        if declaration.keyword == "import" { return tokens.source }
        if declaration.keyword == "extension", declaration.conformances.isEmpty {
            for member in declaration.members { _ = try add(member, to: declaration, path) }
            return tokens.source
        }
        guard let name = declaration.name else { throw Obstacle(reason: "it changes '\(declaration.head.source)'") }
        if !name.hasSuffix(suffix) { try rename(name, declaredIn: path) }
        if declaration.isType {
            // Renaming must not be observable, but RPC names appear in the trace, and property and case names appear in
            // encodings.
            let fields = declaration.flattened.filter { $0.isStored || $0.keyword == "case" }
            let words = fields.flatMap { $0.isStored ? [$0.name ?? ""] : $0.tokens.map(\.text) }
            guard !tokens.contains(where: { $0.text == "RPC" }), !words.contains(where: { $0.hasSuffix(suffix) }) else {
                throw Obstacle(reason: "the names in its type \(name) matter")
            }
        } else if declaration.isStored, let owner {
            guard owner.keyword == "actor" || !base.observableTypes.contains(owner.typeName ?? "") else {
                throw Obstacle(reason: "it changes the stored properties of \(owner.typeName ?? "")")
            }
            // Every instance computes the initial value, whichever bug is selected.
            let value = declaration.head.drop { $0.text != "=" }
            guard declaration.hasInitialValue, !value.contains(where: { Self.effects.contains($0.text) }) else {
                throw Obstacle(reason: "its property \(name) has no initial value, or one with effects")
            }
            // A private property would make the memberwise initialiser private.
            if owner.keyword == "struct", let index = declaration.privateModifier { tokens.remove(at: index) }
        }
        return tokens.source
    }

    private mutating func rename(_ word: String, declaredIn path: String) throws(Obstacle) {
        let namesakes = [base.outlines[path], edited[path]].flatMap { $0?.flattened ?? [] }.filter { $0.name == word }
        let isPrivate = namesakes.allSatisfy { $0.privateModifier != nil }
        guard word != "CodingKeys", isPrivate || !base.requirements.contains(word) else {
            throw Obstacle(reason: "a protocol may ask for its \(word)")
        }
        renamed.insert(Name(word: word, file: isPrivate ? path : nil))
    }
}
