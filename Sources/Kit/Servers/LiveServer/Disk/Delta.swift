import Glibc
import LiveSupport

/// A change to a block: the lengths of the prefix and the suffix that stay, and the bytes that go between them.
///
/// Lab code saves its whole log each time, but usually only the end differs.
enum Delta {
    /// The bytes of a delta, in two pieces.
    static func encoding(from old: [UInt8], to new: [UInt8]) -> [ArraySlice<UInt8>] {
        let (prefix, suffix) = commonEnds(old, new)
        var lengths: [UInt8] = []
        for number in [prefix, suffix, new.count - prefix - suffix] { lengths.append(number: number, width: 4) }
        return [lengths[...], new[prefix..<new.count - suffix]]
    }

    /// Takes one delta from a payload and applies it.
    /// - Returns: false if it does not fit the block.
    static func apply(from payload: inout ArraySlice<UInt8>, to block: inout [UInt8]) -> Bool {
        guard let prefix = payload.takeNumber(width: 4), let suffix = payload.takeNumber(width: 4),
            let count = payload.takeNumber(width: 4), let bytes = payload.take(count), prefix + suffix <= block.count
        else { return false }
        block.replaceSubrange(prefix..<block.count - suffix, with: bytes)
        return true
    }

    private static func commonEnds(_ old: [UInt8], _ new: [UInt8]) -> (prefix: Int, suffix: Int) {
        let limit = min(old.count, new.count)
        return old.withUnsafeBufferPointer { old in
            new.withUnsafeBufferPointer { new in
                // An unchanged snapshot shares its storage, and may be many megabytes.
                guard let left = old.baseAddress, let right = new.baseAddress, left != right else { return (limit, 0) }
                let prefix = matchingLength(upTo: limit) { memcmp(left + $0, right + $0, $1) == 0 }
                let suffix = matchingLength(upTo: limit - prefix) {
                    memcmp(left + old.count - $0 - $1, right + new.count - $0 - $1, $1) == 0
                }
                return (prefix, suffix)
            }
        }
    }

    private static func matchingLength(upTo limit: Int, _ matches: (_ offset: Int, _ count: Int) -> Bool) -> Int {
        var length = 0
        for step in [512, 16, 1] {
            while length + step <= limit, matches(length, step) { length += step }
        }
        return length
    }
}
