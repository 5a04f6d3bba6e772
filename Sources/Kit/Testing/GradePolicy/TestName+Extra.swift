// An extra test belongs to a part of a lab, but to no profile and no step, so adding one changes no grade. It runs only
// if it is named, or if a course gives it points. Its name marks it, because tests are selected before they run.
extension TestName {
    private static let extraSuffix: String = "AsExtra"
    /// The suffix alone is not enough, because an instructor's hidden test may have it too.
    private static let extraMethods: Set<Substring> = [
        "testCommandRatesAsExtra", "testDelayedDeletionAsExtra", "testOldRequestsAfterRestartsAsExtra",
        "testRewrittenKeysAsExtra",
    ]

    /// If this variable is 1, every selected extra test runs. `labs zoo` and the project's tests set it.
    package static let extraVariable: String = "QUORUM_RUNS_EXTRA_TESTS"

    package var isExtra: Bool { part != nil && Self.extraMethods.contains(method) }

    /// - Parameter test: `Target.Class/method`.
    package static func isExtra(_ test: String) -> Bool { test.hasSuffix(extraSuffix) && TestName(test).isExtra }

    /// The `swift test` filter for the extra tests of a part, such as `Lab2B`.
    package static func extraFilter(of part: String) -> String { "\(part).*\(extraSuffix)" }
}
