extension Array where Element: Equatable {
    /// Without duplicates, in the order of first appearance.
    package func uniqued() -> [Element] {
        reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    }
}
