import Foundation

/// A cache of the encodings of long arrays in recently saved states.
///
/// A Raft server saves its whole log after each entry, so the next array usually starts with the same elements. Those
/// are found with `memcmp` and copied in one piece. As in ``KnownElements``, equal bits mean an equal element, because
/// the earlier one is kept alive and can't change.
struct SavedArrays {
    /// The minimum length of an array that is worth caching.
    static let shortest: Int = 16
    private static let capacity: Int = 16

    /// The cached arrays, with the most recently used one last.
    private var arrays: [(type: ObjectIdentifier, owner: Int, array: AnyObject)] = []

    /// Removes and returns an owner's cached array of this type, so that a nested array cannot use it at the same time.
    mutating func take<Element>(for owner: Int) -> SavedArray<Element> {
        let type = ObjectIdentifier(Element.self)
        guard let index = arrays.lastIndex(where: { $0.type == type && $0.owner == owner }) else { return SavedArray() }
        return unsafeDowncast(arrays.remove(at: index).array, to: SavedArray<Element>.self)
    }

    mutating func keep<Element>(_ array: SavedArray<Element>, for owner: Int) {
        if arrays.count == Self.capacity { arrays.removeFirst() }
        arrays.append((ObjectIdentifier(Element.self), owner, array))
    }
}

/// Elements and their encoded bytes.
final class SavedArray<Element> {
    /// A copy: sharing the owner's storage would make its next append copy everything.
    private var elements: [Element] = []
    /// Where the bytes of each element end.
    private var ends: [Int] = []
    private(set) var buffer = GrowingBytes()

    /// Forgets everything from the first element that differs.
    /// - Returns: how many elements are left.
    func keepPrefix(sharedWith new: [Element]) -> Int {
        let limit = min(elements.count, new.count)
        let stride = MemoryLayout<Element>.stride
        let size = MemoryLayout<Element>.size
        let count = elements.withUnsafeBytes { old in
            new.withUnsafeBytes { new in
                guard let old = old.baseAddress, let new = new.baseAddress else { return 0 }
                if memcmp(old, new, limit * stride) == 0 { return limit }
                return (0..<limit).first { memcmp(old + $0 * stride, new + $0 * stride, size) != 0 } ?? limit
            }
        }
        guard count < elements.count else { return count }
        elements.removeLast(elements.count - count)
        ends.removeLast(ends.count - count)
        buffer = GrowingBytes(buffer.bytes.prefix(ends.last ?? 0))
        return count
    }

    func append(_ element: Element, bytes: Slice<UnsafeBufferPointer<UInt8>>) {
        elements.append(element)
        buffer.append(UnsafeBufferPointer(rebasing: bytes))
        ends.append(buffer.bytes.count)
    }
}

/// An array of any element type.
protocol EncodableArray {
    /// - Parameter value: an array of type `Self`. It is generic, because a cast to the protocol is much slower.
    /// - Returns: false, with nothing appended, if the array is short.
    static func appendIfLong<T>(_ value: T, to output: WireOutput) throws -> Bool
}

extension Array: EncodableArray where Element: Encodable {
    static func appendIfLong<T>(_ value: T, to output: WireOutput) throws -> Bool {
        let array = unsafeBitCast(value, to: Self.self)
        return try array.count >= SavedArrays.shortest && output.append(saved: array)
    }
}
