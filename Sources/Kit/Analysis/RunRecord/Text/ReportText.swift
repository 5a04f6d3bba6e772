/// The words by which `labs watch` finds its way in the graders' output.
package enum ReportText {
    /// Begins the last screen of a failed run.
    package static let problemHeading: String = "What is wrong in"
    /// Begins the first line about a test that takes long.
    package static let progressPrefix: String = "Still in "
    /// Begins the second.
    package static let situationPrefix: String = "  In that run, "
}
