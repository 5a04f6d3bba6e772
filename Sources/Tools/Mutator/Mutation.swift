/// A replacement of one piece of text.
struct Edit {
    /// Byte offsets from the start of the file.
    let range: Range<Int>
    let text: String

    static func insert(_ text: String, at place: Int) -> Edit { Edit(range: place..<place, text: text) }
}

/// The change that one mutant makes.
struct Mutation {
    /// The kind of mistake, for the table.
    let kind: String
    let edits: [Edit]
    /// The original and mutated text, if the edited lines do not describe the change well.
    var original: String?
    var mutated: String?
}

/// One mutant, as `labs mutants` sees it.
struct Mutant: Encodable {
    /// The value of `LAB_MUTANT` that selects this mutant. It changes whenever the source does.
    let id: Int
    let file: String
    let line: Int
    let function: String
    let kind: String
    let original: String
    let mutated: String
}

/// One source file, stored as bytes so that the parser's offsets can be used directly.
struct Source {
    /// Its path in the solution, such as `Lab2Raft/Log.swift`.
    let name: String
    private let bytes: [UInt8]

    init(name: String, text: String) {
        self.name = name
        bytes = Array(text.utf8)
    }

    var count: Int { bytes.count }

    /// The text of a range, with the edits applied.
    func text(_ range: Range<Int>, with edits: [Edit] = []) -> String {
        var result: [UInt8] = []
        var place = range.lowerBound
        // Edits at the same offset keep their order.
        for (_, edit) in edits.enumerated().sorted(by: { Self.precedes($0, $1) }) {
            result += bytes[place..<edit.range.lowerBound]
            result += Array(edit.text.utf8)
            place = edit.range.upperBound
        }
        return String(decoding: result + bytes[place..<range.upperBound], as: UTF8.self)
    }

    private static func precedes(_ left: (offset: Int, element: Edit), _ right: (offset: Int, element: Edit)) -> Bool {
        (left.element.range.lowerBound, left.offset) < (right.element.range.lowerBound, right.offset)
    }

    /// The line number of an offset, counted from 1.
    func line(at place: Int) -> Int { 1 + bytes[..<place].count { $0 == Self.newline } }

    /// The affected lines before and after the edits, each version joined into one line.
    func lines(around edits: [Edit]) -> (original: String, mutated: String) {
        let first = edits.map(\.range.lowerBound).min() ?? 0
        let last = edits.map(\.range.upperBound).max() ?? 0
        let start = bytes[..<first].lastIndex(of: Self.newline).map { $0 + 1 } ?? 0
        let end = bytes[last...].firstIndex(of: Self.newline) ?? bytes.count
        return (Self.folded(text(start..<end)), Self.folded(text(start..<end, with: edits)))
    }

    /// The first line of a statement, which identifies it.
    static func title(_ statement: String) -> String {
        let lines = statement.split(separator: "\n").filter { !$0.drop(while: \.isWhitespace).hasPrefix("//") }
        return folded(String(lines.first ?? "")) + (lines.count > 1 ? " ..." : "")
    }

    /// Joins text into one line, without comment lines or repeated spaces.
    static func folded(_ text: String) -> String {
        text.split(separator: "\n")
            .filter { !$0.drop(while: \.isWhitespace).hasPrefix("//") }
            .joined(separator: " ").split(separator: " ").joined(separator: " ")
    }

    private static let newline = UInt8(ascii: "\n")
}
