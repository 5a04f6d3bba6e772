extension [UInt8] {
    /// Appends an unsigned number of `width` bytes, the most significant first.
    package mutating func append(number: Int, width: Int) {
        for index in (0..<width).reversed() { append(UInt8(truncatingIfNeeded: number >> (8 * index))) }
    }
}

extension ArraySlice<UInt8> {
    /// Removes `count` bytes from the front; nil, with nothing removed, if there are fewer.
    package mutating func take(_ count: Int) -> ArraySlice<UInt8>? {
        guard count <= self.count else { return nil }
        defer { self = dropFirst(count) }
        return prefix(count)
    }

    /// Removes an unsigned number of up to seven bytes, the most significant first.
    package mutating func takeNumber(width: Int) -> Int? {
        take(width)?.reduce(0) { $0 << 8 | Int($1) }
    }
}
