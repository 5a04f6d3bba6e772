import Foundation

extension SyntaxTree {
    /// A character of three bytes that Swift allows in comments and literals, and nowhere else.
    private static let marker: [UInt8] = Array("\u{e000}".utf8)

    /// The offsets at which a word is part of the code, and not of a comment or a literal.
    ///
    /// The compiler decides, by parsing a copy in which the word is overwritten with `marker`. A lexer of our own could
    /// be misled, for example by a quote in a regex literal, and would then hide code from the static check.
    /// - Parameters:
    ///   - word: at least three ASCII characters.
    ///   - harmless: what may follow the word.
    /// - Throws: `Problem` if there is no compiler.
    func offsetsInCode(of word: String, unlessFollowedBy harmless: [String] = []) throws -> [Int] {
        let offsets = offsets(of: word, in: 0..<text.count).filter { offset in
            !harmless.contains { text[(offset + word.utf8.count)...].starts(with: $0.utf8) }
        }
        guard !offsets.isEmpty else { return [] }
        // Overwrite only the end of the word, because a leading `#` may be the closing delimiter of a raw string.
        let shift = max(word.utf8.count - Self.marker.count, 1)
        var marked = text
        var markers = [Int]()
        for (count, offset) in offsets.enumerated() {
            let start = offset + shift + count * (shift + Self.marker.count - word.utf8.count)
            marked.replaceSubrange(start..<start + word.utf8.count - shift, with: Self.marker)
            markers.append(start)
        }
        let folder: TemporaryFolder = try TemporaryFolder()
        defer { folder.remove() }
        let path: String = "\(folder.path)/Marked.swift"
        try Data(marked).write(to: URL(fileURLWithPath: path))
        let parsed = try Tool.run(
            ["swiftc", "-frontend", "-parse", "-diagnostic-style", "llvm", "-suppress-warnings"] + Self.options
                + ["-module-name", Self.parsedModule, path], timeout: .seconds(30))
        if parsed.ending == .status(0) { return [] }
        let copy = SyntaxTree(text: marked, items: [])
        let errors = parsed.output.matches(of: /\.swift:([0-9]{1,7}):([0-9]{1,7}): error: invalid character/)
            .prefix(100).map { copy.offset(line: max(1, Int($0.1) ?? 1), column: Int($0.2) ?? 1) }
        let found = zip(offsets, markers).filter { errors.contains($1) }.map(\.0)
        // If the compiler failed without saying where, every occurrence counts.
        return found.isEmpty ? offsets : found
    }
}
