/// JSON, written piece by piece.
///
/// `JSONEncoder` takes ten times as long, and who writes down every message of a run would wait for it. The memory is
/// managed by hand, because an array asks at every byte whether somebody else holds it.
package final class JSONText {
    private var storage: UnsafeMutablePointer<UInt8>
    private var capacity: Int
    /// How many bytes are written.
    package private(set) var count = 0

    /// - Parameter capacity: how many bytes there is memory for at first.
    package init(capacity: Int = 256) {
        self.capacity = capacity
        storage = .allocate(capacity: capacity)
    }

    deinit { storage.deallocate() }

    /// What is written, in UTF-8.
    package var bytes: [UInt8] { Array(UnsafeBufferPointer(start: storage, count: count)) }

    /// Takes back what was appended after so many bytes, and keeps the memory.
    package func cut(to count: Int) { self.count = min(count, self.count) }

    /// Appends bytes that are JSON already.
    package func append(json start: UnsafePointer<UInt8>, _ length: Int) {
        reserve(length)
        (storage + count).update(from: start, count: length)
        count += length
    }

    /// Appends what another holds.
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

    /// Appends a number.
    package func append(_ number: Int) {
        if number < 0 { append(UInt8(ascii: "-")) }
        var rest = number.magnitude
        var length = 1
        while rest > 9 { (rest, length) = (rest / 10, length + 1) }
        reserve(length)
        rest = number.magnitude
        for place in (count..<count + length).reversed() {
            storage[place] = UInt8(ascii: "0") + UInt8(truncatingIfNeeded: rest % 10)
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
        // No byte grows to more than six.
        reserve(6 * utf8.count + 2)
        append(UInt8(ascii: "\""))
        // The end is kept here: to ask the object for it at every byte made recording notably slower.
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
