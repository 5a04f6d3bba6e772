extension Arguments {
    /// Whether these arguments of `labs grade` ask only for a new seeds file.
    package var asksForSeedsFile: Bool {
        var rest: Arguments = self
        _ = try? rest.option("--seeds")
        return (try? rest.option("--seeds-file")) != nil && rest.words.isEmpty
    }
}
