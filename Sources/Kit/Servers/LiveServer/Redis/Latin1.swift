// Redis stores bytes and the labs store strings. One Latin-1 character for each byte keeps binary values intact, and
// keeps apart keys that Swift would take for the same text, such as the two spellings of "é".

extension String {
    init(latin1 bytes: [UInt8]) {
        let isASCII = bytes.reduce(0, |) < 0x80
        self =
            isASCII ? String(decoding: bytes, as: UTF8.self) : String(decoding: bytes.map(UInt16.init), as: UTF16.self)
    }

    /// The string as Latin-1 bytes. Other characters, which no client can have written, are encoded as UTF-8.
    var latin1: [UInt8] {
        let bytes = Array(utf8)
        if bytes.reduce(0, |) < 0x80 { return bytes }
        return unicodeScalars.flatMap { $0.value < 0x100 ? [UInt8($0.value)] : Array($0.utf8) }
    }
}
