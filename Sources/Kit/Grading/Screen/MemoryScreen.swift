import Foundation

/// Judges a submission by where it leaves safe memory. The compiler tells, by the types of all expressions, whatever
/// they are called and whoever hands out the pointer (Swift Evolution, SE-0458).
struct MemoryScreen {
    /// Where the modules are that a lab builds on; nil for those of the toolchain alone.
    let modules: String?

    /// An expression that isn't safe, and what the compiler says of its parts.
    private struct Warning {
        let file: String
        let line: Int
        var notes: [Note] = []
    }

    private struct Note {
        /// From the beginning of the file.
        let place: Int
        let text: String

        /// Whether it speaks of a parameter that doesn't stand there: of `withUnsafeBytes(of: 3, Array.init)` the
        /// compiler makes a function that has one.
        func isImplied(in source: [UInt8]) -> Bool {
            guard let name = text.firstMatch(of: /reference to parameter '(\w+)'/)?.output.1 else { return false }
            let word = source.dropFirst(max(place, 0)).drop { $0 == UInt8(ascii: "`") }
                .prefix { $0 >= 128 || $0 == UInt8(ascii: "_") || isalnum(Int32($0)) != 0 }
            return !word.elementsEqual(name.utf8)
        }
    }

    /// What a lab holds that isn't let in.
    /// - Parameters:
    ///   - lab: the module.
    ///   - paths: where its files are, by their names such as `Lab2Raft/Raft.swift`.
    ///   - trees: what they hold, with the types of all expressions.
    /// - Throws: `Refusal` if the compiler doesn't understand them.
    func findings(in lab: String, paths: [String: String], trees: [String: SyntaxTree]) throws -> [ForbiddenUse] {
        let checked = try Tool.run(
            ["swiftc", "-typecheck", "-wmo", "-strict-memory-safety", "-diagnostic-style", "llvm"]
                + SyntaxTree.options + ["-module-name", lab] + (modules.map { ["-I", $0] } ?? [])
                + paths.values.sorted())
        guard checked.ending == .status(0), checked.output.utf8.count < Tool.longestOutput else {
            throw Refusal(lab, "cannot be checked: the compiler's memory safety check failed to run.")
        }
        let names = Dictionary(uniqueKeysWithValues: paths.map { ($1, $0) })
        let readers = trees.mapValues(ByteReaders.places)
        return warnings(in: checked.output) { path, line, column in
            guard let name = names[path], let tree = trees[name] else { return nil }
            return (name, tree.place(line: line, column: column))
        }
        .filter { warning in
            let source = trees[warning.file]?.text ?? []
            let notes = warning.notes.filter { !$0.isImplied(in: source) }
            return notes.isEmpty || !notes.allSatisfy { Self.isHarmless($0, readers[warning.file] ?? []) }
        }
        .map { warning in
            ForbiddenUse(
                file: warning.file, line: warning.line, name: Self.name(in: warning.notes.map(\.text)),
                reason: "is not memory-safe. withUnsafeBytes is allowed only to copy, as in { Array($0) } or "
                    + "{ $0.load(as: Int.self) }")
        }
    }

    private func warnings(
        in output: String, place: (_ path: String, _ line: Int, _ column: Int) -> (String, Int)?
    ) -> [Warning] {
        var warnings: [Warning] = []
        var isOfMemory = false
        for line in output.split(separator: "\n") {
            guard let said = line.wholeMatch(of: /(.+?):([0-9]+):([0-9]+): (warning|note): (.+)/),
                let row = Int(said.output.2), let column = Int(said.output.3)
            else { continue }
            let isWarning = said.output.4 == "warning"
            if isWarning { isOfMemory = said.output.5.hasSuffix("[#StrictMemorySafety]") }
            guard isOfMemory else { continue }
            let place = place(String(said.output.1), row, column)
            if isWarning {
                warnings.append(Warning(file: place?.0 ?? String(said.output.1), line: row))
            } else {
                // What stands in a file of others is no part of a reader.
                warnings[warnings.count - 1].notes.append(Note(place: place?.1 ?? -1, text: String(said.output.5)))
            }
        }
        return warnings
    }

    /// The name for people, out of sentences such as "reference to unsafe global function 'unsafeBitCast(_:to:)'",
    /// "reference to unsafe subscript 'subscript(unchecked:)'" and "reference to parameter 'p' involves unsafe type
    /// 'UnsafePointer<Int>'".
    private static func name(in notes: [String]) -> String {
        let types = notes.lazy.compactMap {
            $0.firstMatch(of: /unsafe [a-z ]*'.*?\b(Un\w+|Opaque\w+|unsafe\w+)/)?.output.1
        }
        let others = notes.lazy.compactMap {
            $0.firstMatch(of: /unsafe [a-z ]*'\W*(?:init\(|subscript\()?(\w+)/)?.output.1
        }
        return (types.first ?? others.first).map(String.init) ?? "unsafe"
    }

    // MARK: - Readers of bytes

    /// Whether a note speaks of `withUnsafeBytes` with a reader, or of something in a reader. What another function is
    /// given has a note of its own, at the reader's `{`.
    private static func isHarmless(_ note: Note, _ readers: [ClosedRange<Int>]) -> Bool {
        if readers.contains(where: { $0.lowerBound == note.place }) {
            return note.text.contains(/'(withUnsafeBytes|init)' has unsafe type/)
        }
        return readers.contains { $0.contains(note.place) }
            // All runs on one thread, and SourceScreen refuses those of functions.
            || note.text.hasPrefix("reference to nonisolated(unsafe) ")
            || note.text.hasSuffix("'withUnsafeBytes' involves unsafe type 'UnsafeRawBufferPointer'")
    }
}
