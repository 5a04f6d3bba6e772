import Foundation

/// A change to one line that a person might have written, so that its style does not give it away.
struct Mistake {
    /// An edit as the mutator prints it.
    struct Edit: Decodable {
        let function: String
        let kind: String
        /// Byte offsets in the file.
        let start: Int
        let end: Int
        let text: String
    }

    /// A path in the submission, such as `Lab2Raft/Raft.swift`.
    let file: String
    let function: String
    /// Counted from 1.
    let line: Int
    let original: String
    /// Nil if the line is removed.
    let changed: String?
    /// How likely a change of this kind is to break the protocol without a crash, from 0 to 1.
    let promise: Double

    /// Names the line even after other lines have moved.
    var place: String { "\(file): \(function): \(original.trimmingCharacters(in: .whitespacesAndNewlines))" }

    /// - Parameter lines: those of the file, from `lines(of:)`.
    /// - Returns: nil if the edit spans lines, or would look planted.
    init?(_ edit: Edit, in file: String, lines: [String]) {
        var (index, offset): (Int, Int) = (0, 0)
        while index < lines.count, offset + lines[index].utf8.count < edit.start {
            offset += lines[index].utf8.count + 1
            index += 1
        }
        guard index < lines.count, offset <= edit.start, edit.start <= edit.end,
            edit.end <= offset + lines[index].utf8.count
        else { return nil }
        let bytes: [UInt8] = Array(lines[index].utf8)
        let parts: [String] = [0, edit.start - offset, edit.end - offset, bytes.count].windows.map {
            String(decoding: bytes[$0], as: UTF8.self)
        }
        guard let rewrite = Rewrite(edit, before: parts[0], old: parts[1], after: parts[2]),
            rewrite.line != nil || Self.leavesNoTrace(removing: index, from: lines)
        else { return nil }
        (self.file, function, line) = (file, edit.function, index + 1)
        (original, changed, promise) = (lines[index], rewrite.line, rewrite.promise)
    }

    /// Splits at line feeds alone, so that the lines keep their offsets.
    static func lines(of file: Data) -> [String] {
        file.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).map {
            String(decoding: $0, as: UTF8.self)
        }
    }

    func applied(to lines: [String]) -> [String] {
        lines[..<(line - 1)] + [changed].compactMap(\.self) + lines[line...]
    }

    /// A comment without its statement, an empty block or a double gap would show where a line was.
    private static func leavesNoTrace(removing index: Int, from lines: [String]) -> Bool {
        guard index > 0, index + 1 < lines.count else { return false }
        let (above, below): (String, String) = (lines[index - 1].trimmed, lines[index + 1].trimmed)
        let opens: Bool = above.isEmpty || above.hasSuffix("{") || above.hasSuffix(":") || above.hasSuffix(" in")
        let closes: Bool = below.isEmpty || below.hasPrefix("}") || below.hasPrefix("case ")
        return !above.hasPrefix("//") && !above.hasSuffix("*/") && !(opens && closes)
    }
}

/// The line that an edit leaves, tidied as a person would write it.
private struct Rewrite {
    /// Nil if nothing is left.
    let line: String?
    let promise: Double

    init?(_ edit: Mistake.Edit, before: String, old: String, after: String) {
        guard let (line, promise) = Self.rewriting(edit, before, old, after) else { return nil }
        (self.line, self.promise) = (line, promise)
    }

    private static func rewriting(_ edit: Mistake.Edit, _ before: String, _ old: String, _ after: String)
        -> (String?, Double)?
    {
        let new: String = edit.text
        let plain: String = before + new + after
        switch edit.kind {
        case "relational" where ["==", "!="].contains(old) && !["==", "!="].contains(new):
            // Only numbers have an order.
            let numbers: Regex<Substring> = /(?:term|index|seq\w*|num\w*|count) $/.ignoresCase()
            return before.contains(numbers) && !after.hasPrefix(" nil") ? (plain, 0.4) : nil
        case "relational": return (plain, old.first == new.first ? 0.7 : 0.5)
        case "arithmetic" where ["+", "-"].contains(old): return (plain, 0.15)
        case "logical" where !old.contains("??"): return (plain, 1)
        case "negation" where old.hasPrefix("!"): return (plain, 0.5)
        case "constant" where Bool(old) != nil: return (plain, 0.4)
        case "min/max": return withoutParentheses(new).map { (before + $0 + after, 0.6) }
        case "off by one" where old == "1" && new == "0" && [" + ", " - "].contains(where: before.hasSuffix):
            return (before.dropLast(3) + after, 0.5)
        case "off by one" where Int(old) == nil && after.first != "]":
            return withoutParentheses(new).map { (before + $0 + after, 0.2) }
        case "condition" where new == "true":
            if after.hasPrefix(", ") { return (before + after.dropFirst(2), 1) }
            if before.hasSuffix(", ") { return (before.dropLast(2) + after, 1) }
            return before.trimmed == "guard" && after.trimmed.hasSuffix("}") ? (nil, 0.9) : nil
        case "statement removed" where before.trimmed.isEmpty && after.trimmed.isEmpty: return (nil, 0.4)
        default: return nil
        }
    }

    /// The mutator wraps an expression for safety. A name, with at most one addition, does not need that.
    private static func withoutParentheses(_ text: String) -> String? {
        if ["min", "max"].contains(text) { return text }
        return text.wholeMatch(of: /\(([\w.]+(?: [+-] 1)?)\)/).map { String($0.1) }
    }
}

extension String {
    var trimmed: String { trimmingCharacters(in: .whitespacesAndNewlines) }
}

extension [Int] {
    /// The ranges between neighbours.
    fileprivate var windows: [Range<Int>] { zip(self, dropFirst()).map { $0..<$1 } }
}
