/// A buffer to which JSON is appended piece by piece.
///
/// `JSONEncoder` is ten times slower, which matters when every message of a run is recorded. Memory is managed
/// manually, because an array would make a copy-on-write check for every byte.
package final class JSONText {
    private var storage: UnsafeMutablePointer<UInt8>
    private var capacity: Int
    /// The number of bytes written.
    package private(set) var count = 0

    /// - Parameter capacity: the initial capacity in bytes.
    package init(capacity: Int = 256) {
        self.capacity = capacity
        storage = .allocate(capacity: capacity)
    }

    deinit { storage.deallocate() }

    /// The contents, in UTF-8.
    package var bytes: [UInt8] { Array(UnsafeBufferPointer(start: storage, count: count)) }

    /// Truncates the text to `count` bytes, but keeps the capacity.
    package func cut(to count: Int) { self.count = min(count, self.count) }

    /// Appends bytes that are JSON already.
    package func append(json start: UnsafePointer<UInt8>, _ length: Int) {
        reserve(length)
        (storage + count).update(from: start, count: length)
        count += length
    }

    package func append(_ other: JSONText) { append(json: other.storage, other.count) }

    /// Appends text that is JSON already.
    package func raw(_ json: StaticString) { append(json: json.utf8Start, json.utf8CodeUnitCount) }

    private func reserve(_ length: Int) {
        guard count + length > capacity else { return }
        capacity = max(2 * capacity, count + length)
        let larger = UnsafeMutablePointer<UInt8>.allocate(capacity: capacity)
        larger.update(from: storage, count: count)
        storage.deallocate()
        storage = larger
    }

    private func append(_ byte: UInt8) {
        reserve(1)
        storage[count] = byte
        count += 1
    }

    package func append(_ number: Int) {
        if number < 0 { append(UInt8(ascii: "-")) }
        var rest = number.magnitude
        var length = 1
        while rest > 9 {
            rest = rest / 10
            length = length + 1
        }
        reserve(length)
        rest = number.magnitude
        for index in (count..<count + length).reversed() {
            storage[index] = UInt8(ascii: "0") + UInt8(truncatingIfNeeded: rest % 10)
            rest /= 10
        }
        count += length
    }

    /// Appends a string with its quotation marks.
    package func append(_ text: String) {
        var text = text
        text.withUTF8(append(text:))
    }

    /// Appends UTF-8 as a string. A `<` is escaped too: in a web page it could end the script that holds the text.
    func append(text utf8: UnsafeBufferPointer<UInt8>) {
        // An escaped byte takes at most six bytes.
        reserve(6 * utf8.count + 2)
        append(UInt8(ascii: "\""))
        // Use a local pointer, because updating `count` for every byte slows recording noticeably.
        var end = storage + count
        for byte in utf8 {
            if byte >= 0x20, byte != UInt8(ascii: "\""), byte != UInt8(ascii: "\\"), byte != UInt8(ascii: "<") {
                end.pointee = byte
                end += 1
            } else {
                count = end - storage
                raw("\\u00")
                append(Self.digits[Int(byte >> 4)])
                append(Self.digits[Int(byte & 15)])
                end = storage + count
            }
        }
        count = end - storage
        append(UInt8(ascii: "\""))
    }

    private static let digits = Array("0123456789abcdef".utf8)
}
