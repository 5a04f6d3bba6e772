/// Why a submission is not graded.
package struct Refusal: Error, Equatable {
    /// A sentence for each problem, with its remedy. There is at least one.
    package let sentences: [String]

    /// - Parameters:
    ///   - path: the file or folder, as the submission names it; nil for the whole submission.
    ///   - reason: what is wrong with it, and what to do.
    package init(_ path: String? = nil, _ reason: String) {
        // A name may hold anything, so its special characters are escaped.
        sentences = [path.map { "\($0.debugDescription) \(reason)" } ?? reason]
    }

    /// - Returns: nil if there are no refusals.
    init?(all refusals: [Refusal]) {
        guard !refusals.isEmpty else { return nil }
        sentences = Array(refusals.flatMap(\.sentences).prefix(20))
    }

    /// - Returns: nil if there are no sentences.
    init?(sentences: [String]) {
        guard !sentences.isEmpty else { return nil }
        self.sentences = sentences
    }

    /// The first problem.
    package var sentence: String { sentences[0] }
}
