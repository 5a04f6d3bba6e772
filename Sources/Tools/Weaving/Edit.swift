/// One change to a solution, as a `.edit` file describes it. Sources/Tools/MaintainerCommands/README.md has the format.
package struct Edit {
    enum Target {
        /// A declaration in any file of a lab.
        case declaration(lab: String, name: String)
        /// Lines of a file that belong to no one declaration.
        case file(String)
        case write(String)
        case delete(String)
    }

    let target: Target
    /// The number of its `@@` line.
    let line: Int
    /// The code that it replaces, without spaces and comments.
    private(set) var old: [UInt8] = []
    private(set) var new: [String] = []

    /// Reads the edits that follow a variant's header.
    /// - Throws: `CommandError` with the line that is not understood.
    package static func all(in text: String) throws -> [Edit] {
        var edits: [Edit] = []
        for (number, line) in zip(1..., text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)) {
            if line.hasPrefix("@@") {
                edits.append(Edit(target: try target(line, number: number), line: number))
            } else if let last = edits.indices.last, let mark = line.unicodeScalars.first {
                let code = String(line.unicodeScalars.dropFirst())
                guard " +-".unicodeScalars.contains(mark) else {
                    throw CommandError("line \(number) must begin with @@, +, - or a space.")
                }
                if mark != "+" { edits[last].old += SourceFile.code(of: code) }
                if mark != "-" { edits[last].new.append(code) }
            }
        }
        return edits
    }

    private static func target(_ line: Substring, number: Int) throws -> Target {
        let words = line.split(separator: " ").dropFirst().map(String.init)
        let isPath = words.last?.wholeMatch(of: /\w+\/[\w+-]+\.swift/) != nil
        switch (words.first, words.count, isPath) {
        case ("write", 2, true): return .write(words[1])
        case ("delete", 2, true): return .delete(words[1])
        case (_, 1, true): return .file(words[0])
        case (_, 2, false) where !words[1].contains("/"): return .declaration(lab: words[0], name: words[1])
        default:
            throw CommandError(
                "line \(number) is not understood: write '@@ Lab2Raft Raft.run' or '@@ Lab2Raft/Raft.swift', the "
                    + "latter perhaps with 'write' or 'delete' before the file.")
        }
    }
}
