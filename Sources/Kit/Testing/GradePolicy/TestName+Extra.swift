// An extra test belongs to a part of a lab, and is worth no points. In a profile that lacks it, it runs only if it is
// named, or if a course gives it points. Its name marks it, because tests are selected before they run.
extension TestName {
    private static let extraSuffix: String = "AsExtra"
    /// The first revision whose profiles have each test. The suffix alone does not identify one, because an
    /// instructor's hidden test may have it too.
    private static let extraMethods: [Substring: Revision] = [
        "testCommandRatesAsExtra": .sixth, "testDelayedDeletionAsExtra": .sixth,
        "testOldRequestsAfterRestartsAsExtra": .sixth, "testRewrittenKeysAsExtra": .sixth,
    ]

    /// If this variable is 1, every selected extra test runs. `labs zoo` and the project's tests set it.
    package static let extraVariable: String = "QUORUM_RUNS_EXTRA_TESTS"

    package var isExtra: Bool { part != nil && Self.extraMethods[method] != nil }

    /// Whether this is an extra test that the profile lacks.
    package func isExtra(outside profile: Profile) -> Bool {
        guard part != nil, let first = Self.extraMethods[method] else { return false }
        return profile.name == .mit || profile.revision < first
    }

    /// - Parameter test: `Target.Class/method`.
    package static func isExtra(_ test: String) -> Bool { test.hasSuffix(extraSuffix) && TestName(test).isExtra }

    /// The `swift test` filter for the extra tests of a part, such as `Lab2B`.
    package static func extraFilter(of part: String) -> String { "\(part).*\(extraSuffix)" }
}
