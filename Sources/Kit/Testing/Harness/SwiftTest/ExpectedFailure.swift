/// How the tests of a step fail after correct work, because they also need the code of a later step.
struct ExpectedFailure {
    let kind: String
    /// Words of the report's Problem or Check, where unfinished work fails with the same kind.
    let words: String?

    /// - Parameter text: such as `notRecovered`, or `notSettled: from a read`.
    init?(_ text: Substring) {
        let halves: [Substring] = text.split(separator: ": ", maxSplits: 1)
        guard let kind = halves.first else { return nil }
        self.kind = String(kind)
        words = halves.dropFirst().first.map(String.init)
    }

    /// Whether a test has failed, and only in this way.
    func matches(_ entry: Gradebook.Entry) -> Bool {
        guard entry.beginning == nil, Set(entry.failures.map(\.citation.kind)) == [kind] else { return false }
        return words.map { words in entry.failureTexts.allSatisfy { $0.contains(words) } } ?? true
    }
}
