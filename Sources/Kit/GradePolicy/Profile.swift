/// Which tests count, what they are worth, and which findings fail them.
package enum Profile: String, CaseIterable, Codable, Sendable {
    /// MIT's tests, which fail for what MIT's tester would fail or for a safety violation.
    case mit
    /// All tests. A slip costs points once, and a safety violation caps the lab's total.
    case standard
    /// Every finding ends the run and fails the test.
    case strict

    /// The profile that `LAB_PROFILE` names, or the default if it is empty. Nil if there is no such profile.
    package init?(variable: String?, default usual: Profile? = nil) {
        self.init(rawValue: variable.flatMap { $0.isEmpty ? nil : $0 } ?? (usual ?? .standard).rawValue)
    }

    /// The tests and points of a published version never change. Tests/Project/Profiles lists them.
    package var version: Int { 1 }

    /// The name and version, as every score shows them.
    package var label: String { "\(rawValue) \(version)" }

    /// The percentage of a lab's points that an unsafe solution can get in the standard profile, unless one is chosen.
    package static let defaultSafetyCap: Int = 75
}
