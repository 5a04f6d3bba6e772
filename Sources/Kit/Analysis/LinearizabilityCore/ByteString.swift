import Foundation

/// A string that is compared and hashed by its UTF-8 bytes.
///
/// `String` treats "é" and "e" plus a combining accent as equal, but a store that returns one for the other has changed
/// its client's data.
package struct ByteString: Hashable, Comparable, Sendable {
    package let text: String

    package init(_ text: String) { self.text = text }

    package static func == (a: Self, b: Self) -> Bool { a.text.utf8.count == b.text.utf8.count && a.compare(b) == 0 }

    package static func < (a: Self, b: Self) -> Bool {
        let order = a.compare(b)
        return order == 0 ? a.text.utf8.count < b.text.utf8.count : order < 0
    }

    func hasPrefix(_ prefix: Self) -> Bool { prefix.text.utf8.count <= text.utf8.count && compare(prefix) == 0 }

    package func hash(into hasher: inout Hasher) {
        var text = text
        text.withUTF8 { hasher.combine(bytes: UnsafeRawBufferPointer($0)) }
        // No UTF-8 text contains this byte, so it separates strings that are hashed one after the other.
        hasher.combine(0xff as UInt8)
    }

    /// Compares as many bytes as the shorter string has.
    private func compare(_ other: Self) -> Int32 {
        var first = text
        var second = other.text
        return first.withUTF8 { a in
            second.withUTF8 { b in
                let count = min(a.count, b.count)
                return count == 0 ? 0 : memcmp(a.baseAddress!, b.baseAddress!, count)
            }
        }
    }

    /// A dictionary key that is unique to these bytes, even under `String` equality. It is the text itself if that is
    /// in Unicode's composed form (NFC), as nearly all text is.
    package var distinctName: String {
        if text.utf8.allSatisfy({ $0 < 0x80 }) { return text }
        let isComposed = self == ByteString(text.precomposedStringWithCanonicalMapping)
        if isComposed, !text.unicodeScalars.contains("⟨") { return text }
        return text.unicodeScalars.map { $0.isASCII ? String($0) : String(format: "⟨U+%04X⟩", $0.value) }.joined()
    }
}
