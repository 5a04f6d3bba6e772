/// An encoding that refers to the cached bytes of its long arrays instead of holding a copy.
///
/// Making one takes little longer for a long log than for a short one, and it does not keep the encoded value alive.
package struct SharedEncoding {
    /// The elements of an array: the first `count` bytes of a buffer, which belong at `offset` in the outline.
    struct Gap {
        let offset: Int
        let buffer: GrowingBytes
        let count: Int
        /// False if the array is more than an extension of the one that was saved last.
        let isReused: Bool
    }

    /// The encoding without those elements.
    let outline: [UInt8]
    /// In the order of their offsets.
    let gaps: [Gap]

    /// How many bytes had to be encoded or copied, apart from those of appended elements.
    package var cost: Int { gaps.reduce(outline.count) { $0 + ($1.isReused ? 0 : $1.count) } }

    package var bytes: [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(gaps.reduce(outline.count) { $0 + $1.count })
        var copied: Int = 0
        for gap in gaps {
            bytes += outline[copied..<gap.offset]
            bytes += gap.buffer.bytes[..<gap.count]
            copied = gap.offset
        }
        bytes += outline[copied...]
        return bytes
    }
}

/// Bytes that are only appended to, so that a prefix can be shared.
final class GrowingBytes {
    private(set) var bytes: [UInt8]

    init(_ bytes: ArraySlice<UInt8> = []) { self.bytes = Array(bytes) }

    func append(_ more: UnsafeBufferPointer<UInt8>) { bytes += more }
}
