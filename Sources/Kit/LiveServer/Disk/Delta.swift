import Glibc
import LiveSupport

/// A change to a block: the lengths of the prefix and the suffix that stay, and the bytes that go between them.
///
/// Lab code saves its whole log each time, but usually only the end differs.
enum Delta {
    static func append(from old: [UInt8], to new: [UInt8], onto payload: inout [UInt8]) {
        let prefix = commonPrefix(old, new)
        var suffix = 0
        while prefix + suffix < min(old.count, new.count), old[old.count - 1 - suffix] == new[new.count - 1 - suffix] {
            suffix += 1
        }
        for number in [prefix, suffix, new.count - prefix - suffix] { payload.append(number: number, width: 4) }
        payload += new[prefix..<new.count - suffix]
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

    private static func commonPrefix(_ old: [UInt8], _ new: [UInt8]) -> Int {
        let (limit, chunk) = (min(old.count, new.count), 512)
        return old.withUnsafeBufferPointer { old in
            new.withUnsafeBufferPointer { new in
                // An unchanged snapshot shares its storage, and may be many megabytes.
                guard let left = old.baseAddress, let right = new.baseAddress, left != right else { return limit }
                var count = 0
                while count + chunk <= limit, memcmp(left + count, right + count, chunk) == 0 { count += chunk }
                while count < limit, left[count] == right[count] { count += 1 }
                return count
            }
        }
    }
}
