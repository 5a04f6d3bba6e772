/// Bytes that are added at the end and removed from the front, both in amortised constant time.
package struct ByteQueue {
    private var storage: [UInt8] = []
    private var start: Int = 0

    package init() {}

    package var bytes: ArraySlice<UInt8> { storage[start...] }
    package var count: Int { storage.count - start }
    /// The allocated memory, in bytes.
    package var capacity: Int { storage.capacity }
    package var isEmpty: Bool { count == 0 }

    package mutating func append(_ bytes: [UInt8]) { storage += bytes }
    package mutating func append(_ bytes: UnsafeBufferPointer<UInt8>) { storage += bytes }

    package mutating func removeFirst(_ count: Int) {
        start += count
        if isEmpty {
            storage.removeAll(keepingCapacity: storage.capacity <= 1 << 16)
            start = 0
        } else if start > 1 << 16, start > self.count {
            storage.removeFirst(start)
            start = 0
        }
    }
}
