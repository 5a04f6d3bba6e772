extension Course {
    /// Converts a course of format 1 or 2, in which a version of the tests decided the default cap.
    /// - Parameters:
    ///   - named: the file's profile, if it names one.
    ///   - file: the file's name in the note.
    ///   - otherSteps: what else the instructor must change to update the file.
    mutating func migrate(named: StoredProfile?, file: String, otherSteps: [String]) {
        let old = StoredProfile(effectiveProfile, version: named?.version ?? format)
        var settings: [String] = ["format = \(CourseReader.format)"]
        if named?.version != nil { settings.append("profile = \(old.profile.rawValue)") }
        if safetyCap == nil, old.defaultSafetyCap != Profile.defaultSafetyCap {
            safetyCap = old.defaultSafetyCap
            impliesSafetyCap = true
        }
        let tests: String =
            old.isRetired
            ? ", and means the tests of \(old.label), which commit 2e2deecd was the last to have. This kit uses its "
                + "own tests, with a safety cap of \(safetyCap ?? Profile.defaultSafetyCap) %" : ""
        let steps: [String] = ["write " + settings.map { "'\($0)'" }.joined(separator: " and ")] + otherSteps
        let cap: String =
            " The cap then becomes \(Profile.defaultSafetyCap) %. 'safety-cap = \(old.defaultSafetyCap)' keeps it, but "
            + "also applies to work that was graded with another cap."
        upgradeNote =
            "\(file) has format \(format ?? 1)\(tests). To update the file, \(steps.joined(separator: ", and "))."
            + (impliesSafetyCap ? cap : "")
    }
}
