extension [String] {
    /// The name with the smallest edit distance to `typed`, ignoring case. The first name wins a tie.
    package func nearest(to typed: String) -> String? {
        // Truncate the input, because it can be arbitrarily long and the running time grows with its length.
        let letters = [Character](typed.lowercased().prefix(100))
        return map { ($0, editDistance(letters, [Character]($0.lowercased()))) }.min { $0.1 < $1.1 }?.0
    }

    /// Returns ` Did you mean 'x'?` with the closest name, or an empty string if no name is similar enough.
    package func suggestion(for typed: String) -> String {
        guard let name = nearest(to: typed) else { return "" }
        let left = typed.lowercased().prefix(100)
        let right = name.lowercased()
        let isClose = editDistance([Character](left), [Character](right)) * 2 <= Swift.max(left.count, right.count)
        return isClose || right.hasPrefix(left) ? " Did you mean '\(name)'?" : ""
    }
}

/// Insertions, deletions, substitutions and swaps of neighbours count as one edit each.
private func editDistance(_ left: [Character], _ right: [Character]) -> Int {
    var table = (0...left.count).map { row in (0...right.count).map { $0 + row } }
    for (row, letter) in left.enumerated() {
        for (column, other) in right.enumerated() {
            var best = min(table[row][column + 1], table[row + 1][column]) + 1
            best = min(best, table[row][column] + (letter == other ? 0 : 1))
            if row > 0, column > 0, letter == right[column - 1], other == left[row - 1] {
                best = min(best, table[row - 1][column - 1] + 1)
            }
            table[row + 1][column + 1] = best
        }
    }
    return table[left.count][right.count]
}
