extension Requirement {
    /// - Parameters:
    ///   - number: such as `2A.4`.
    ///   - sentence: writes the bounds that tests enforce in digits, and all other numbers in words.
    ///   - kinds: the failures that break it. All have one severity, which is the requirement's.
    ///   - isGeneral: whether it is checked in any test, also in those of later labs.
    ///   - tests: the tests that are about it. A slip fails these, so it names one or two.
    ///   - alsoIn: other tests that check it. There a slip is a warning.
    ///   - isMITs: whether a slip fails each of MIT's tests that checks it, in the mit profile.
    package init(
        _ number: String, _ sentence: String, kinds: [LabFailure.Kind], isGeneral: Bool = false, tests: [String] = [],
        alsoIn: [String] = [], isMITs: Bool = false
    ) {
        precondition(Set(kinds.map(\.severity)).count == 1, "the kinds of \(number) must have one severity")
        self.init(
            number: number, severity: kinds[0].severity, sentence: sentence, kinds: kinds.map(\.rawValue), tests: tests,
            alsoIn: alsoIn, isGeneral: isGeneral, isMITs: isMITs)
    }
}

/// A test class that uses the cluster of an earlier lab, and so names its own lab's rubric.
package protocol HasRubric {
    static var rubric: Rubric { get }
}
