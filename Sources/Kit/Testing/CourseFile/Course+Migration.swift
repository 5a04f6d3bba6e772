import GradePolicy

extension Course {
    /// Converts a course of format 1 or 2, in which a version of the tests decided the default cap.
    /// - Parameters:
    ///   - named: the file's profile, if it names one.
    ///   - file: the file's name in the note.
    ///   - otherSteps: what else the instructor must change to update the file.
    mutating func migrate(named: StoredProfile?, file: String, otherSteps: [String]) {
        let hasFormat: Bool = format != nil
        format = format ?? 1
        let old = StoredProfile(effectiveProfile, version: named?.version ?? format)
        var settings: [String] = ["format = \(CourseReader.format)"]
        if named?.version != nil { settings.append("profile = \(old.profile.rawValue)") }
        if safetyCap == nil, old.defaultSafetyCap != Profile.defaultSafetyCap {
            safetyCap = old.defaultSafetyCap
            impliesSafetyCap = true
        }
        if impliesSafetyCap, !hasFormat, named?.version == nil {
            safetyCapDoubt =
                "\(file) names no format, so its safety cap is unclear. Begin the file with 'format = "
                + "\(CourseReader.format)' for the usual \(Profile.defaultSafetyCap) %, or with 'format = 1' for the "
                + "\(old.defaultSafetyCap) % of older kits."
        }
        let steps: [String] = ["write " + settings.map { "'\($0)'" }.joined(separator: " and ")] + otherSteps
        var sentences: [String] = [hasFormat ? "\(file) has format \(format ?? 1)." : "\(file) names no format."]
        if old.isRetired {
            sentences.append("Kits before 2.0 gave it older tests (\(old.label)). It now gets this kit's tests.")
        }
        sentences.append("To update the file, \(steps.joined(separator: ", and ")).")
        if impliesSafetyCap, old.profile == .standard {
            sentences.append(
                "The update raises the safety cap of future grading from \(old.defaultSafetyCap) % to "
                    + "\(Profile.defaultSafetyCap) %. If you add 'safety-cap = \(old.defaultSafetyCap)' to prevent "
                    + "that, the setting also applies to work that you have already graded.")
        }
        upgradeNote = sentences.joined(separator: " ")
    }
}
