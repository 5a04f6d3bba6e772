/// A declaration at the top level of a file or in a type.
struct SwiftDeclaration {
    /// A slice of the file's tokens, so its indices are positions in the file.
    let tokens: ArraySlice<SwiftToken>
    /// The attributes and modifiers before the keyword.
    let modifiers: ArraySlice<SwiftToken>
    /// `func`, `var`, `struct` and so on.
    let keyword: String
    /// What is between its braces; nil if it has none, or has an initial value.
    let body: ArraySlice<SwiftToken>?
    /// The declarations in a type, an extension or a protocol.
    let members: [SwiftDeclaration]

    private static let types: Set<String> = ["struct", "class", "actor", "enum"]
    private static let containers: Set<String> = types.union(["extension", "protocol"])
    private static let named: Set<String> = types.union(["func", "var", "let", "typealias", "associatedtype"])
    private static let keywords: Set<String> =
        named.union(containers).union(["init", "deinit", "subscript", "case", "import", "operator", "precedencegroup"])
    private static let firstWords: Set<String> = keywords.union([
        "@", "#", "public", "package", "internal", "fileprivate", "private", "open", "static", "final", "mutating",
        "nonmutating", "nonisolated", "isolated", "indirect", "lazy", "weak", "unowned", "override", "convenience",
        "required", "consuming", "borrowing", "prefix", "postfix", "infix",
    ])
    private static let observers: Set<String> = ["willSet", "didSet"]
    private static let accessors: Set<String> =
        observers.union(["get", "set", "_read", "_modify", "mutating", "nonmutating", "@"])

    /// - Returns: nil if the tokens contain anything other than declarations, such as `#if`.
    static func all(in tokens: ArraySlice<SwiftToken>) -> [SwiftDeclaration]? {
        var rest: ArraySlice<SwiftToken> = tokens
        var all: [SwiftDeclaration] = []
        while let first = rest.first {
            guard first.text != "#", firstWords.contains(first.text),
                let keyword = rest.firstIndex(where: { $0.depth == first.depth && keywords.contains($0.text) })
            else { return nil }
            let next = rest[(keyword + 1)...].firstIndex {
                $0.depth == first.depth && $0.startsLine && firstWords.contains($0.text)
            }
            guard let declaration = SwiftDeclaration(rest[..<(next ?? rest.endIndex)], keyword: keyword) else {
                return nil
            }
            all.append(declaration)
            rest = rest[declaration.tokens.endIndex...]
        }
        return all
    }

    private init?(_ tokens: ArraySlice<SwiftToken>, keyword index: Int) {
        let depth = tokens[index].depth
        guard !tokens.contains(where: { $0.depth == depth && $0.text == ";" }) else { return nil }
        self.tokens = tokens
        modifiers = tokens[..<index]
        keyword = tokens[index].text
        let ends = keyword == "var" || keyword == "let" ? ["{", "="] : ["{"]
        let end = tokens.firstIndex { $0.depth == depth && ends.contains($0.text) }
        body = end.flatMap { tokens[$0].text == "{" ? tokens[($0 + 1)...].dropLast() : nil }
        guard body?.allSatisfy({ $0.depth > depth }) ?? true,
            let members = Self.containers.contains(keyword) ? Self.all(in: body ?? []) : []
        else { return nil }
        self.members = members
    }

    /// The tokens before the body.
    var head: ArraySlice<SwiftToken> { body.map { tokens[..<($0.startIndex - 1)] } ?? tokens }

    /// The identifier that it declares; nil for an initialiser, an operator, an extension and the like.
    var name: String? {
        tokens.dropFirst(modifiers.count + 1).first.flatMap {
            $0.isWord && Self.named.contains(keyword) ? $0.text : nil
        }
    }

    /// This declaration and all that are nested in it.
    var flattened: [SwiftDeclaration] { [self] + members.flatMap(\.flattened) }

    var isType: Bool { Self.types.contains(keyword) }

    /// The position of its `private` or `fileprivate`; `private(set)` does not count.
    var privateModifier: Int? {
        modifiers.indices.first { ["private", "fileprivate"].contains(tokens[$0].text) && tokens[$0 + 1].text != "(" }
    }

    /// Whether it is a stored property of instances, or a global variable.
    var isStored: Bool {
        (keyword == "var" || keyword == "let") && !modifiers.contains { $0.text == "static" }
            && body.map { Self.observers.contains($0.first?.text ?? "") } ?? true
    }

    /// Whether a stored property needs no initialiser.
    var hasInitialValue: Bool { head.contains { $0.text == "=" } || keyword == "var" && head.last?.text == "?" }

    /// Whether its body is a list of statements.
    var hasStatements: Bool {
        guard let body else { return false }
        return ["func", "init"].contains(keyword)
            || ["var", "subscript"].contains(keyword) && !Self.accessors.contains(body.first?.text ?? "")
    }

    /// The words in the inheritance clause of a type or an extension.
    var conformances: [String] {
        var generics = 0
        let outside = head.dropFirst(modifiers.count).prefix { $0.text != "where" }.filter {
            generics += $0.text == "<" ? 1 : $0.text == ">" ? -1 : 0
            return generics == 0
        }
        return outside.drop { $0.text != ":" }.filter(\.isWord).map(\.text)
    }

    /// The last part of the name of a type, or of the type that an extension extends.
    var typeName: String? {
        head.dropFirst(modifiers.count + 1).prefix { ![":", "<", "where"].contains($0.text) }.last?.text
    }

    /// The body's statements with explicit returns, so that they can be used as one branch of a combined function.
    var statements: String {
        guard let body, let first = body.first else { return "return" }
        let signature = head.filter { $0.depth == first.depth - 1 }.map(\.text)
        let hasResult = keyword == "var" || signature.contains("-") && signature.suffix(2) != [">", "Void"]
        guard hasResult else { return body.source + "\nreturn" }
        return (Self.isExpression(body) ? "return " : "") + body.source
    }

    /// Whether a body is one expression, whose value is returned implicitly.
    private static func isExpression(_ body: ArraySlice<SwiftToken>) -> Bool {
        guard let first = body.first, !["return", "throw", "while", "repeat", "do", "fatalError"].contains(first.text)
        else { return false }
        if ["if", "switch"].contains(first.text), body.contains(where: { $0.text == "return" }) { return false }
        return !zip(body, body.dropFirst()).contains { before, token in
            guard token.depth == first.depth else { return false }
            let beginsOperand = token.isWord || "([\"".contains(token.text.prefix(1))
            let continues = ["else", "as", "is"].contains(token.text) || [",", "try", "await"].contains(before.text)
            return token.text == ";" || token.startsLine && beginsOperand && !continues
        }
    }
}

/// A file as tokens and as declarations.
struct SwiftOutline {
    let tokens: [SwiftToken]
    let declarations: [SwiftDeclaration]

    /// - Returns: nil if the file cannot be parsed.
    init?(_ tokens: [SwiftToken]?) {
        guard let tokens, let declarations = SwiftDeclaration.all(in: tokens[...]) else { return nil }
        self.tokens = tokens
        self.declarations = declarations
    }

    var flattened: [SwiftDeclaration] { declarations.flatMap(\.flattened) }
}
