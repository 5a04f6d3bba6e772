import Foundation
import KitSupport

/// Reads a text file that a user saved, whatever editor or spreadsheet saved it.
///
/// It accepts UTF-8 and UTF-16, with or without a byte order mark, and Windows-1252. Lines may end in LF, CRLF or CR.
/// The text of an error follows the file's name: "is not a text file: ...".
package enum UserText {
    /// How to read bytes that are neither UTF-8 nor UTF-16.
    package enum Fallback: Sendable {
        /// As Windows-1252, but only if the result looks like Western European text.
        case western
        /// As Windows-1252 in any case. This suits source code, where such bytes are in comments.
        case always
    }

    /// The lines of a file, without their endings. Blank lines are kept, so line `n` has the index `n - 1`.
    /// - Throws: `Problem` if the data is not text.
    package static func lines(of data: Data) throws(Problem) -> [String] {
        var lines = try text(of: data).unicodeScalars.split(separator: "\n", omittingEmptySubsequences: false)
        if lines.last?.isEmpty == true { lines.removeLast() }
        return lines.map { String($0) }
    }

    /// The text of a file, without a byte order mark, and with every line ending changed to LF.
    /// - Throws: `Problem` if the data is not text.
    package static func text(of data: Data, fallback: Fallback = .western) throws(Problem) -> String {
        var text = String.UnicodeScalarView()
        var previous: Unicode.Scalar = "\n"
        for scalar in try decoded([UInt8](data), fallback).unicodeScalars {
            guard scalar != "\0" else { throw binary }
            // Files that were joined with `cat` have a byte order mark at the start of later lines too.
            if scalar == "\u{feff}", previous == "\n" || previous == "\r" { continue }
            if scalar != "\n" || previous != "\r" { text.append(scalar == "\r" ? "\n" : scalar) }
            previous = scalar
        }
        // DOS ends a file with Ctrl-Z.
        if text.last == "\u{1a}" { text.removeLast() }
        return String(text)
    }

    private static let binary: Problem = Problem("is not a text file: save it as plain text in UTF-8.")

    private static let documents: [(start: [UInt8], kind: String)] = [
        (Array("PK\u{3}\u{4}".utf8), "a zip archive, such as an .xlsx, .ods or .docx file"),
        ([0xd0, 0xcf, 0x11, 0xe0], "an .xls or .doc file"), (Array("%PDF-".utf8), "a PDF file"),
        (Array("{\\rtf".utf8), "rich text (RTF)"), ([0xff, 0xfe, 0, 0], "UTF-32"), ([0, 0, 0xfe, 0xff], "UTF-32"),
    ]

    private static func decoded(_ bytes: [UInt8], _ fallback: Fallback) throws(Problem) -> String {
        if let document = documents.first(where: { bytes.starts(with: $0.start) }) {
            throw Problem("is \(document.kind): save it as plain text or CSV in UTF-8.")
        }
        if let isLittleEndian = byteOrderOfUTF16(bytes) {
            let units = stride(from: 0, to: bytes.count - 1, by: 2).map { index in
                let first = UInt16(bytes[index])
                let second = UInt16(bytes[index + 1])
                return isLittleEndian ? second << 8 | first : first << 8 | second
            }
            guard bytes.count.isMultiple(of: 2), let text = String(validating: units, as: UTF16.self) else {
                throw Problem("is UTF-16 text that is damaged or cut off: save it again in UTF-8.")
            }
            return text
        }
        if bytes.contains(0) { throw binary }
        if let text = String(validating: bytes, as: UTF8.self) { return text }
        // Line by line, because an editor may have added a line in one encoding to a file in the other.
        let lines = bytes.split(separator: 0x0a, omittingEmptySubsequences: false)
        var decoded: [String] = []
        for (index, line) in lines.enumerated() {
            if let text = String(validating: line, as: UTF8.self) {
                decoded.append(text)
                continue
            }
            guard fallback == .always || looksWestern(line) && !looksLikeMacRoman(line) else {
                // Count CRs too for the line number, because the file was split only at LF.
                let pieces = line.split(separator: 0x0d, omittingEmptySubsequences: false)
                let number = index + 1 + pieces.prefix { String(validating: $0, as: UTF8.self) != nil }.count
                throw Problem("has characters in an unknown encoding in line \(number): save it in UTF-8.")
            }
            decoded.append(String(String.UnicodeScalarView(line.map(scalar(ofWindows1252:)))))
        }
        return decoded.joined(separator: "\n")
    }

    /// - Returns: true for little-endian, false for big-endian, and nil if the bytes are not UTF-16.
    private static func byteOrderOfUTF16(_ bytes: [UInt8]) -> Bool? {
        if bytes.starts(with: [0xff, 0xfe]) { return true }
        if bytes.starts(with: [0xfe, 0xff]) { return false }
        // Without a mark: most characters are ASCII, so most high bytes are zero and almost no low byte is.
        var zeros = [0, 0]
        for (index, byte) in bytes.enumerated() where byte == 0 { zeros[index % 2] += 1 }
        let most = max(zeros[0], zeros[1])
        let fewest = min(zeros[0], zeros[1])
        return most > bytes.count / 4 && fewest <= most / 16 ? zeros[1] > zeros[0] : nil
    }

    /// Western European words have few accented letters in a row. Cyrillic, Greek and East Asian text has many.
    private static func looksWestern(_ line: ArraySlice<UInt8>) -> Bool {
        let unassigned: [UInt8] = [0x81, 0x8d, 0x8f, 0x90, 0x9d]
        return !line.contains(where: unassigned.contains) && line.split { $0 < 0x80 }.allSatisfy { $0.count <= 3 }
    }

    /// Old Macintosh programs put accented letters where Windows-1252 has punctuation and capitals, so that Müller
    /// would become MŸller and Zoë would become Zo‘.
    private static func looksLikeMacRoman(_ line: ArraySlice<UInt8>) -> Bool {
        func isLetter(_ index: Int, _ ranges: ClosedRange<UInt8>...) -> Bool {
            line.indices.contains(index) && ranges.contains { $0.contains(line[index]) }
        }
        let lower: ClosedRange<UInt8> = 0x61...0x7a
        let upper: ClosedRange<UInt8> = 0x41...0x5a
        let neverInWords: [UInt8] = [
            0x82, 0x83, 0x84, 0x86, 0x87, 0x88, 0x89, 0x8a, 0x8b, 0x8c, 0x8e, 0x95, 0x98, 0x9f,
        ]
        return line.indices.contains { index in
            // Allow 0x91 (‘) inside a word, because names such as Hawaiʻi are often typed with it.
            if line[index] == 0x91 { return isLetter(index - 1, lower) && !isLetter(index + 1, lower, upper) }
            return neverInWords.contains(line[index])
                && (isLetter(index - 1, lower) || isLetter(index - 1, upper) && isLetter(index + 1, lower))
        }
    }

    /// Windows-1252 differs from Latin-1 only in these 32 characters, from 0x80 on.
    private static let windowsBlock: [Unicode.Scalar] = Array(
        "€\u{fffd}‚ƒ„…†‡ˆ‰Š‹Œ\u{fffd}Ž\u{fffd}\u{fffd}‘’“”•–—˜™š›œ\u{fffd}žŸ".unicodeScalars)

    private static func scalar(ofWindows1252 byte: UInt8) -> Unicode.Scalar {
        (0x80..<0xa0).contains(byte) ? windowsBlock[Int(byte) - 0x80] : Unicode.Scalar(byte)
    }
}
