import Foundation

/// A file's content as UTF-8 without a byte order mark, with a line feed at the end of each line.
func normalizedText(_ bytes: [UInt8]) throws(HistoryFileError) -> [UInt8] {
    var text = bytes
    if bytes.starts(with: [0xef, 0xbb, 0xbf]) {
        text.removeFirst(3)
    } else if bytes.starts(with: [0xff, 0xfe]) || bytes.starts(with: [0xfe, 0xff]) {
        // Windows PowerShell redirects output as UTF-16.
        guard bytes.count.isMultiple(of: 2), let decoded = String(bytes: bytes, encoding: .utf16) else {
            throw HistoryFileError(line: 1, reason: "this is not valid UTF-16; save the file as UTF-8.")
        }
        text = Array(decoded.utf8)
    }
    guard !text.contains(.ascii("\n")), text.contains(.ascii("\r")) else { return text }
    return text.map { $0 == .ascii("\r") ? .ascii("\n") : $0 }
}

/// A log without the escape sequences that color it in a terminal.
func withoutColors(_ bytes: [UInt8]) -> [UInt8] {
    let escape: UInt8 = 0x1b
    guard bytes.contains(escape) else { return bytes }
    var text: [UInt8] = []
    var rest = bytes[...]
    while let byte = rest.popFirst() {
        if byte == escape, rest.first == .ascii("[") {
            let end = rest.dropFirst().drop { $0.isDigit || $0 == .ascii(";") }
            if end.first == .ascii("m") {
                rest = end.dropFirst()
                continue
            }
        }
        text.append(byte)
    }
    return text
}
