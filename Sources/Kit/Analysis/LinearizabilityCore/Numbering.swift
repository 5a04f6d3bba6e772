/// Assigns consecutive numbers to values in order of first appearance.
///
/// This is an open-addressing table that stores its hashes: states may be long strings, which a dictionary would rehash
/// whenever it grows. It is specialized for each model; see `Model.numberedStep`.
@usableFromInline
package struct Numbering<Value: Hashable> {
    @usableFromInline package var values: [Value]
    /// For each slot, the number of its value, or -1. The hash is stored inline, so that a probe costs one cache miss.
    @usableFromInline var places: [(number: Int32, hash: UInt32)]

    @inlinable
    package init() {
        values = []
        places = Array(repeating: (-1, 0), count: 1 << 6)
    }

    @inlinable
    package mutating func number(of value: Value) -> Int {
        let hash = UInt32(truncatingIfNeeded: value.hashValue)
        var place = Int(hash) & (places.count - 1)
        while places[place].number >= 0 {
            let number = Int(places[place].number)
            if places[place].hash == hash, values[number] == value { return number }
            place = (place + 1) & (places.count - 1)
        }
        places[place] = (Int32(values.count), hash)
        values.append(value)
        if values.count * 2 > places.count { grow() }
        return values.count - 1
    }

    @usableFromInline
    mutating func grow() {
        let old = places
        places = Array(repeating: (-1, 0), count: old.count * 2)
        for taken in old where taken.number >= 0 {
            var place = Int(taken.hash) & (places.count - 1)
            while places[place].number >= 0 { place = (place + 1) & (places.count - 1) }
            places[place] = taken
        }
    }
}
