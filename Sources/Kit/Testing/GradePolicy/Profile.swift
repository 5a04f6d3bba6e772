import KitSupport

/// A grading profile. It determines which tests count, and which findings fail them. All profiles make the same runs.
package enum Profile: String, CaseIterable, Sendable {
    /// Only MIT's tests. A test fails if MIT's tester would fail it, or if safety is violated.
    case mit
    /// All tests. An efficiency or convention violation costs points once, and a safety violation caps the lab's total.
    case standard
    /// The tests and points of `standard`, but every finding ends the run and fails the test.
    case strict

    /// The default cap on a lab's score, in percent, for a solution that violates safety under the standard profile.
    package static let defaultSafetyCap: Int = 85

    /// Reads what a user has typed, such as `standard`.
    /// - Throws: `Problem`, whose text continues a sentence that begins with the setting, such as `--profile x`.
    package init(named text: String) throws(Problem) {
        guard let stored = StoredProfile(text) else {
            throw Problem("is not a profile: write mit, standard or strict.")
        }
        guard !stored.isRetired else {
            throw Problem(
                "asks for an old version of the tests. Write \(stored.profile.rawValue) for this kit's tests. The last "
                    + "kit with versions 1 to 6 is commit 2e2deecd.")
        }
        self = stored.profile
    }

    /// The profile that `LAB_PROFILE` names; nil if the variable is not set.
    package static func ofVariable(in variables: [String: String]) throws(Problem) -> Profile? {
        guard let text = variables["LAB_PROFILE"], !text.isEmpty else { return nil }
        do { return try Profile(named: text) } catch { throw Problem("LAB_PROFILE=\(text.debugDescription) \(error)") }
    }
}
