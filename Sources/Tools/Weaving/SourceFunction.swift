/// A function, initialiser or constant of a solution.
package struct SourceFunction: Hashable {
    /// Such as `Lab2Raft/Raft.swift`.
    package let path: String
    /// Such as `Raft.run`. An overload also has the type or label of its first parameter: `Raft.handle(RequestVote)`.
    package let name: String
    /// The indexes of its lines in the file.
    package let lines: Range<Int>
    /// Its documentation comment and its code, without the indentation that they share.
    package let text: [String]

    static func all(in file: SourceFile, at path: String) -> [SourceFunction] {
        let functions = file.declarations.flatMap { name, ranges in
            ranges.compactMap { range -> SourceFunction? in
                let first = file.code[range.lowerBound]
                let head = file.lines[first.index]
                guard ["func ", "init(", "static let "].contains(where: { head.contains($0) }) else { return nil }
                let lines = first.index..<file.code[range.upperBound - 1].index + 1
                let comment = file.lines[..<first.index].reversed().prefix { $0.drop { $0 == " " }.hasPrefix("///") }
                let text = (comment.reversed() + file.lines[lines]).map { String($0.dropFirst(first.indentation)) }
                let suffix = ranges.count > 1 ? "(\(firstParameter(in: file.lines[lines].joined())))" : ""
                return SourceFunction(path: path, name: name + suffix, lines: lines, text: text)
            }
        }
        return functions.sorted { $0.lines.lowerBound < $1.lines.lowerBound }
    }

    private static func firstParameter(in code: String) -> String {
        let words = code.drop { $0 != "(" }.prefix { $0 != ")" }.split { " (:,?".contains($0) }
        return words.first == "_" && words.count > 2 ? String(words[2]) : words.first.map { "\($0):" } ?? ""
    }
}
