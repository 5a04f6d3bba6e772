/// A file's content as UTF-8 without a byte order mark, with a line feed at the end of each line.
func normalizedText(_ bytes: [UInt8]) throws(HistoryFileError) -> [UInt8] {
    var text = bytes
    if bytes.starts(with: [0xef, 0xbb, 0xbf]) {
        text.removeFirst(3)
    } else if bytes.starts(with: [0xff, 0xfe]) || bytes.starts(with: [0xfe, 0xff]) {
        // Windows PowerShell redirects output as UTF-16.
        let (high, low) = bytes[0] == 0xff ? (1, 0) : (0, 1)
        let units = stride(from: 2, to: bytes.count - 1, by: 2).lazy.map {
            UInt16(bytes[$0 + high]) << 8 | UInt16(bytes[$0 + low])
        }
        text = []
        let isInvalid = transcode(units.makeIterator(), from: UTF16.self, to: UTF8.self, stoppingOnError: true) {
            text.append($0)
        }
        if isInvalid || !bytes.count.isMultiple(of: 2) {
            throw HistoryFileError(
                line: text.count { $0 == .ascii("\n") } + 1, reason: "this is not valid UTF-16; save the file as UTF-8."
            )
        }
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
