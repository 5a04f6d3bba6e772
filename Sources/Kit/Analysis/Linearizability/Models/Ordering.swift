/// The operations that returned, in the order of their returns.
func returns<Input, Output>(of operations: [ClientOperation<Input, Output>]) -> [(end: Int, place: Int)] {
    operations.indices.compactMap { place in operations[place].end.map { (end: $0, place: place) } }.sorted(by: <)
}

/// Binary search for the first index that satisfies a monotonic predicate. Returns the range's end if none does.
func partitionPoint(in range: Range<Int>, where holds: (Int) -> Bool) -> Int {
    var low = range.lowerBound
    var high = range.upperBound
    while low < high {
        let middle = (low + high) / 2
        if holds(middle) { high = middle } else { low = middle + 1 }
    }
    return low
}
