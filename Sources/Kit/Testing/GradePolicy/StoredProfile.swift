/// A profile as a stored file names it. Kits before 2.0 added a version of the tests, as in `standard 3`.
package struct StoredProfile: Equatable, Sendable {
    package let profile: Profile
    /// From 1 to 7; nil if the label has none.
    package let version: Int?

    package init(_ profile: Profile, version: Int? = nil) {
        self.profile = profile
        self.version = version
    }

    /// Reads `standard`, `standard 3` or `standard-3`. Nil if no kit has had such a profile.
    package init?(_ label: String) {
        let words: [Substring] = label.contains(" -") ? [] : label.split { $0.isWhitespace || $0 == "-" }
        guard words.count <= 2, let profile = words.first.flatMap({ Profile(rawValue: String($0)) }) else { return nil }
        self.profile = profile
        version = (1...7).first { words.last == "\($0)" }
        if words.count == 2, version == nil { return nil }
    }

    package var label: String { profile.rawValue + (version.map { " \($0)" } ?? "") }

    /// Whether this kit lacks that version's tests, and so makes other runs.
    package var isRetired: Bool { version.map { $0 < 7 } ?? false }

    /// Whether the safety cap lowers all parts of a lab in proportion, instead of the unsafe parts first.
    package var capsAllParts: Bool { version.map { $0 < 5 } ?? false }

    /// The safety cap, in percent, where nothing else names one.
    package var defaultSafetyCap: Int { capsAllParts ? 75 : Profile.defaultSafetyCap }
}
