import CourseFile
import Foundation
import GradePolicy

/// Reads and writes CSV (RFC 4180). It works on Unicode scalars, because a quote and a combining mark after it are one
/// `Character`, but a spreadsheet still sees the quote.
enum CSV {
    struct Row: Codable, Equatable {
        /// The line of the file on which it begins.
        let line: Int
        var cells: [String]
        /// False if the file ends inside a quoted cell.
        var isClosed: Bool = true
    }

    static let separators: [Unicode.Scalar] = [",", ";", "\t", "|"]

    /// The cells of a file that `text(of:)` wrote, and that a spreadsheet may have saved since.
    static func rows(in data: Data) -> [[String]] {
        let text = (try? UserText.text(of: data, repairing: true)) ?? ""
        let tables = separators.map { rows(of: text, separator: $0).map(\.cells).filter { $0 != [""] } }
        return tables.max { $0.first?.count ?? 0 < $1.first?.count ?? 0 } ?? []
    }

    /// A cell without the apostrophe that keeps a spreadsheet from evaluating it as a formula.
    static func unguarded(_ cell: String) -> String {
        cell.contains("'") ? cell.replacing(/(^|[;\t\n])'(?=[-=+@])/) { $0.output.1 } : cell
    }

    /// - Parameter text: with LF as its line ending.
    static func rows(of text: String, separator: Unicode.Scalar) -> [Row] {
        var rows = [Row]()
        var row = Row(line: 1, cells: [])
        var cell = ""
        var line = 1
        var isQuoted = false
        var wasQuoted = false
        for scalar in text.unicodeScalars + ["\n"] {
            if scalar == "\n" { line += 1 }
            let followsQuote = wasQuoted
            wasQuoted = false
            if isQuoted {
                if scalar == "\"" { (isQuoted, wasQuoted) = (false, true) } else { cell.unicodeScalars.append(scalar) }
            } else if scalar == "\"", followsQuote || cell.allSatisfy({ $0 == " " }) {
                cell = followsQuote ? cell + "\"" : ""
                isQuoted = true
            } else if scalar == separator || scalar == "\n" {
                row.cells.append(cell)
                cell = ""
                if scalar == "\n" {
                    rows.append(row)
                    row = Row(line: line, cells: [])
                }
            } else {
                cell.unicodeScalars.append(scalar)
            }
        }
        return rows + (isQuoted ? [Row(line: row.line, cells: row.cells + [cell], isClosed: false)] : [])
    }

    static func text(of rows: [[String]]) -> String {
        rows.map { $0.map(cell).joined(separator: ",") + "\r\n" }.joined()
    }

    /// A leading apostrophe stops a spreadsheet from evaluating the text as a formula. In locales where Excel splits at
    /// semicolons, a cell can also begin after a semicolon or a line break.
    private static func cell(_ text: String) -> String {
        if text.hasPrefix("-"), text.wholeMatch(of: /-[0-9.]*/) != nil { return text }
        var safe = String.UnicodeScalarView()
        var couldBeginCell = true
        for scalar in text.unicodeScalars {
            if couldBeginCell, "=+-@\t\r".unicodeScalars.contains(scalar) { safe.append("'") }
            safe += scalar == "\"" ? [scalar, scalar] : [scalar]
            couldBeginCell = [";", "\t", "\n", "\r"].contains(scalar) || couldBeginCell && scalar == "\""
        }
        return safe.contains(where: ",;\"\n\r".unicodeScalars.contains) ? "\"\(String(safe))\"" : String(safe)
    }
}
