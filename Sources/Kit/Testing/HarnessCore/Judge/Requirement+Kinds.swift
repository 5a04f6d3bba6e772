extension Requirement {
    /// - Parameters:
    ///   - number: such as `2A.4`.
    ///   - sentence: the text for students. Bounds that tests enforce are in digits, and all other numbers in words.
    ///   - kinds: the failures that break it. They must share one severity, which becomes the requirement's.
    ///   - isGeneral: whether every test checks it, including those of later labs.
    ///   - tests: the tests that target it. A slip (an efficiency or convention violation) fails each of them, so name
    ///     only one or two.
    ///   - alsoIn: other tests that check it, in which a slip is only a warning.
    ///   - isMITs: whether, in the `mit` profile, a slip fails every test of MIT's that checks it.
    package init(
        _ number: String, _ sentence: String, kinds: [LabFailure.Kind], isGeneral: Bool = false, tests: [String] = [],
        alsoIn: [String] = [], isMITs: Bool = false
    ) {
        precondition(Set(kinds.map(\.severity)).count == 1, "the kinds of \(number) must have one severity")
        self.init(
            number: number, severity: kinds[0].severity, sentence: sentence, kinds: kinds.map(\.rawValue),
            precursors: kinds.filter(\.isPrecursor).map(\.rawValue), tests: tests, alsoIn: alsoIn, isGeneral: isGeneral,
            isMITs: isMITs)
    }
}

/// A test class that uses the cluster of an earlier lab, and so names its own lab's rubric.
package protocol HasRubric {
    static var rubric: Rubric { get }
}
