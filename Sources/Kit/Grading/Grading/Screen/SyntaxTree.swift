import Foundation

/// The compiler's syntax tree of a source file, decoded from JSON. It is never changed, so threads may share it.
struct SyntaxTree: @unchecked Sendable {
    typealias Node = [String: Any]

    let text: [UInt8]
    /// The top-level declarations.
    let items: [Node]

    /// The options of a submission's build that affect which code is compiled. `SourceScreen.directives` refuses the
    /// conditions that could still differ between the build and this check.
    static let options = [
        "-parse-as-library", "-swift-version", "6", "-enable-upcoming-feature", "NonisolatedNonsendingByDefault",
        "-D", "DEBUG", "-D", "SWIFT_PACKAGE", "-D", "SWIFT_MODULE_RESOURCE_BUNDLE_UNAVAILABLE",
    ]

    /// The module's name while a single file is parsed.
    static let parsedModule: String = "Parsed"

    /// Parses a file, without resolving names.
    /// - Throws: `Refusal` if that fails, because code that cannot be checked must not run.
    init(_ path: String, shownAs name: String) throws {
        text = Self.text(of: path)
        let parsed = try Tool.run(
            ["swiftc", "-frontend", "-dump-parse", "-dump-ast-format", "json", "-suppress-warnings"] + Self.options + [
                "-module-name", Self.parsedModule, path,
            ], timeout: .seconds(30))
        guard parsed.ending == .status(0), let start = parsed.output.firstIndex(of: "{"),
            let root = Self.root(parsed.output[start...])
        else { throw Refusal(name, "cannot be checked: the compiler could not parse it.") }
        // A file with only comments has no items.
        items = root["items"] as? [Node] ?? []
    }

    private static func root(_ json: some StringProtocol) -> Node? {
        let root = try? JSONSerialization.jsonObject(with: Data(json.utf8))
        return (root ?? (try? JSONSerialization.jsonObject(with: Data(repaired(json))))) as? Node
    }

    /// Repairs Swift 6.3's invalid JSON. It omits the closing `}` of a type such as `@Sendable () -> Void`, and then
    /// writes the following elements of a list as fields with empty names.
    private static func repaired(_ json: some StringProtocol) -> [UInt8] {
        let json = Array(json.replacingOccurrences(of: #","":"#, with: ",").utf8)
        let attributed = Array(#"{"_kind":"type_attributed""#.utf8)
        var closed: [UInt8] = []
        var open: [Bool] = []
        var isText: Bool = false
        var isEscaped: Bool = false
        for (index, byte) in json.enumerated() {
            closed.append(byte)
            if isText {
                isText = isEscaped || byte != UInt8(ascii: "\"")
                isEscaped = !isEscaped && byte == UInt8(ascii: "\\")
            } else if byte == UInt8(ascii: "\"") {
                isText = true
            } else if byte == UInt8(ascii: "{") {
                open.append(json[index...].starts(with: attributed))
            } else if byte == UInt8(ascii: "}") {
                _ = open.popLast()
                while open.last == true {
                    closed.append(byte)
                    open.removeLast()
                }
            }
        }
        return closed
    }

    init(text: [UInt8], items: [Node]) {
        self.text = text
        self.items = items
    }

    /// Type-checks a lab. These trees also have the type of each expression, and the declaration that each name refers
    /// to.
    /// - Parameter modules: the folder with the compiled modules that it imports; nil if it needs only the toolchain's.
    /// - Returns: the trees, by path.
    /// - Throws: `Refusal` unless there is exactly one tree for each file.
    static func typed(_ lab: String, paths: [String], modules: String?) throws -> [String: SyntaxTree] {
        let checked = try Tool.run(
            [
                "swiftc", "-dump-ast", "-Xfrontend", "-dump-ast-format", "-Xfrontend", "json", "-suppress-warnings",
                // One compiler process for all files.
                "-enable-batch-mode", "-driver-batch-count", "1",
            ] + options + ["-module-name", lab] + (modules.map { ["-I", $0] } ?? []) + paths.sorted())
        // The trees are concatenated. A string literal cannot imitate this separator, because its quotes would be
        // escaped.
        let beginning = #"{"_kind":"source_file","#
        let files = checked.output.components(separatedBy: beginning).dropFirst().compactMap { root(beginning + $0) }
        let trees = files.compactMap { file in
            (file["filename"] as? String).map { path in
                (path, SyntaxTree(text: Self.text(of: path), items: file["items"] as? [Node] ?? []))
            }
        }
        guard checked.ending == .status(0), trees.map(\.0).sorted() == paths.sorted() else {
            throw Refusal(lab, "cannot be checked: the compiler could not resolve its names.")
        }
        return Dictionary(uniqueKeysWithValues: trees)
    }

    private static func text(of path: String) -> [UInt8] {
        Array(FileManager.default.contents(atPath: path) ?? Data())
    }

    /// The top-level declarations, with each type replaced by its members. Checks that recognise local variables by
    /// name treat each of these as a separate scope.
    var functions: [Node] { items.flatMap { $0.members.isEmpty ? [$0] : $0.members } }

    /// Visits every node, parents first, with the smallest range of text that is known to contain it.
    func walk(_ visit: (_ node: Node, _ range: Range<Int>) -> Void) {
        for item in items { Self.walk(item, 0..<text.count, visit) }
    }

    static func walk(_ value: Any, _ range: Range<Int>, _ visit: (Node, Range<Int>) -> Void) {
        if let node = value as? Node {
            var inner = range
            if let own = node.extent, range.contains(own.lowerBound) {
                inner = own.lowerBound..<min(own.upperBound + 1, range.upperBound)
            }
            visit(node, inner)
            for key in node.keys.sorted() { node[key].map { walk($0, inner, visit) } }
        } else if let list = value as? [Any] {
            for item in list { walk(item, range, visit) }
        }
    }

    /// The line of the first occurrence of a word within a range.
    func line(of word: String, in range: Range<Int>) -> Int? { offsets(of: word, in: range).first.map(line(at:)) }

    /// The offsets within a range at which a whole word begins.
    func offsets(of word: String, in range: Range<Int>) -> [Int] {
        let bytes = Array(word.utf8)
        func isPartOfWord(_ index: Int) -> Bool {
            text.indices.contains(index) && (isalnum(Int32(text[index])) != 0 || text[index] == UInt8(ascii: "_"))
        }
        // `@` and `#` begin a word even directly after another.
        let beginsWithSign = word.hasPrefix("@") || word.hasPrefix("#")
        return (range.lowerBound...range.upperBound).filter { offset in
            offset < text.count && text[offset] == bytes.first && text[offset...].starts(with: bytes)
                && (beginsWithSign || !isPartOfWord(offset - 1)) && !isPartOfWord(offset + bytes.count)
        }
    }

    func line(at offset: Int) -> Int { 1 + text.prefix(offset).count { $0 == UInt8(ascii: "\n") } }

    /// Lines and columns count from 1, and columns are in bytes.
    func offset(line: Int, column: Int) -> Int {
        let lines = text.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        return (lines.dropFirst(line - 1).first?.startIndex ?? text.count) + column - 1
    }
}
