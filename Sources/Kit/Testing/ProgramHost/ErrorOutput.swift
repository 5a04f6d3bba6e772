import Foundation

/// What a report shows of a program's standard error.
struct ErrorOutput {
    private static let mostLines: Int = 30

    /// The line that names the crash, or else the last one; nil if there is no output.
    private(set) var cause: String?
    /// The last lines, or those from the cause on if a long backtrace follows it.
    private(set) var lines: [String] = []

    /// - Parameters:
    ///   - earlier: the output before the last event, which can hold errors that the program has survived.
    ///   - recent: the output since then.
    init(earlier: String = "", recent: String = "") {
        let (old, new): ([String], [String]) = (Self.lines(of: earlier), Self.lines(of: recent))
        let all: [String] = old + new
        guard let last = all.last else { return }
        let found: (index: Int, text: String)? = Self.cause(in: all[(new.isEmpty ? 0 : old.count)...])
        cause = found?.text ?? last
        let start: Int = max(0, min(all.count - Self.mostLines, found?.index ?? .max))
        lines = Array(all[start...].prefix(Self.mostLines))
        if case let rest = all.count - start - lines.count, rest > 0 { lines.append("(and \(rest) more)") }
    }

    private static func lines(of text: String) -> [String] {
        text.replacingOccurrences(of: "\t", with: "  ").split(whereSeparator: \.isNewline).map(String.init)
    }

    private static func cause(in lines: ArraySlice<String>) -> (index: Int, text: String)? {
        func line(_ index: Int?) -> (index: Int, text: String)? { index.map { ($0, lines[$0]) } }
        func unindented(after index: Int?) -> Int? {
            index.flatMap { lines[($0 + 1)...].firstIndex { $0.first != " " } }
        }
        // Rust names the place, and then the cause. The thread's number before them differs in each process.
        for (index, text) in zip(lines.indices, lines) where text.hasPrefix("thread '") {
            guard let words = text.range(of: "panicked at ") else { continue }
            let next: [String] = text.hasSuffix(":") ? Array(lines[(index + 1)...].prefix(1)) : []
            return (index, ([String(text[words.lowerBound...])] + next).joined(separator: " "))
        }
        // Java ends a chain of exceptions with the original one.
        if let index = lines.firstIndex(where: { $0.hasPrefix("Exception in thread \"") }) {
            return line(lines[index...].lastIndex { $0.hasPrefix("Caused by: ") } ?? index)
        }
        // Go's panics, the fatal errors of Go, Rust and Node.js, and a sanitizer's summary.
        let openings: [String] = ["panic: ", "fatal error: ", "fatal runtime error: ", "FATAL ERROR: ", "SUMMARY: "]
        let marked: Int? = lines.firstIndex { text in openings.contains { text.hasPrefix($0) } }
        // Python names the exception after its frames, and Node.js after the carets under the source line.
        let frames: Int? = lines.lastIndex(of: "Traceback (most recent call last):")
        let carets: Int? = lines.lastIndex { $0.hasSuffix("^") && $0.allSatisfy { $0 == " " || $0 == "^" } }
        let named: Int? = lines.lastIndex { $0.prefix { $0 != " " }.hasSuffix("Error:") }
        return line(marked ?? unindented(after: frames) ?? unindented(after: carets) ?? named)
    }
}
