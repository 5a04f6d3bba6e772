/// A grading profile. It determines the tests, their points, the findings that fail them, and each seed's run.
package struct Profile: Hashable, Sendable {
    package enum Name: String, CaseIterable, Sendable {
        /// Only MIT's tests. A test fails if MIT's tester would fail it, or if safety is violated.
        case mit
        /// All tests. An efficiency or convention violation costs points once, and a safety violation caps the lab's
        /// total.
        case standard
        /// Every finding ends the run and fails the test.
        case strict
    }

    package let name: Name
    package let version: Int
    package let revision: Revision

    /// Every version of every profile, the oldest first. Tests/Project/Profiles records the published ones.
    package static let all: [Profile] = [
        Profile(name: .mit, version: 1, revision: .first),
        Profile(name: .standard, version: 1, revision: .first),
        Profile(name: .strict, version: 1, revision: .first),
        Profile(name: .mit, version: 2, revision: .second),
        Profile(name: .standard, version: 2, revision: .second),
        Profile(name: .strict, version: 2, revision: .second),
        Profile(name: .mit, version: 3, revision: .third),
        Profile(name: .standard, version: 3, revision: .third),
        Profile(name: .strict, version: 3, revision: .third),
        Profile(name: .mit, version: 4, revision: .fourth),
        Profile(name: .standard, version: 4, revision: .fourth),
        Profile(name: .strict, version: 4, revision: .fourth),
        Profile(name: .mit, version: 5, revision: .fifth),
        Profile(name: .standard, version: 5, revision: .fifth),
        Profile(name: .strict, version: 5, revision: .fifth),
        Profile(name: .mit, version: 6, revision: .sixth),
        Profile(name: .standard, version: 6, revision: .sixth),
        Profile(name: .strict, version: 6, revision: .sixth),
        Profile(name: .mit, version: 7, revision: .seventh),
        Profile(name: .standard, version: 7, revision: .seventh),
        Profile(name: .strict, version: 7, revision: .seventh),
    ]

    /// The default version of each profile.
    package static let mit: Profile = Profile(.mit), standard: Profile = Profile(.standard)
    package static let strict: Profile = Profile(.strict)

    /// The name and version, as every score shows them.
    package var label: String { "\(name.rawValue) \(version)" }

    /// Whether a later kit can still change this version's tests and runs.
    package var isOpen: Bool { revision > .published }

    package var noteIfOpen: String? {
        let final: String = Profile(name, at: .published).label
        return isOpen ? "note: \(label) is still open, so a later kit can change its tests. \(final) is final." : nil
    }

    /// Whether this profile includes tests for a lab or part. The 6.5840 track needs version 2, and electives need
    /// version 3.
    package func has(part: String) -> Bool {
        LabName.isElective(part) ? revision.hasElective : revision.hasTrack || !LabName.isOnTrack(part)
    }

    /// The default cap on a lab's score, in percent, for a solution that violates safety under the standard profile.
    package var defaultSafetyCap: Int { revision >= .fifth ? 85 : 75 }
    /// That cap in the default version.
    package static var defaultSafetyCap: Int { standard.defaultSafetyCap }

    /// The advice in the error message for an unknown profile.
    package static var advice: String {
        "write mit, standard or strict, alone or with a version from 1 to \(standard.version), such as 'standard 1'."
    }
}

extension Profile {
    /// The version that a profile had at a revision of the graders.
    package init(_ name: Name, at revision: Revision = .newest) {
        let versions = Self.all.filter { $0.name == name }
        self = versions.last { $0.revision <= revision } ?? versions[0]
    }

    /// Reads `standard 1`, `standard-1` or `standard`. Nil if there is no such profile or version.
    /// - Parameter revision: decides the version if the text names none.
    package init?(_ text: String, at revision: Revision = .newest) {
        let words = text.contains(" -") ? [] : text.split { $0.isWhitespace || $0 == "-" }
        if words.count == 1, let name = Name(rawValue: String(words[0])) {
            self.init(name, at: revision)
        } else if let profile = Self.all.first(where: { $0.label == words.joined(separator: " ") }) {
            self = profile
        } else {
            return nil
        }
    }

    /// The profile that `LAB_PROFILE` names. Nil if there is no such profile.
    /// - Parameter usual: applies if the variable is empty, and decides the version if the variable names none.
    package init?(variable: String?, default usual: Profile = .standard) {
        self.init(variable.flatMap { $0.isEmpty ? nil : $0 } ?? usual.label, at: usual.revision)
    }
}
