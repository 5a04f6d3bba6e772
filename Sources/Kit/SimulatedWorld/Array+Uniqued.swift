extension Array where Element: Equatable {
    /// Each element once, in order of its first appearance.
    package func uniqued() -> [Element] {
        reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    }
}
