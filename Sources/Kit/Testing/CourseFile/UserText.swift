import Foundation
import KitSupport

/// Reads a text file that a user saved: UTF-8, or UTF-16 with a byte order mark. Lines may end in LF, CRLF or CR.
///
/// The text of an error follows the file's name: "is not UTF-8 text: ...".
package enum UserText {
    /// The lines of a file, without their endings. Blank lines are kept, so line `n` has the index `n - 1`.
    /// - Throws: `Problem` if the data is not such text.
    package static func lines(of data: Data) throws(Problem) -> [String] {
        var lines = try text(of: data).unicodeScalars.split(separator: "\n", omittingEmptySubsequences: false)
        if lines.last?.isEmpty == true { lines.removeLast() }
        return lines.map { String($0) }
    }

    /// The text of a file, without a byte order mark, and with every line ending changed to LF.
    /// - Parameter repairing: whether invalid UTF-8 becomes U+FFFD. This suits source code, where it is in comments.
    /// - Throws: `Problem` if the data is not such text.
    package static func text(of data: Data, repairing: Bool = false) throws(Problem) -> String {
        if let document = documents.first(where: { data.starts(with: $0.start) }) {
            throw Problem("is \(document.kind): save it as plain text or CSV in UTF-8.")
        }
        guard let decoded = decoded(data, repairing: repairing), !decoded.utf8.contains(0) else {
            throw wrongEncoding
        }
        var text = String.UnicodeScalarView()
        var previous: Unicode.Scalar = "\n"
        for scalar in decoded.unicodeScalars {
            // Files that were joined with `cat` have a byte order mark at the start of later lines too.
            if scalar == "\u{feff}", previous == "\n" || previous == "\r" { continue }
            if scalar != "\n" || previous != "\r" { text.append(scalar == "\r" ? "\n" : scalar) }
            previous = scalar
        }
        // DOS ends a file with Ctrl-Z.
        if text.last == "\u{1a}" { text.removeLast() }
        return String(text)
    }

    package static let wrongEncoding = Problem("is not UTF-8 text: save it as UTF-8.")

    private static let documents: [(start: [UInt8], kind: String)] = [
        (Array("PK\u{3}\u{4}".utf8), "a zip archive, such as an .xlsx, .ods or .docx file"),
        ([0xd0, 0xcf, 0x11, 0xe0], "an .xls or .doc file"), (Array("%PDF-".utf8), "a PDF file"),
        (Array("{\\rtf".utf8), "rich text (RTF)"),
    ]

    private static func decoded(_ data: Data, repairing: Bool) -> String? {
        if data.starts(with: [0xff, 0xfe]) || data.starts(with: [0xfe, 0xff]) {
            // Foundation drops half a code unit, which would hide that the file is cut off.
            return data.count.isMultiple(of: 2) ? String(data: data, encoding: .utf16) : nil
        }
        return repairing ? String(decoding: data, as: UTF8.self) : String(data: data, encoding: .utf8)
    }
}
